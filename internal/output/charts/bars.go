package charts

import (
	"html/template"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
)

// Bar is one row of a bar chart. Its parts are stacked, part i in Hue(i).
type Bar struct {
	Name  string
	Parts []float64
}

// Bars plots horizontal bars from top to bottom, each with its total. The number of bars decides the frame's height.
func Bars(f Frame, unit string, bars []Bar) template.HTML {
	p := NewPlot("")
	var totals plotter.XYLabels
	var names plot.ConstantTicks
	longest := 0.0
	for row, b := range bars {
		y, total := float64(len(bars)-1-row), 0.0 // the axis grows upwards
		for i, part := range b.Parts {
			AddBox(p, Hue(i), total, total+part, y-0.24, y+0.24)
			total += part
		}
		names = append(names, plot.Tick{Value: y, Label: b.Name})
		totals.XYs = append(totals.XYs, plotter.XY{X: total, Y: y})
		totals.Labels = append(totals.Labels, Amount(total, unit))
		longest = max(longest, total)
	}
	if labels, err := plotter.NewLabels(totals); err == nil {
		for i := range labels.TextStyle {
			labels.TextStyle[i] = TextStyle(Muted, text.XLeft, text.YCenter)
		}
		labels.Offset = vg.Point{X: 5}
		p.Add(labels)
	}
	p.X.LineStyle.Width = 0
	p.X.Min, p.X.Max, p.Y.Min, p.Y.Max = 0, NiceTop(longest*1.1), -0.5, float64(len(bars))-0.5
	p.X.Tick.Marker, p.Y.Tick.Marker = plot.ConstantTicks{}, names
	p.Y.Tick.Label = TextStyle(Ink, text.XRight, text.YCenter)
	f.Height = float64(20 + 27*len(bars))
	return SVG(p, f)
}
