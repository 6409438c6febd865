package sheet

import (
	"slices"
	"strings"
	"unicode/utf8"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
)

// Rows is a chart with a named row for each case, from top to bottom, and its estimates on one horizontal axis. An axis's
// Centre is drawn as a line.
type Rows struct {
	X      Axis
	Rows   []Row
	Styles []string // the legend's names for the marks' styles; those that no mark has are left out

	RuleName string // what Row.Rule stands for
	BandName string // what Row.Below stands for
}

// Row is one row of a chart.
type Row struct {
	Name  string
	Text  string // stands to the right of the row
	Marks []Mark

	Rule  *float64 // a value that is marked with a short vertical line, such as a prediction; may be nil
	Below *float64 // an upper bound, up to which the row is shaded; may be nil
}

// Mark is an estimate in a style, as for Series. If it is a lower bound, it points to the right.
type Mark struct {
	Estimate
	Style int
}

// The longest name of a row, and the most characters that a name and a text may have together in a chart of half width.
const maxName, maxHalfWidthText = 70, 50

// shortName leaves out the middle of a long name.
func (r Row) shortName() string {
	name := []rune(r.Name)
	if len(name) <= maxName {
		return r.Name
	}
	return string(name[:maxName/2]) + "…" + string(name[len(name)-maxName/2+1:])
}

// textLength returns the characters of the longest name and the longest text.
func (c Rows) textLength() int {
	name, text := 0, 0
	for _, r := range c.Rows {
		name = max(name, utf8.RuneCountInString(r.shortName()))
		text = max(text, utf8.RuneCountInString(r.Text))
	}
	return name + text
}

func (c Rows) size() (width, height float64) {
	const rowHeight, axisHeight, labelHeight = 22, 36, 17
	width, height = charts.HalfWidth, float64(axisHeight+rowHeight*len(c.Rows))
	if c.textLength() > maxHalfWidthText {
		width = charts.WideWidth
	}
	if c.X.Label != "" {
		height += labelHeight
	}
	return width, height
}

// y returns the position of row i. The axis grows upwards.
func (c Rows) y(i int) float64 { return float64(len(c.Rows) - 1 - i) }

func (c Rows) plot() *plot.Plot {
	var values []float64
	var names plot.ConstantTicks
	for i, r := range c.Rows {
		names = append(names, plot.Tick{Value: c.y(i), Label: r.shortName()})
		for _, m := range r.Marks {
			values = append(values, m.Value, m.Low, m.High)
		}
		for _, v := range []*float64{r.Rule, r.Below} {
			if v != nil {
				values = append(values, *v)
			}
		}
	}
	if c.X.Centre != 0 {
		values = append(values, c.X.Centre)
	}
	p := newPlot()
	width, _ := c.size()
	const tickRoom = 52 // pixels
	ticks := c.X.apply(&p.X, values, min(10, max(3, int((width-40-labelWidth*float64(c.textLength()))/tickRoom))))
	p.Y.Min, p.Y.Max = -0.5, float64(len(c.Rows))-0.5
	p.Y.Tick.Marker = names
	p.Y.Tick.Label = charts.TextStyle(charts.Ink, text.XRight, text.YCenter)
	p.Add(painter(func(pen pen) {
		pen.grid(ticks, nil)
		if c.X.Centre != 0 {
			pen.segment(charts.Muted, 1, c.X.Centre, p.Y.Min, c.X.Centre, p.Y.Max)
		}
		for i, r := range c.Rows {
			r.paint(pen, c.y(i))
		}
	}), rowTexts{c})
	return p
}

func (r Row) paint(pen pen, y float64) {
	if r.Below != nil {
		const half = 0.28 // of the band's height
		start := pen.plot.X.Min
		pen.FillPolygon(charts.Band, []vg.Point{pen.at(start, y-half), pen.at(*r.Below, y-half), pen.at(*r.Below, y+half), pen.at(start, y+half)})
	}
	if r.Rule != nil {
		rule.draw(pen.Canvas, charts.Ink, pen.at(*r.Rule, y))
	}
	for i, m := range r.Marks {
		if !isFinite(m.Value) {
			continue
		}
		const spread = 0.72 // the share of the row's height over which its marks lie
		own := y + spread*(0.5-(float64(i)+0.5)/float64(len(r.Marks)))
		pen.segment(charts.Hue(m.Style), intervalWidth, m.Low, own, m.High, own)
		mark := shapeOf(m.Style)
		if m.AtLeast {
			mark = pointsRight
		}
		mark.draw(pen.Canvas, charts.Hue(m.Style), pen.at(m.Value, own))
	}
}

// rowTexts draws the texts of a chart's rows, in room that it reserves to the right of the axis.
type rowTexts struct{ chart Rows }

const textGap = 14

func (rowTexts) style() text.Style { return charts.TextStyle(charts.Ink, text.XLeft, text.YCenter) }

// Plot implements plot.Plotter.
func (t rowTexts) Plot(c draw.Canvas, p *plot.Plot) {
	lift := t.style().FontExtents().Descent // as an axis does for the names
	for i, r := range t.chart.Rows {
		c.FillText(t.style(), vg.Point{X: c.Max.X + textGap, Y: c.Y(p.Y.Norm(t.chart.y(i))) + lift}, r.Text)
	}
}

// GlyphBoxes implements plot.GlyphBoxer.
func (t rowTexts) GlyphBoxes(*plot.Plot) []plot.GlyphBox {
	var widest vg.Length
	for _, r := range t.chart.Rows {
		widest = max(widest, t.style().Width(r.Text))
	}
	return []plot.GlyphBox{{X: 1, Y: 0.5, Rectangle: vg.Rectangle{Max: vg.Point{X: textGap + widest}}}}
}

func (c Rows) legend() (keys []key) {
	hasRow := func(is func(Row) bool) bool { return slices.ContainsFunc(c.Rows, is) }
	hasMark := func(is func(Mark) bool) bool {
		return hasRow(func(r Row) bool { return slices.ContainsFunc(r.Marks, is) })
	}
	for style, name := range c.Styles {
		if hasMark(func(m Mark) bool { return m.Style == style }) {
			keys = append(keys, key{name: name, colour: charts.Hue(style), shape: shapeOf(style)})
		}
	}
	if hasMark(func(m Mark) bool { return m.AtLeast }) {
		keys = append(keys, key{name: lowerBoundName, colour: charts.Muted, shape: pointsRight})
	}
	if hasRow(func(r Row) bool { return r.Rule != nil }) {
		keys = append(keys, key{name: c.RuleName, colour: charts.Ink, shape: rule})
	}
	if hasRow(func(r Row) bool { return r.Below != nil }) {
		keys = append(keys, key{name: c.BandName, colour: charts.Band, shape: band})
	}
	return keys
}

func (c Rows) describe() string {
	var rows []string
	for _, r := range c.Rows {
		rows = append(rows, r.Name+": "+r.Text)
	}
	return strings.Join(rows, "; ")
}
