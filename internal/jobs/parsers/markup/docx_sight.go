package markup

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
)

// ground is what the container of a text contributes to its sight.
type ground struct {
	backdrop
	shaded    bool // the backdrop is that of a shading, and not the page's
	displaced bool // the container may be off the page, or too small for its text
}

// ink holds the properties of a run that decide its sight. Those that nothing states are absent.
type ink struct{ color, fill, outline, effect, highlight, shading, size, scale, spacing, position element }

// read replaces a property, if it is one of those.
func (k *ink) read(e element) {
	switch e.name() {
	case "color":
		k.color = e
	case "textFill":
		k.fill = e
	case "textOutline":
		k.outline = e
	case "outline", "shadow", "emboss", "imprint", "glow":
		if e.isOn() {
			k.effect = e
		}
	case "highlight":
		k.highlight = e
	case "shd":
		k.shading = e
	case "sz":
		k.size = e
	case "w":
		k.scale = e
	case "spacing":
		k.spacing = e
	case "position":
		k.position = e
	}
}

// over returns the properties, with those of an outer style in place of the absent ones.
func (k *ink) over(outer *ink) *ink {
	if *k == (ink{}) {
		return outer
	}
	return &ink{
		cmp.Or(k.color, outer.color), cmp.Or(k.fill, outer.fill), cmp.Or(k.outline, outer.outline), cmp.Or(k.effect, outer.effect),
		cmp.Or(k.highlight, outer.highlight), cmp.Or(k.shading, outer.shading), cmp.Or(k.size, outer.size),
		cmp.Or(k.scale, outer.scale), cmp.Or(k.spacing, outer.spacing), cmp.Or(k.position, outer.position),
	}
}

// shade returns the ground under an element shd, which may be absent.
func (x *docx) shade(g ground, shading element) ground {
	pattern, fill := shading.attribute("val"), shading.attribute("fill")
	if pattern == "solid" {
		fill = strings.Replace(cmp.Or(shading.attribute("color"), "auto"), "auto", "000000", 1)
	}
	color, valid := x.palette.parse(fill)
	switch {
	case pattern == "nil", !shading.exists():
	case pattern != "clear" && pattern != "solid" && pattern != "", !valid && shading.attribute("themeFill") != "":
		g.unknown = true
	case valid:
		g.backdrop = backdrop{color: color.Over(flow.White)}
		g.shaded = true
	}
	return g
}

// isOffPage reports whether an offset from a margin, in twentieths of a point, may lead off the page.
func (x *docx) isOffPage(offset int) bool {
	const widestMargin = 3600
	return offset < -widestMargin || offset > x.pageSize
}

// pageSizeOf returns the longer side of the last section's pages, or of A4.
func pageSizeOf(body element) int {
	const a4 = 16838
	size := body.child("sectPr", "pgSz")
	return cmp.Or(max(number(size.attribute("w")), number(size.attribute("h"))), a4)
}

// isFlat reports whether an element's attributes fix a height that is too small for any text.
func isFlat(e element, rule, height string) bool {
	const least = 60 // twentieths of a point
	return e.attribute(rule) == "exact" && number(e.attribute(height)) < least
}

// paragraphLayout holds the properties of a paragraph that can conceal it.
type paragraphLayout struct{ shading, indent, spacing, frame element }

// read replaces the properties that an element pPr states.
func (p *paragraphLayout) read(properties element) {
	for e := properties.first(); e.exists(); e = e.next() {
		switch e.name() {
		case "shd":
			p.shading = e
		case "ind":
			p.indent = e
		case "spacing":
			p.spacing = e
		case "framePr":
			p.frame = e
		}
	}
}

func (x *docx) groundOf(paragraph element) ground {
	p := x.paragraphStyle(paragraph).layout
	p.read(paragraph.child("pPr"))
	g := x.shade(x.ground, p.shading)
	for _, offset := range [...]string{p.indent.attribute("left"), p.indent.attribute("start"), p.frame.attribute("x"), p.frame.attribute("y")} {
		g.displaced = g.displaced || x.isOffPage(number(offset))
	}
	g.displaced = g.displaced || isFlat(p.spacing, "lineRule", "line") || isFlat(p.frame, "hRule", "h")
	return g
}

// boxGround returns the ground in a text box, changed by one of the elements around that.
func (x *docx) boxGround(g ground, e element) ground {
	const unitsPerTwentieth, leastExtent = 635, 60 * 635 // DrawingML has its own unit
	const twentiethsPerPixel = 15
	switch e.name() {
	case "anchor":
		for _, axis := range []string{"positionH", "positionV"} {
			g.displaced = g.displaced || x.isOffPage(number(e.child(axis, "posOffset").text())/unitsPerTwentieth)
		}
		fallthrough
	case "inline":
		extent := e.child("extent")
		g.displaced = g.displaced || extent.exists() && min(number(extent.attribute("cx")), number(extent.attribute("cy"))) < leastExtent
	}
	for _, d := range declarationsOf(e.attribute("style")) { // of VML
		size, valid := pixels(d.value)
		switch d.property {
		case width, height:
			g.displaced = g.displaced || valid && size < tinyBox
		case left, top, marginLeft, marginTop:
			g.displaced = g.displaced || x.isOffPage(int(size*twentiethsPerPixel))
		}
	}
	return g
}

