package sheet

import (
	"fmt"
	"html/template"
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
)

// shape is the form of a mark.
type shape int

const (
	none shape = iota
	dot
	square
	diamond
	pointsUp    // a lower bound on a vertical axis
	pointsRight // a lower bound on a horizontal axis
	rule        // a prediction or a limit
	band        // the range below an upper bound
)

// shapeOf returns the mark of a series. Series that share a hue differ in it.
func shapeOf(series int) shape { return dot + shape(series/charts.Hues%3) }

// lineOf returns the line of a series. Series that share a hue differ in its dashes.
func lineOf(series int) draw.LineStyle {
	style := charts.LineStyle(series + series/charts.Hues)
	style.Color = charts.Hue(series)
	return style
}

const dotRadius = 3.4

// corners returns the outline of a shape other than a dot, around its centre, with y upwards.
func (s shape) corners() []vg.Point {
	box := func(x, y vg.Length) []vg.Point {
		return []vg.Point{{X: -x, Y: -y}, {X: x, Y: -y}, {X: x, Y: y}, {X: -x, Y: y}}
	}
	switch s {
	case square:
		return box(3.2, 3.2)
	case diamond:
		return []vg.Point{{X: -4.5}, {Y: -4.5}, {X: 4.5}, {Y: 4.5}}
	case pointsUp:
		return []vg.Point{{X: -5, Y: -4}, {X: 5, Y: -4}, {Y: 4}}
	case pointsRight:
		return []vg.Point{{X: -4, Y: -5}, {X: 4}, {X: -4, Y: 5}}
	case rule:
		return box(0.8, 6)
	case band:
		return box(12, 5)
	}
	return nil
}

func (s shape) draw(c *draw.Canvas, colour charts.Colour, at vg.Point) {
	if s == dot {
		c.DrawGlyphNoClip(draw.GlyphStyle{Color: colour, Radius: dotRadius, Shape: draw.CircleGlyph{}}, at)
		return
	}
	corners := s.corners()
	for i := range corners {
		corners[i] = corners[i].Add(at)
	}
	c.FillPolygon(colour, corners)
}

// painter is a plot.Plotter that draws with a pen.
type painter func(pen)

// Plot implements plot.Plotter.
func (paint painter) Plot(c draw.Canvas, p *plot.Plot) { paint(pen{&c, p}) }

// pen draws in the units of a plot's axes.
type pen struct {
	*draw.Canvas
	plot *plot.Plot
}

// at returns the position of a point. One beyond an axis lies at its end.
func (p pen) at(x, y float64) vg.Point {
	within := func(a plot.Axis, v float64) float64 { return a.Norm(min(max(v, a.Min), a.Max)) }
	return vg.Point{X: p.X(within(p.plot.X, x)), Y: p.Y(within(p.plot.Y, y))}
}

func (p pen) segment(colour charts.Colour, width vg.Length, x0, y0, x1, y1 float64) {
	if x0 != x1 || y0 != y1 {
		p.StrokeLines(draw.LineStyle{Color: colour, Width: width}, []vg.Point{p.at(x0, y0), p.at(x1, y1)})
	}
}

const gridWidth, intervalWidth = 0.75, 1.6

func (p pen) grid(xs, ys []plot.Tick) {
	for _, x := range xs {
		p.segment(charts.Grid, gridWidth, x.Value, p.plot.Y.Min, x.Value, p.plot.Y.Max)
	}
	for _, y := range ys {
		p.segment(charts.Grid, gridWidth, p.plot.X.Min, y.Value, p.plot.X.Max, y.Value)
	}
}

// key is one entry of a legend: a mark, a line, or a mark on a line.
type key struct {
	name   string
	colour charts.Colour
	shape  shape
	line   *draw.LineStyle
}

const lowerBoundName = "lower bound"

// The size of a key's sample, in pixels.
const sampleWidth, sampleHeight = 26, 12

// draw draws the key's sample around a point.
func (k key) draw(c *draw.Canvas, at vg.Point) {
	if k.line != nil {
		c.StrokeLine2(*k.line, at.X-sampleWidth/2, at.Y, at.X+sampleWidth/2, at.Y)
	}
	k.shape.draw(c, k.colour, at)
}

// legendHTML is charts.Legend for keys with shapes.
func legendHTML(keys []key) template.HTML {
	if len(keys) == 0 {
		return ""
	}
	var b strings.Builder
	for _, k := range keys {
		fmt.Fprintf(&b, `<li><svg viewBox="%d %d %d %d" aria-hidden="true" fill="%s">%s</svg>%s</li>`,
			-sampleWidth/2, -sampleHeight/2, sampleWidth, sampleHeight, k.colour.Var(), k.sample(), template.HTMLEscapeString(k.name))
	}
	return template.HTML(`<ul class="legend">` + b.String() + `</ul>`)
}

// sample returns the SVG elements of a key, around the origin.
func (k key) sample() (svg string) {
	if k.line != nil {
		dashes := strings.Trim(fmt.Sprint(k.line.Dashes), "[]")
		svg = fmt.Sprintf(`<path d="M-12 0 H12" style="stroke:%s;stroke-width:2;stroke-dasharray:%s"/>`, k.colour.Var(), dashes)
	}
	switch k.shape {
	case none:
		return svg
	case dot:
		return svg + fmt.Sprintf(`<circle r="%g"/>`, dotRadius)
	}
	var points []string
	for _, corner := range k.shape.corners() {
		points = append(points, fmt.Sprintf("%g,%g", corner.X, -corner.Y))
	}
	return svg + `<polygon points="` + strings.Join(points, " ") + `"/>`
}
