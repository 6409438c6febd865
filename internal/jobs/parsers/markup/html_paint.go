package markup

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
)

// paint is what decides whether the text in an element is seen. An element inherits it from its parent.
type paint struct {
	backdrop
	ink, fill    flow.Color // color, and what -webkit-text-fill-color puts in its place
	hasInk       bool       // ink is known
	hasFill      bool
	hasEffect    bool
	size         float32    // of the font, in pixels
	box          flow.Sight // of the elements around the text; never Hidden, since those are left out whole
	varies       bool       // a rule that is not applied may change any of this
	ownsBackdrop bool       // it is the background of the element itself, so nothing lies between the two
}

const defaultFontSize = 16

var plainPaint = paint{backdrop: backdrop{color: flow.White}, ink: flow.Black, hasInk: true, size: defaultFontSize}

type painted struct {
	element *html.Node
	paint   paint
}

// paintOf returns the paint of an element that shows has accepted, and forgets those within it.
func (p *page) paintOf(n *html.Node) paint {
	for i := len(p.painted) - 1; i >= 0; i-- {
		if p.painted[i].element == n {
			p.painted = p.painted[:i+1]
			return p.painted[i].paint
		}
	}
	if n.Type != html.ElementNode {
		p.painted = p.painted[:0]
		return plainPaint
	}
	a := p.sheet.appearanceOf(n) // it was visited before its siblings, as a wrapper of items is
	p.conceals(n, &a)
	return p.painted[len(p.painted)-1].paint
}

// paintFor returns the paint of an element, given that of its parent.
func (s *styleSheet) paintFor(n *html.Node, a *appearance, t paint) paint {
	t.ownsBackdrop = false
	s.applyAttributes(n, &t)
	if !a.hasPaint {
		return t
	}
	t.varies = t.varies || a.values[varies] != "" || isSet(a.values[animation])
	t.hasEffect = t.hasEffect || isSet(a.values[textEffect]) && !isZero(a.values[textEffect])
	if a.values[color] != "" && a.values[color] != "inherit" && a.values[color] != "currentcolor" {
		t.ink, t.hasInk = s.colorOf(a.values[color])
	}
	if a.values[fillColor] != "" && a.values[fillColor] != "inherit" {
		t.fill, t.hasFill = s.colorOf(a.values[fillColor])
	}
	t.unknown = t.unknown || a.isOutOfFlow()
	for _, word := range wordsOf(a.values[background]) {
		c, valid := s.colorOf(word)
		if word == "currentcolor" {
			c, valid = t.ink, t.hasInk
		}
		if valid {
			t.cover(c)
		}
	}
	isComputed := func(word string) bool {
		_, valid := s.colorOf(word)
		return valid || !strings.Contains(word, "(") && word != "canvas"
	}
	hasImage := slices.ContainsFunc(wordsOf(a.values[background]), func(word string) bool { return !isComputed(word) })
	t.unknown = t.unknown || hasImage || isSet(a.values[backgroundImage]) || isSet(a.values[blending])
	t.size = fontSizeOf(a.values[fontSize], t.size)
	return t
}

func isSet(value string) bool { return value != "" && value != "none" && value != "normal" }

// colorOf parses a colour of CSS, in which digits need their #.
func (s *styleSheet) colorOf(value string) (c flow.Color, valid bool) {
	if strings.Trim(value, "0123456789abcdef") == "" {
		return flow.Color{}, false
	}
	return s.palette.parse(value)
}

// cover adds a background.
func (t *paint) cover(c flow.Color) {
	t.color = c.Over(t.color)
	if c.A == 255 {
		t.unknown = false
		t.ownsBackdrop = true
	}
}

