package markup

import (
	"cmp"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
)

// look is how a run is shown.
type look struct {
	flow.Style
	hidden  bool
	symbols flow.SymbolFont
	*ink
	ground ground
}

// runProperties holds the properties of runs that a style or a run states. The others are absent.
type runProperties struct {
	bold, italic, strike, doubleStrike, underline, vanish, align, fonts element
	ink                                                                 ink
}

// read replaces the properties that an element rPr states.
func (p *runProperties) read(properties element) {
	for e := properties.first(); e.exists(); e = e.next() {
		switch e.name() {
		case "b":
			p.bold = e
		case "i":
			p.italic = e
		case "strike":
			p.strike = e
		case "dstrike":
			p.doubleStrike = e
		case "u":
			p.underline = e
		case "vanish":
			p.vanish = e
		case "vertAlign":
			p.align = e
		case "rFonts":
			p.fonts = e
		default:
			p.ink.read(e)
		}
	}
}

// apply returns a look with the properties of a style. A style never reveals what another hides (ECMA-376, 17.7.3). Word
// shows text that two styles hide; leaving it out, with a note, is the safer error.
func (p *runProperties) apply(l look) look {
	toggle := func(state *bool, property element) {
		if property.exists() {
			*state = property.isOn()
		}
	}
	toggle(&l.Bold, p.bold)
	toggle(&l.Italic, p.italic)
	if p.strike.exists() || p.doubleStrike.exists() {
		l.Strike = p.strike.isOn() || p.doubleStrike.isOn()
	}
	if p.underline.attribute("val") != "" {
		l.Underline = p.underline.isOn()
	}
	switch p.align.attribute("val") {
	case "superscript":
		l.Script = flow.Superscript
	case "subscript":
		l.Script = flow.Subscript
	case "baseline":
		l.Script = flow.Baseline
	}
	font := p.fonts.attribute("ascii")
	if font != "" {
		l.symbols = flow.SymbolFontNamed(font)
	}
	l.hidden = l.hidden || p.vanish.isOn()
	l.ink = p.ink.over(l.ink)
	return l
}

// style is a style with what it inherits from those that it is based on.
type style struct {
	// name is in lower case and without spaces. Unlike its id, the name of a built-in style is the same in every language.
	name          string
	run           runProperties
	layout        paragraphLayout
	shades        bool // some cells of its tables
	outline       string
	list, level   string
	listDefinedBy string // the id of the style that names the list
}

// styles holds a document's definitions of styles.
type styles struct {
	definitions map[string]element
	resolved    map[string]*style
	defaults    runProperties
	normal      string // the id of the style of a paragraph that names none
}

func index(elements []element, key string) map[string]element {
	byKey := map[string]element{}
	for _, e := range elements {
		byKey[e.attribute(key)] = e
	}
	delete(byKey, "")
	return byKey
}

func newStyles(root element) *styles {
	all := root.all("style")
	s := &styles{definitions: index(all, "styleId"), resolved: map[string]*style{}}
	s.defaults.read(root.child("docDefaults", "rPrDefault", "rPr"))
	for _, e := range all {
		isDefault := e.attribute("default")
		if e.attribute("type") == "paragraph" && (isDefault == "1" || isDefault == "true" || isDefault == "on") {
			s.normal = e.attribute("styleId")
		}
	}
	return s
}

// styleOf returns the style with an id. One that is not defined has only a name.
func (s *styles) styleOf(id string) *style {
	if s.resolved[id] != nil {
		return s.resolved[id]
	}
	const maxLineage = 64 // it ends a cycle
	var lineage []element
	for e := s.definitions[id]; e.exists() && len(lineage) < maxLineage; e = s.definitions[e.value("basedOn")] {
		lineage = append(lineage, e)
	}
	st := &style{name: strings.ReplaceAll(strings.ToLower(cmp.Or(s.definitions[id].value("name"), id)), " ", "")}
	for i := len(lineage) - 1; i >= 0; i-- {
		st.inherit(lineage[i])
	}
	s.resolved[id] = st
	return st
}

// inherit adds a definition. Of the style of links it takes no underline, which only says that the text is a link.
func (st *style) inherit(definition element) {
	st.run.read(definition.child("rPr"))
	if definition.value("name") == "Hyperlink" {
		st.run.underline = element{}
	}
	paragraph := definition.child("pPr")
	st.layout.read(paragraph)
	st.shades = st.shades || shadesCells(definition)
	st.outline = cmp.Or(paragraph.value("outlineLvl"), st.outline)
	st.level = cmp.Or(paragraph.value("numPr", "ilvl"), st.level)
	list := paragraph.value("numPr", "numId")
	if list != "" {
		st.list = list
		st.listDefinedBy = definition.attribute("styleId")
	}
}

func (s *styles) paragraphStyle(paragraph element) *style {
	return s.styleOf(cmp.Or(paragraph.value("pPr", "pStyle"), s.normal))
}

// headingLevel returns the level of a heading, or 0 for another paragraph.
func (s *styles) headingLevel(paragraph element) int {
	const bodyText = 9
	st := s.paragraphStyle(paragraph)
	level, isHeading := strings.CutPrefix(st.name, "heading")
	if isHeading && number(level) > 0 {
		return number(level)
	}
	level = cmp.Or(paragraph.value("pPr", "outlineLvl"), st.outline)
	if level != "" && number(level) >= 0 && number(level) < bodyText {
		return number(level) + 1
	}
	if st.name == "title" {
		return 1
	}
	return 0
}

// runLook returns the look of a run: what it inherits, changed by its character style and then by its own properties.
func (s *styles) runLook(properties element, l look) look {
	if !properties.exists() {
		return l
	}
	id := properties.value("rStyle")
	if id != "" {
		l = s.styleOf(id).run.apply(l)
	}
	var own runProperties
	own.read(properties)
	if own.vanish.exists() {
		l.hidden = false
	}
	return own.apply(l)
}
