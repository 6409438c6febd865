package bench

import (
	"bytes"
	"math"
	"slices"
	"strconv"
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// plotCurves draws the median delay, its 99th percentile and the copies against size or load, with a line for each series.
func (t GossipTable) plotCurves(format string) ([]byte, error) {
	const width, height, lineHeight = 290, 230, 16
	metrics := []string{"delivery p50", "delivery p99", "copies per node and operation"}
	curves := t.curves()
	head := vg.Length(12 + lineHeight*len(curves))
	canvas, err := draw.NewFormattedCanvas(vg.Length(width*len(metrics)), head+height, format)
	if err != nil {
		return nil, err
	}
	page := draw.New(canvas)
	tiles := draw.Tiles{Cols: len(metrics), Rows: 1, PadTop: head, PadLeft: 8, PadRight: 12, PadBottom: 8, PadX: 20}
	for i, name := range metrics {
		p, err := t.curvePanel(curves, name)
		if err != nil {
			return nil, err
		}
		p.Draw(tiles.At(page, i, 0))
	}
	legend := plot.NewLegend()
	legend.Top, legend.Left = true, true
	legend.Padding = 4
	legend.XOffs, legend.YOffs = 8, -6
	for k, points := range curves {
		words := points[0].series(t.Curve)
		if points[0].Model != "" {
			words = append(words, points[0].Model)
		}
		legend.Add(strings.Join(words, ", "), &plotter.Scatter{GlyphStyle: glyph(k)})
	}
	legend.Draw(page)
	var b bytes.Buffer
	_, err = canvas.WriteTo(&b)
	return b.Bytes(), err
}

// curvePanel returns the plot of one metric. Sizes, loads and delays have logarithmic axes.
func (t GossipTable) curvePanel(curves [][]GossipSummary, metric string) (*plot.Plot, error) {
	p := plot.New()
	p.Add(plotter.NewGrid())
	var positions plot.ConstantTicks
	logarithmic := false
	for k, cases := range curves {
		var points struct {
			plotter.XYs
			plotter.YErrors
		}
		for _, c := range cases {
			e := c.Figure(metric)
			if !(e.Mean > 0) {
				continue
			}
			p.Title.Text, logarithmic = e.title(), e.Unit == "s"
			x := c.position(t.Curve)
			tick := plot.Tick{Value: x, Label: strconv.FormatFloat(x, 'g', 6, 64)}
			if x == 0 { // no padding
				tick.Value = 1
			}
			if !slices.Contains(positions, tick) {
				positions = append(positions, tick)
			}
			points.XYs = append(points.XYs, plotter.XY{X: tick.Value, Y: e.Mean})
			points.YErrors = append(points.YErrors, struct{ Low, High float64 }{min(e.Margin, 0.9*e.Mean), e.Margin})
		}
		bars, err := plotter.NewYErrorBars(points)
		if err != nil {
			return nil, err
		}
		bars.Color = glyph(k).Color
		p.Add(bars, &plotter.Line{XYs: points.XYs, LineStyle: bars.LineStyle}, &plotter.Scatter{XYs: points.XYs, GlyphStyle: glyph(k)})
	}
	if len(positions) == 0 {
		return p, nil
	}
	p.X.Label.Text, p.X.Scale, p.X.Tick.Marker = curveAxis(t.Curve), plot.LogScale{}, positions
	p.X.Min, p.X.Max = p.X.Min/1.2, p.X.Max*1.2
	if logarithmic {
		p.Y.Scale, p.Y.Tick.Marker = plot.LogScale{}, plot.TickerFunc(oneTwoFive)
		p.Y.Min, p.Y.Max = p.Y.Min/1.6, p.Y.Max*1.6
	} else {
		p.Y.Min, p.Y.Max = 0, 1.05*p.Y.Max
	}
	return p, nil
}

// oneTwoFive returns ticks at 1, 2 and 5 times the powers of ten.
func oneTwoFive(least, most float64) (ticks []plot.Tick) {
	for power := int(math.Floor(math.Log10(least))); math.Pow10(power) <= most; power++ {
		for _, m := range []float64{1, 2, 5} {
			if v := m * math.Pow10(power); v >= least && v <= most {
				ticks = append(ticks, plot.Tick{Value: v, Label: strconv.FormatFloat(v, 'g', 4, 64)})
			}
		}
	}
	return ticks
}
