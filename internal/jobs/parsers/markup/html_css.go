package markup

import (
	"cmp"
	"slices"
	"strings"

	"github.com/andybalholm/cascadia"
	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
)

// The properties of CSS that change what a text says, or its marks.
const (
	display = iota
	visibility
	verticalAlign
	listStyle
	fontWeight
	fontStyle
	textDecoration
	properties
)

func propertyNamed(name string) int {
	switch name {
	case "list-style":
		return listStyle
	case "text-decoration-line":
		return textDecoration
	}
	return slices.Index([]string{"display", "visibility", "vertical-align", "list-style-type", "font-weight", "font-style", "text-decoration"}, name)
}

type declaration struct {
	property  int
	value     string
	important bool
}

// declarationsOf returns the declarations in a block that concern the properties above.
func declarationsOf(block string) (all []declaration) {
	for text := range strings.SplitSeq(block, ";") {
		name, value, _ := strings.Cut(text, ":")
		property := propertyNamed(strings.ToLower(strings.TrimSpace(name)))
		if property >= 0 {
			value, _, important := strings.Cut(strings.ToLower(value), "!")
			all = append(all, declaration{property, strings.TrimSpace(value), important})
		}
	}
	return all
}

type rule struct {
	selector     cascadia.Sel
	declarations []declaration
	order        int
}

// styleSheet holds the rules of a page's style elements.
type styleSheet struct {
	*flow.Document
	byKey   map[string][]*rule // by a class, the id or the type of the elements that they select; under "" if there is none
	rules   int
	matches int // attempted so far

	hasCounters bool // a rule generates numbers
}

// maxMatches keeps the work linear for a page with many rules that all concern many elements.
const maxMatches = 5_000_000

const noteRules = "some rules of its style sheets were not applied, so text that they hide or add may differ"

func newStyleSheet(d *flow.Document) *styleSheet {
	return &styleSheet{Document: d, byKey: map[string][]*rule{}}
}

// read adds the rules of an element, if it is a style sheet for screens.
func (s *styleSheet) read(n *html.Node) {
	media := strings.ToLower(textOf(n, "media"))
	switch {
	case media == "print":
	case n.DataAtom == atom.Style:
		s.add(allText(n), !isEveryScreen(media))
	case n.DataAtom == atom.Link && strings.Contains(strings.ToLower(textOf(n, "rel")), "stylesheet"):
		s.Note(noteOuterSheets)
	}
}

const noteOuterSheets = "style sheets outside the file were not fetched, so text that they hide was kept"

func isEveryScreen(media string) bool {
	return media == "" || media == "all" || media == "screen" || media == "only screen"
}

// add adds the rules in a text. Of conditional ones, such as those for wide windows, it takes only what shows an element:
// text that some screens show is kept.
func (s *styleSheet) add(css string, conditional bool) {
	groups := []bool{conditional} // for each open at-rule, whether it is conditional
	for css = withoutComments(css); css != ""; {
		end := indexOutside(css, "{};")
		if end == len(css) {
			return
		}
		prelude, sign := strings.TrimSpace(css[:end]), css[end]
		css = css[end+1:]
		conditional = groups[len(groups)-1]
		media, isMedia := strings.CutPrefix(strings.ToLower(prelude), "@media")
		switch media = strings.TrimSpace(media); {
		case sign == '}':
			groups = groups[:max(len(groups)-1, 1)]
		case strings.HasPrefix(prelude, "@import"):
			s.Note(noteOuterSheets)
		case sign == ';':
		case isMedia && media != "print", strings.HasPrefix(prelude, "@supports"):
			groups = append(groups, conditional || !isMedia || !isEveryScreen(media))
		case strings.HasPrefix(prelude, "@layer"):
			groups = append(groups, conditional)
		default:
			end = indexOutside(css, "}")
			if !strings.HasPrefix(prelude, "@") {
				s.addRule(prelude, css[:end], conditional)
			}
			css = css[min(end+1, len(css)):]
		}
	}
}

// withoutComments also drops the signs of HTML's comments, in which Word wraps a style sheet.
func withoutComments(css string) string {
	var kept strings.Builder
	for css != "" {
		before, rest, _ := strings.Cut(css, "/*")
		kept.WriteString(before)
		_, css, _ = strings.Cut(rest, "*/")
	}
	return strings.ReplaceAll(strings.ReplaceAll(kept.String(), "<!--", " "), "-->", " ")
}

// indexOutside returns the offset of the first of some signs that is in no string and no brackets, or the text's length.
func indexOutside(css, signs string) int {
	depth, quote := 0, byte(0)
	for i := 0; i < len(css); i++ {
		switch c := css[i]; {
		case c == '\\':
			i++
		case quote != 0:
			if c == quote || c == '\n' {
				quote = 0
			}
		case c == '"' || c == '\'':
			quote = c
		case depth == 0 && strings.IndexByte(signs, c) >= 0:
			return i
		case c == '(' || c == '[' || c == '{':
			depth++
		case c == ')' || c == ']' || c == '}':
			depth = max(depth-1, 0)
		}
	}
	return len(css)
}

