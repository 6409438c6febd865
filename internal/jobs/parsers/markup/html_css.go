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

type rule struct {
	selector     cascadia.Sel // nil for all elements under the rule's key
	specificity  cascadia.Specificity
	declarations []declaration
	order        int
}

// styleSheet holds the rules of a page's style elements.
type styleSheet struct {
	*flow.Document
	palette palette
	byKey   map[ruleKey][]*rule
	rules   int
	matches int // attempted so far

	hasCounters  bool // a rule generates numbers
	hasContent   bool // a rule generates text
	hasLayers    bool // something may be placed behind another element's text
	isIncomplete bool // rules are missing, which may reveal any text
}

// ruleKey finds the rules that may concern an element.
type ruleKey struct {
	subject string // a class, the id or the type of the elements that they select, or ""
	pseudo  string // pseudoBefore, pseudoAfter, or "" for the element itself
}

// maxMatches keeps the work linear for a page with many rules that all concern many elements.
const maxMatches = 5_000_000

const noteRules = "some rules of its style sheets were not applied, so text that they hide or add may differ"

func newStyleSheet(d *flow.Document) *styleSheet {
	return &styleSheet{Document: d, palette: palette{}, byKey: map[ruleKey][]*rule{}}
}

// read adds the rules of an element, if it is a style sheet for screens.
func (s *styleSheet) read(n *html.Node) {
	media := strings.ToLower(textOf(n, "media"))
	switch {
	case media == "print":
	case n.DataAtom == atom.Style:
		s.add(allText(n), !isEveryScreen(media))
	case n.DataAtom == atom.Link && strings.Contains(strings.ToLower(textOf(n, "rel")), "stylesheet"):
		s.lack(noteOuterSheets)
	}
}

const noteOuterSheets = "style sheets outside the file were not fetched, so text that they hide was kept, and text that they add is missing"