// sightOf returns the sight of a run. Only colours are ever certain, since positions depend on the word processor's layout.
func (x *docx) sightOf(l *look) flow.Sight {
	const leastSize, mostShift = 5, 200        // half points
	const leastScale, mostCondensed = 10, -100 // percent, and twentieths of a point
	below := func(property element, least int) bool {
		value := strings.TrimSuffix(property.attribute("val"), "%")
		return (number(value) != 0 || value == "0") && number(value) < least
	}
	shift := number(l.position.attribute("val"))
	sight := x.sightByColor(l)
	isTiny := below(l.size, leastSize) || below(l.scale, leastScale) || below(l.spacing, mostCondensed)
	if isTiny || l.ground.displaced || max(shift, -shift) > mostShift {
		return max(sight, flow.Doubtful)
	}
	return sight
}

func (x *docx) sightByColor(l *look) flow.Sight {
	color, valid := x.palette.parse(l.color.attribute("val"))
	transparency := number(l.fill.child("solidFill").first().value("alpha")) // in thousandths of a percent
	switch {
	case l.fill.child("noFill").exists(), transparency >= 100_000:
		color = flow.Color{}
	case transparency > 90_000:
		return flow.Doubtful
	case !valid && l.highlight.attribute("val") == "black": // the automatic colour adapts to a shading, but not always to this
		return flow.Doubtful
	case !valid:
		return flow.Seen
	}
	g := x.shade(l.ground, l.shading)
	highlight, valid := x.palette.parse(highlightColor(l.highlight.attribute("val")))
	if valid {
		g = ground{backdrop: backdrop{color: highlight.Over(flow.White)}, shaded: true}
	}
	sight := g.sightOf(color)
	if sight == flow.Hidden && (l.hasEffects() || color.A > 0 && (l.fill.exists() || !g.shaded && x.hasPageArt())) {
		return flow.Doubtful
	}
	return sight
}

// hasEffects reports whether a run has an outline, a shadow or the like, which shows its letters in any colour.
func (k *ink) hasEffects() bool {
	return k.effect.exists() || k.outline.exists() && !k.outline.child("noFill").exists()
}

// highlightColor translates those of Word's names that mean another colour in CSS.
func highlightColor(name string) string {
	switch name {
	case "green":
		return "00ff00"
	case "darkBlue":
		return "000080"
	case "darkCyan":
		return "008080"
	case "darkGreen":
		return "008000"
	case "darkMagenta":
		return "800080"
	case "darkRed":
		return "800000"
	case "darkYellow":
		return "808000"
	case "darkGray":
		return "808080"
	case "lightGray":
		return "c0c0c0"
	}
	return name
}

// findPageArt reports whether a floating shape or picture, in the body or in a header or footer, may lie behind text.
func (x *docx) findPageArt(document element, links relations) bool {
	floats := func(root element) bool {
		for i := 0; root.exists() && i < len(root.part.tags); i++ {
			e := element{part: root.part, index: int32(i)}
			if e.name() == "anchor" || e.name() == "pict" {
				return true
			}
		}
		return false
	}
	return floats(document) || slices.ContainsFunc(slices.Sorted(maps.Keys(links.byID)), func(id string) bool {
		r := links.byID[id]
		return (r.kind == "header" || r.kind == "footer") && floats(x.parse(r.target))
	})
}

// addSeen adds the text of a run, unless its colour hides it. Such text still takes room.
func (x *docx) addSeen(f *flow.Flow, text string, l *look) {
	sight := x.sightOf(l)
	if sight == flow.Seen || strings.TrimSpace(text) == "" || x.Admit(sight) {
		f.Text(text, l.Style)
	} else {
		f.Separate()
	}
}

// tableGround returns the ground of a table's cells. A style may shade some rows or columns, which is not computed.
func (x *docx) tableGround(table element) ground {
	g := x.ground
	g.unknown = g.unknown || x.table.shades
	g.displaced = g.displaced || x.isOffPage(number(table.child("tblPr", "tblInd").attribute("w")))
	return x.shade(g, table.child("tblPr", "shd"))
}

// shadesCells reports whether the definition of a table's style, or a part of that, has a shading.
func shadesCells(e element) bool {
	return e.child("tblPr", "shd").exists() || e.child("tcPr", "shd").exists() || slices.ContainsFunc(e.all("tblStylePr"), shadesCells)
}