// applyAttributes applies a browser's own rules, and the attributes that are older than CSS.
func (s *styleSheet) applyAttributes(n *html.Node, t *paint) {
	setInk := func(key string) {
		if has(n, key) {
			t.ink, t.hasInk = s.palette.parse(textOf(n, key))
		}
	}
	switch n.DataAtom {
	case atom.A:
		t.hasInk = t.hasInk && !has(n, "href")
	case atom.Font:
		setInk("color")
		if has(n, "size") {
			t.size = defaultFontSize
		}
	case atom.Mark, atom.Button, atom.Input, atom.Select, atom.Textarea, atom.Dialog:
		t.ink, t.hasInk = flow.Black, true
		t.backdrop = backdrop{color: flow.White, unknown: true}
		t.size = defaultFontSize
	case atom.Body, atom.Table, atom.Thead, atom.Tbody, atom.Tfoot, atom.Tr, atom.Td, atom.Th, atom.Marquee:
		setInk("text")
		c, valid := s.palette.parse(textOf(n, "bgcolor"))
		if valid {
			t.cover(c)
		}
		t.unknown = t.unknown || has(n, "background") || has(n, "bgcolor") && !valid
		if n.DataAtom == atom.Table { // without a doctype, it does not inherit the size
			t.varies = t.varies || t.size == 0
		}
	}
}

func fontSizeOf(value string, inherited float32) float32 {
	n, unit, _ := quantity(value)
	length, valid := pixels(value)
	switch {
	case value == "", value == "inherit", value == "smaller", value == "larger", length < 0:
		return inherited
	case !valid:
		return defaultFontSize
	case unit == "em", unit == "ex", unit == "ch":
		return inherited * float32(length) / defaultFontSize
	case unit == "%":
		return inherited * float32(n) / 100
	}
	return float32(length)
}

// textSight returns the sight of the text directly in an element.
func (s *styleSheet) textSight(t paint) flow.Sight {
	const leastLegible = 3 // pixels
	sight := flow.Seen
	t.unknown = t.unknown || s.hasLayers && !t.ownsBackdrop
	if t.hasFill {
		sight = t.sightOf(t.fill)
	} else if t.hasInk {
		sight = t.sightOf(t.ink)
	}
	if t.hasEffect {
		sight = min(sight, flow.Doubtful)
	}
	if t.size == 0 {
		sight = flow.Hidden
	} else if t.size < leastLegible {
		sight = max(sight, flow.Doubtful)
	}
	if t.varies || s.isIncomplete {
		sight = min(sight, flow.Doubtful)
	}
	return max(sight, t.box)
}

// conceals reports whether CSS certainly hides all in an element by its place, its size or its opacity. It also records the
// element's paint.
func (p *page) conceals(n *html.Node, a *appearance) (certainly bool) {
	t := p.sheet.paintFor(n, a, p.paintOf(n.Parent))
	if a.hasPaint {
		sight, fades := a.boxSight(n)
		if p.hasScripts {
			fades = min(fades, flow.Doubtful)
		}
		sight = max(sight, fades)
		isFixed := a.values[varies] == "" && !isSet(a.values[animation]) && n.DataAtom != atom.Html && n.DataAtom != atom.Body
		certainly = sight == flow.Hidden && isFixed && !explainsLayout(n)
		t.box = max(t.box, min(sight, flow.Doubtful))
	}
	p.painted = append(p.painted, painted{n, t})
	return certainly
}

// explainsLayout reports whether an element holds only signs or MathML. Pages hide those from all but screen readers where
// the layout says the same, as the bar of a fraction does; the document has no such layout.
func explainsLayout(n *html.Node) bool {
	only := n.FirstChild
	if n.DataAtom == atom.Math || only == nil || only != n.LastChild {
		return n.DataAtom == atom.Math
	}
	isWord := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
	return only.DataAtom == atom.Math || only.Type == html.TextNode && !strings.ContainsFunc(only.Data, isWord)
}

// admits reports whether to keep a text that is directly in an element, and notes it unless it is plainly seen.
func (p *page) admits(parent *html.Node, text string) bool {
	sight := p.sheet.textSight(p.paintOf(parent))
	return sight == flow.Seen || strings.TrimSpace(text) == "" || p.Admit(sight)
}

// mayConceal reports whether an appearance would conceal an element on a plain page.
func (s *styleSheet) mayConceal(n *html.Node, a *appearance) bool {
	sight, fades := a.boxSight(n)
	return max(sight, fades, s.textSight(s.paintFor(n, a, plainPaint))) != flow.Seen
}