func (s *styleSheet) addRule(selectors, block string, conditional bool) {
	declarations := declarationsOf(block)
	hides := func(d declaration) bool {
		return d.property == display && d.value == "none" || d.property == visibility && d.value != "visible"
	}
	if conditional {
		declarations = slices.DeleteFunc(declarations, func(d declaration) bool { return d.property > visibility || hides(d) })
	}
	if strings.Contains(block, "counter(") || strings.Contains(block, "counters(") {
		s.Note("numbers that its style sheets generate were left out, or replaced by those of a plain list")
		s.hasCounters = true
	}
	for len(declarations) > 0 && selectors != "" {
		end := indexOutside(selectors, ",")
		text := strings.TrimSpace(selectors[:end])
		selectors = selectors[min(end+1, len(selectors)):]
		selector := compile(text)
		if selector != nil {
			key := keyOf(text)
			s.byKey[key] = append(s.byKey[key], &rule{selector, declarations, s.rules})
			s.rules++
		} else if slices.ContainsFunc(declarations, hides) {
			s.Note(noteRules)
		}
	}
}

// compile returns a selector, or nil if it has a pseudo-class or the combinator ~, whose cost grows with the page.
func compile(text string) cascadia.Sel {
	const maxLength = 300
	if len(text) > maxLength || indexOutside(text, ":~") < len(text) {
		return nil
	}
	selector, err := cascadia.Parse(text)
	if err != nil {
		return nil
	}
	return selector
}

// keyOf returns .class, #id or the type that every element has which a selector matches, or "".
func keyOf(selector string) string {
	if strings.Contains(selector, `\`) {
		return ""
	}
	for end := indexOutside(selector, " \t\r\n>+"); end < len(selector); end = indexOutside(selector, " \t\r\n>+") {
		selector = selector[end+1:]
	}
	selector, _, _ = strings.Cut(selector, "[")
	start := strings.LastIndexAny(selector, ".#")
	if start >= 0 {
		return selector[start:]
	}
	return strings.ToLower(strings.TrimPrefix(selector, "*"))
}

// appearance holds what CSS and attributes say about an element itself. A property that nothing sets is empty.
type appearance struct {
	values [properties]string
	hidden bool
}

func (s *styleSheet) appearanceOf(n *html.Node) (a appearance) {
	var important [properties]bool
	apply := func(declarations []declaration) {
		for _, d := range declarations {
			if d.important || !important[d.property] {
				a.values[d.property] = d.value
				important[d.property] = d.important
			}
		}
	}
	for _, r := range s.rulesFor(n) {
		apply(r.declarations)
	}
	if textOf(n, "style") != "" {
		apply(declarationsOf(withoutComments(textOf(n, "style"))))
	}
	isCollapsed := strings.EqualFold(textOf(n, "hidden"), "until-found") // like <details>, it opens for a reader
	a.hidden = has(n, "hidden") && !isCollapsed || n.DataAtom == atom.Dialog && !has(n, "open") ||
		a.values[display] == "none" || a.values[visibility] == "hidden" || a.values[visibility] == "collapse"
	a.hidden = a.hidden && n.DataAtom != atom.Html && n.DataAtom != atom.Body // a script would reveal those
	return a
}

// rulesFor returns the rules that select an element, from the weakest on.
func (s *styleSheet) rulesFor(n *html.Node) (found []*rule) {
	if s.rules == 0 {
		return nil
	}
	try := func(key string) {
		rules := s.byKey[key]
		if s.matches+len(rules) > maxMatches {
			s.Note(noteRules)
			return
		}
		s.matches += len(rules)
		for _, r := range rules {
			if r.selector.Match(n) {
				found = append(found, r)
			}
		}
	}
	try("")
	try(n.Data)
	try("#" + textOf(n, "id"))
	for class := range strings.FieldsSeq(textOf(n, "class")) {
		try("." + class)
	}
	slices.SortFunc(found, func(a, b *rule) int {
		x, y := a.selector.Specificity(), b.selector.Specificity()
		return cmp.Or(slices.Compare(x[:], y[:]), a.order-b.order)
	})
	return found
}

// style returns the style of an element's content, given that of its type.
func (a *appearance) style(s flow.Style) flow.Style {
	weight, slant, lines := a.values[fontWeight], a.values[fontStyle], a.values[textDecoration]
	if weight != "" && weight != "inherit" { // word processors export their marks so
		s.Bold = strings.HasPrefix(weight, "bold") || weight != "normal" && number(weight) >= 600
	}
	if slant != "" && slant != "inherit" {
		s.Italic = slant == "italic" || slant == "oblique"
	}
	s.Underline = s.Underline || strings.Contains(lines, "underline") && s.Link == ""
	s.Strike = s.Strike || strings.Contains(lines, "line-through")
	return s
}