// lack notes that some rules are not known.
func (s *styleSheet) lack(note string) {
	s.Note(note)
	s.isIncomplete = true
}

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
		media = strings.TrimSpace(media)
		switch {
		case sign == '}':
			groups = groups[:max(len(groups)-1, 1)]
		case strings.HasPrefix(prelude, "@import"):
			s.lack(noteOuterSheets)
		case sign == ';':
		case isMedia && media != "print", strings.HasPrefix(prelude, "@supports"), strings.HasPrefix(prelude, "@container"),
			strings.HasPrefix(prelude, "@scope"):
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

// removes reports whether a declaration takes an element out of sight, whatever else applies to it.
func removes(d declaration) bool {
	return d.property == display && d.value == "none" || d.property == visibility && (d.value == "hidden" || d.value == "collapse")
}

// addsText reports whether a declaration may generate more than white space.
func addsText(d declaration) bool {
	return d.property == content && strings.Trim(d.value, `"' `) != ""
}

func decidesSight(d declaration) bool { return d.property >= color }

// noteLayers records whether declarations may put an element behind another one.
func (s *styleSheet) noteLayers(declarations []declaration) {
	for _, d := range declarations {
		isShift := d.property >= left && d.property <= marginTop && strings.HasPrefix(d.value, "-")
		s.hasLayers = s.hasLayers || isShift || d.property == position && (d.value == "absolute" || d.value == "fixed")
	}
}

// variation stands for declarations that decide the sight, but may not apply.
var variation = declaration{property: varies, value: "yes"}

func (s *styleSheet) addRule(selectors, block string, conditional bool) {
	declarations := declarationsOf(block)
	s.noteLayers(declarations)
	if indexOutside(block, "{") < len(block) { // nested rules
		s.lack(noteRules)
	}
	if strings.Contains(block, "counter(") || strings.Contains(block, "counters(") {
		s.Note("numbers that its style sheets generate were left out, or replaced by those of a plain list")
		s.hasCounters = true
	}
	if conditional {
		declarations = s.unconditional(declarations)
	}
	for len(declarations) > 0 && selectors != "" {
		end := indexOutside(selectors, ",")
		s.addSelector(strings.TrimSpace(selectors[:end]), declarations)
		selectors = selectors[min(end+1, len(selectors)):]
	}
}

// unconditional returns what can be applied of a conditional rule.
func (s *styleSheet) unconditional(declarations []declaration) (kept []declaration) {
	for _, d := range declarations {
		switch {
		case addsText(d):
			s.Note(noteRules)
		case decidesSight(d):
			kept = append(kept, variation)
		case d.property <= visibility && !removes(d):
			kept = append(kept, d)
		}
	}
	return slices.Compact(kept)
}

func (s *styleSheet) addSelector(text string, declarations []declaration) {
	text, pseudo := cutPseudoElement(text)
	r := &rule{selector: compile(text), declarations: declarations, order: s.rules}
	if r.selector != nil {
		r.specificity = r.selector.Specificity()
		s.hasContent = s.hasContent || pseudo != "" && slices.ContainsFunc(declarations, func(d declaration) bool { return d.property == content })
	} else {
		r.declarations = s.skip(text, declarations)
	}
	if len(r.declarations) == 0 {
		return
	}
	key := ruleKey{keyOf(text), pseudo}
	s.byKey[key] = append(s.byKey[key], r)
	s.rules++
}

// skip notes a rule whose selector is not applied, and returns a variation if it may decide the sight of a page at rest.
func (s *styleSheet) skip(selector string, declarations []declaration) []declaration {
	if slices.ContainsFunc(declarations, removes) || slices.ContainsFunc(declarations, addsText) {
		s.Note(noteRules)
	}
	for _, passing := range []string{":hover", ":focus", ":active", "::selection", "::placeholder", "::-", "::marker"} {
		if strings.Contains(selector, passing) && !strings.Contains(selector, ":not(") {
			return nil
		}
	}
	a := s.cascade([]*rule{{declarations: declarations}}, "")
	if !a.hasPaint {
		return nil
	}
	if s.mayConceal(&html.Node{DataAtom: atom.Div}, &a) {
		s.Note(noteRules)
	}
	return []declaration{variation}
}

// cutPseudoElement splits ::before or ::after, in either spelling, from a selector.
func cutPseudoElement(selector string) (rest, pseudo string) {
	for _, name := range [...]string{pseudoBefore, pseudoAfter} {
		start := len(selector) - len(name[1:])
		if start < 0 || !strings.EqualFold(selector[start:], name[1:]) {
			continue
		}
		rest = strings.TrimSuffix(selector[:start], ":")
		if rest == "" || strings.ContainsAny(rest[len(rest)-1:], " \t\r\n>+") {
			rest += "*"
		}
		return rest, name
	}
	return selector, ""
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
	const combinators = " \t\r\n>+~"
	if strings.Contains(selector, `\`) {
		return ""
	}
	for end := indexOutside(selector, combinators); end < len(selector); end = indexOutside(selector, combinators) {
		selector = selector[end+1:]
	}
	if selector == ":root" {
		return "html"
	}
	selector = selector[:indexOutside(selector, "[:")]
	start := strings.LastIndexAny(selector, ".#")
	if start >= 0 {
		return selector[start:]
	}
	return strings.ToLower(strings.TrimPrefix(selector, "*"))
}

// appearance holds what CSS and attributes say about an element itself. A property that nothing sets is empty.
type appearance struct {
	values   [properties]string
	hasPaint bool // some of them decide the sight
	hidden   bool
}

func (a *appearance) isRemoved() bool {
	return removes(declaration{property: display, value: a.values[display]}) || removes(declaration{property: visibility, value: a.values[visibility]})
}

// takesRoom reports whether an element that is not shown may still keep its place.
func (a *appearance) takesRoom() bool {
	return a.values[visibility] != "" || !a.hidden && a.hasPaint
}

// cascade applies rules, from the weakest on, and then an attribute style.
func (s *styleSheet) cascade(rules []*rule, style string) (a appearance) {
	var important [properties]bool
	apply := func(declarations []declaration) {
		for _, d := range declarations {
			if d.important || !important[d.property] {
				a.values[d.property] = d.value
				a.hasPaint = a.hasPaint || decidesSight(d)
				important[d.property] = d.important
			}
		}
	}
	for _, r := range rules {
		apply(r.declarations)
	}
	if style != "" {
		apply(declarationsOf(withoutComments(style)))
	}
	return a
}

func (s *styleSheet) appearanceOf(n *html.Node) appearance {
	if isGenerated(n) {
		return s.cascade(s.rulesFor(n.Parent, n.Data), "")
	}
	a := s.cascade(s.rulesFor(n, ""), textOf(n, "style"))
	isCollapsed := strings.EqualFold(textOf(n, "hidden"), "until-found") // like <details>, it opens for a reader
	a.hidden = has(n, "hidden") && !isCollapsed || n.DataAtom == atom.Dialog && !has(n, "open") || a.isRemoved()
	a.hidden = a.hidden && n.DataAtom != atom.Html && n.DataAtom != atom.Body // a script would reveal those
	return a
}

// rulesFor returns the rules that select an element or one of its pseudo-elements, from the weakest on.
func (s *styleSheet) rulesFor(n *html.Node, pseudo string) (found []*rule) {
	if s.rules == 0 {
		return nil
	}
	try := func(subject string) {
		rules := s.byKey[ruleKey{subject, pseudo}]
		if s.matches+len(rules) > maxMatches {
			s.lack(noteRules)
			return
		}
		s.matches += len(rules)
		for _, r := range rules {
			if r.selector == nil || r.selector.Match(n) {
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
		return cmp.Or(slices.Compare(a.specificity[:], b.specificity[:]), a.order-b.order)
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
