package sheet

import (
	"fmt"
	"slices"
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
)

// XY is a chart of series over two numeric axes, with a grid.
type XY struct {
	X, Y   Axis
	Series []Series
}

// Series is a list of points in one style.
type Series struct {
	Name   string
	Style  int // chooses the hue, the dashes and the mark
	Form   Form
	Points []Point // in the order of the line
}

// Form says how a series is drawn.
type Form int

// The forms. Marks have intervals.
const (
	MarksAndLine Form = iota
	MarksOnly
	LineOnly
)

// Point is a point of a series. If Y is a lower bound, its mark points upwards.
type Point struct{ X, Y Estimate }

func (XY) size() (width, height float64) { return charts.HalfWidth, charts.Height }

func (c XY) plot() *plot.Plot {
	var xs, ys []float64
	for _, s := range c.Series {
		for _, p := range s.finitePoints() {
			xs = append(xs, p.X.Value, p.X.Low, p.X.High)
			ys = append(ys, p.Y.Value, p.Y.Low, p.Y.High)
		}
	}
	p := newPlot()
	xTicks, yTicks := c.X.apply(&p.X, xs, 7), c.Y.apply(&p.Y, ys, 7)
	p.Add(painter(func(pen pen) {
		pen.grid(xTicks, yTicks)
		for _, s := range c.Series {
			s.paint(pen)
		}
	}))
	return p
}

func (s Series) finitePoints() []Point {
	return slices.DeleteFunc(slices.Clone(s.Points), func(p Point) bool { return !isFinite(p.X.Value) || !isFinite(p.Y.Value) })
}

func (s Series) paint(pen pen) {
	var line []vg.Point
	for _, p := range s.finitePoints() {
		line = append(line, pen.at(p.X.Value, p.Y.Value))
	}
	if s.Form != MarksOnly && len(line) > 1 {
		pen.StrokeLines(lineOf(s.Style), line)
	}
	if s.Form == LineOnly {
		return
	}
	colour := charts.Hue(s.Style)
	for i, p := range s.finitePoints() {
		pen.segment(colour, intervalWidth, p.X.Low, p.Y.Value, p.X.High, p.Y.Value)
		pen.segment(colour, intervalWidth, p.X.Value, p.Y.Low, p.X.Value, p.Y.High)
		mark := shapeOf(s.Style)
		if p.Y.AtLeast {
			mark = pointsUp
		}
		mark.draw(pen.Canvas, colour, line[i])
	}
}

func (c XY) legend() (keys []key) {
	hasBound := false
	for _, s := range c.Series {
		k := key{name: s.Name, colour: charts.Hue(s.Style)}
		if s.Form != MarksOnly {
			k.line = new(lineOf(s.Style))
		}
		if s.Form != LineOnly {
			k.shape = shapeOf(s.Style)
		}
		if len(s.Points) > 0 {
			keys = append(keys, k)
		}
		hasBound = hasBound || slices.ContainsFunc(s.Points, func(p Point) bool { return p.Y.AtLeast })
	}
	if hasBound {
		keys = append(keys, key{name: lowerBoundName, colour: charts.Muted, shape: pointsUp})
	}
	return keys
}

func (c XY) describe() string {
	const mostPoints = 6 // of a series
	var series []string
	for _, s := range c.Series {
		var points []string
		for group := range slices.Chunk(s.Points, max(1, (len(s.Points)+mostPoints-1)/mostPoints)) {
			p := group[len(group)-1]
			points = append(points, fmt.Sprintf("%s at %s", p.Y.Text(c.Y.Unit), p.X.Text(c.X.Unit)))
		}
		series = append(series, s.Name+": "+strings.Join(points, "; "))
	}
	return strings.Join(series, ". ")
}
