package charts

import (
	"html/template"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"
)

// Curve is a cumulative distribution: Percent[i] of the measurements are at most Values[i]. It ends below 100 if some of
// the expected values were never measured.
type Curve struct{ Values, Percent []float64 }

// Distributions plots curves on a logarithmic axis, curve i as series i. Values of zero are drawn at the axis's start.
func Distributions(f Frame, unit string, curves []Curve) template.HTML {
	var all []float64
	for _, c := range curves {
		all = append(all, c.Values...)
	}
	low, high := LogRange(all)
	p := NewPlot("")
	p.X.Min, p.X.Max, p.Y.Min, p.Y.Max = low, high, 0, 100
	p.X.Scale = plot.LogScale{}
	var shares plot.ConstantTicks
	for _, share := range []float64{0, 25, 50, 75, 100} {
		shares = append(shares, plot.Tick{Value: share, Label: Amount(share, "%")})
		AddGridLine(p, share)
	}
	for i, c := range curves {
		if len(c.Values) == 0 {
			continue
		}
		xy := plotter.XYs{{X: max(c.Values[0], low), Y: 0}}
		for j, v := range c.Values {
			xy = append(xy, plotter.XY{X: max(v, low), Y: c.Percent[j]})
		}
		AddLine(p, i, xy)
	}
	p.X.Tick.Marker, p.Y.Tick.Marker = LogTicks{unit}, shares
	return SVG(p, f)
}
