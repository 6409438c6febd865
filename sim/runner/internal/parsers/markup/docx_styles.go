package markup

import (
	"strings"

	"github.com/lifegraph-os/lgos-sim/sim/runner/internal/parsers/flow"
)

// styles holds a document's definitions of styles and lists.
type styles struct {
	byID      map[string]*element
	lists     map[string]*element // by the id that paragraphs name
	templates map[string]*element // of lists, by their own id
}

func index(elements []*element, key string) map[string]*element {
	byKey := map[string]*element{}
	for _, e := range elements {
		byKey[e.attribute(key)] = e
	}
	delete(byKey, "")
	return byKey
}

func newStyles(definitions, numbering *element) styles {
	return styles{
		byID:  index(definitions.all("style"), "styleId"),
		lists: index(numbering.all("num"), "numId"), templates: index(numbering.all("abstractNum"), "abstractNumId"),
	}
}

// lineage returns a style and those that it is based on. The limit ends a cycle.
func (s styles) lineage(id string) (all []*element) {
	const maxLength = 16
	for style := s.byID[id]; style != nil && len(all) < maxLength; style = s.byID[style.value("basedOn")] {
		all = append(all, style)
	}
	return all
}

// property returns a property of a paragraph, which may be inherited from its style.
func (s styles) property(paragraph *element, names ...string) string {
	own := paragraph.child("pPr")
	value := own.value(names...)
	for _, style := range s.lineage(own.value("pStyle")) {
		if value == "" {
			value = style.child("pPr").value(names...)
		}
	}
	return value
}

// nameOf returns the name of a paragraph's style, in lower case and without spaces. Unlike its id, the name of a built-in
// style is the same in every language.
func (s styles) nameOf(paragraph *element) string {
	name := paragraph.value("pPr", "pStyle")
	if style := s.byID[name]; style != nil {
		name = style.value("name")
	}
	return strings.ReplaceAll(strings.ToLower(name), " ", "")
}

// headingLevel returns the level of a heading, or 0 for another paragraph.
func (s styles) headingLevel(paragraph *element) int {
	const bodyText = 9
	name := s.nameOf(paragraph)
	if level, ok := strings.CutPrefix(name, "heading"); ok && number(level) > 0 {
		return number(level)
	}
	if level := s.property(paragraph, "outlineLvl"); level != "" && number(level) >= 0 && number(level) < bodyText {
		return number(level) + 1
	}
	if name == "title" {
		return 1
	}
	return 0
}

// listLevel is one level of a list.
type listLevel struct {
	list    string
	depth   int
	ordered bool
	start   int
}

// listOf returns the level of which a paragraph is an item, if it is one.
func (s styles) listOf(paragraph *element) (l listLevel, isItem bool) {
	l.list, l.depth = s.property(paragraph, "numPr", "numId"), number(s.property(paragraph, "numPr", "ilvl"))
	list := s.lists[l.list]
	template := s.templates[list.value("abstractNumId")]
	if linked := s.byID[template.value("numStyleLink")]; linked != nil {
		template = s.templates[s.lists[linked.value("pPr", "numPr", "numId")].value("abstractNumId")]
	}
	for _, level := range template.all("lvl") {
		if format := level.value("numFmt"); number(level.attribute("ilvl")) == l.depth && format != "none" {
			l.ordered, l.start, isItem = format != "bullet", number(level.value("start")), true
		}
	}
	for _, override := range list.all("lvlOverride") {
		if start := override.value("startOverride"); start != "" && number(override.attribute("ilvl")) == l.depth {
			l.start = number(start)
		}
	}
	return l, isItem
}

// styleOf returns the marks of a run: those of its character style, changed by its own. The style of links is left out,
// since its underline only says that the text is a link.
func (s styles) styleOf(run *element, style flow.Style) flow.Style {
	own := run.child("rPr")
	lineage := s.lineage(own.value("rStyle"))
	for i := len(lineage) - 1; i >= 0; i-- {
		if lineage[i].value("name") != "Hyperlink" {
			style = withProperties(style, lineage[i].child("rPr"))
		}
	}
	return withProperties(style, own)
}

func withProperties(s flow.Style, p *element) flow.Style {
	s.Bold, s.Italic, s.Strike = p.toggle("b", s.Bold), p.toggle("i", s.Italic), p.toggle("strike", p.toggle("dstrike", s.Strike))
	if line := p.value("u"); line != "" {
		s.Underline = p.toggle("u", false)
	}
	return s
}
