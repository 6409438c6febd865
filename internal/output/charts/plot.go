package charts

import (
	"bytes"
	"fmt"
	"html/template"
	"regexp"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
	"gonum.org/v1/plot/vg/vgsvg"
)

// Sizes are in CSS pixels, for a chart at its full width.
const (
	WideWidth   = 1090 // the width of a page's section
	HalfWidth   = 530  // one of two charts in a row
	NarrowWidth = 340  // a phone
	Height      = 250

	textSize = 11.5
)

// Frame names a chart and gives its size.
type Frame struct {
	ID                 string // unique in the page
	Title, Description string // for screen readers; the description should give the main numbers
	Width, Height      float64
}

// NewPlot returns a frameless plot. Units go in the tick labels, and names in the page's legend.
func NewPlot(xLabel string) *plot.Plot {
	p := plot.New()
	p.BackgroundColor = nil
	for _, a := range []*plot.Axis{&p.X, &p.Y} {
		a.LineStyle.Width = 0
		a.Padding = 0
		a.Tick.LineStyle.Width = 0
		a.Tick.Length = 6
		a.Tick.Label = TextStyle(Muted, a.Tick.Label.XAlign, a.Tick.Label.YAlign)
		a.Label.TextStyle = TextStyle(Muted, a.Label.TextStyle.XAlign, a.Label.TextStyle.YAlign)
		a.Label.Padding = 5
	}
	p.Y.Tick.Label.Rotation = 0
	p.X.LineStyle = draw.LineStyle{Color: Muted, Width: 0.75}
	p.X.Label.Text = xLabel
	return p
}

// TextStyle returns the style of a label in a plot.
func TextStyle(c Colour, x text.XAlignment, y text.YAlignment) text.Style {
	face := font.Font{Typeface: "Liberation", Variant: "Sans", Size: textSize}
	return text.Style{Color: c, Font: face, XAlign: x, YAlign: y, Handler: plot.DefaultTextHandler}
}

var (
	svgHead   = regexp.MustCompile(`(?s)^.*?<svg [^>]*>`)
	styleRule = regexp.MustCompile(`style="[^"]*"`) // never matches in a label, whose quotes are escaped
	fontRule  = regexp.MustCompile(`font-(family|variant|weight|style):[^;"]*;?`)
)

// SVG renders a plot as a scalable image that uses the page's font and colours.
func SVG(p *plot.Plot, f Frame) template.HTML {
	return render(p, f, margins{left: 2, right: 22, bottom: 2, top: 8})
}

// margins are the pixels around a plot and its axes.
type margins struct{ left, right, bottom, top float64 }

func render(p *plot.Plot, f Frame, m margins) template.HTML {
	canvas := vgsvg.New(vg.Length(f.Width), vg.Length(f.Height))
	area := draw.Crop(draw.New(canvas), vg.Length(m.left), vg.Length(-m.right), vg.Length(m.bottom), vg.Length(-m.top))
	p.Draw(area)
	var b bytes.Buffer
	canvas.WriteTo(&b)
	body := styleRule.ReplaceAllStringFunc(svgHead.ReplaceAllString(b.String(), ""), func(style string) string {
		return applyTheme.Replace(fontRule.ReplaceAllString(style, ""))
	})

	data := p.DataCanvas(area)
	escape := template.HTMLEscapeString
	head := fmt.Sprintf(`<svg viewBox="0 0 %g %g" role="img" aria-labelledby="%[3]s-t %[3]s-d" data-x="%s" data-y="%s" xmlns="http://www.w3.org/2000/svg">`,
		f.Width, f.Height, escape(f.ID), describeScale(p.X, data.X), describeScale(p.Y, data.Y))
	names := fmt.Sprintf(`<title id="%[1]s-t">%[2]s</title><desc id="%[1]s-d">%[3]s</desc>`, escape(f.ID), escape(f.Title), escape(f.Description))
	return template.HTML(head + names + body)
}

// describeScale returns "linear" or "log", followed by pairs of a value and its position. With them, a program can turn
// the positions in a chart back into values.
func describeScale(a plot.Axis, position func(float64) vg.Length) string {
	text, values := "linear", []float64{a.Min, a.Max}
	switch scale := a.Scale.(type) {
	case plot.LogScale:
		text = "log"
	case compressed:
		values = []float64{a.Min, scale.from, a.Max}
	}
	for _, v := range values {
		text += fmt.Sprintf(" %g %.3f", v, position(a.Norm(v)))
	}
	return text
}

// AddBox fills a rectangle. Like the other Add functions, it widens the axes to fit, and draws nothing if a coordinate is
// not finite.
func AddBox(p *plot.Plot, c Colour, x0, x1, y0, y1 float64) {
	box, err := plotter.NewPolygon(plotter.XYs{{X: x0, Y: y0}, {X: x1, Y: y0}, {X: x1, Y: y1}, {X: x0, Y: y1}})
	if err != nil {
		return
	}
	box.Color, box.LineStyle.Width = c, 0
	p.Add(box)
}

// AddGridLine draws a horizontal line over the present range of the x axis.
func AddGridLine(p *plot.Plot, y float64) {
	addLine(p, draw.LineStyle{Color: Grid, Width: 0.75}, plotter.XYs{{X: p.X.Min, Y: y}, {X: p.X.Max, Y: y}})
}

// AddLine draws series i as a line.
func AddLine(p *plot.Plot, i int, xy plotter.XYs) { addLine(p, LineStyle(i), xy) }

func addLine(p *plot.Plot, style draw.LineStyle, xy plotter.XYs) {
	line, err := plotter.NewLine(xy)
	if err != nil {
		return
	}
	line.LineStyle = style
	p.Add(line)
}

// AddDots draws a dot for each point.
func AddDots(p *plot.Plot, c Colour, radius float64, xy plotter.XYs) {
	dots, err := plotter.NewScatter(xy)
	if err != nil {
		return
	}
	dots.GlyphStyle = draw.GlyphStyle{Color: c, Radius: vg.Length(radius), Shape: draw.CircleGlyph{}}
	p.Add(dots)
}
