package bench

import (
	"bytes"
	"slices"
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/plotutil"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// Plot draws one panel per metric, with the strategies' means and confidence intervals side by side for each setting.
// A table with a Curve is drawn as lines instead. The format is svg or png.
func (t GossipTable) Plot(format string) ([]byte, error) {
	if t.Curve != "" {
		return t.plotCurves(format)
	}
	var strategies, settings []string
	for _, c := range t.Cases {
		if !slices.Contains(strategies, c.Strategy) {
			strategies = append(strategies, c.Strategy)
		}
		if !slices.Contains(settings, c.setting()) {
			settings = append(settings, c.setting())
		}
	}
	const columns, height, head = 4, 180, 30
	metrics := t.shownMetrics()
	tiles := draw.Tiles{Cols: columns, Rows: (len(metrics) + columns - 1) / columns, PadTop: head, PadLeft: 8, PadRight: 8, PadBottom: 8, PadX: 20, PadY: 16}
	canvas, err := draw.NewFormattedCanvas(vg.Length(columns*max(220, 100+70*len(settings))), vg.Length(head+height*tiles.Rows), format)
	if err != nil {
		return nil, err
	}
	page := draw.New(canvas)
	for i, f := range metrics {
		p := plot.New()
		p.Title.Text = f.title()
		if slices.ContainsFunc(t.Cases, func(c GossipSummary) bool { return c.Figure(f.Name).LowerBound }) {
			p.Title.Text += " (at least)"
		}
		p.NominalX(settings...)
		for k, strategy := range strategies {
			var points struct {
				plotter.XYs
				plotter.YErrors
			}
			for _, c := range t.Cases {
				if e := c.Figure(f.Name); c.Strategy == strategy && e.Runs > 0 {
					x := float64(slices.Index(settings, c.setting())) + 0.6*((float64(k)+0.5)/float64(len(strategies))-0.5)
					points.XYs, points.YErrors = append(points.XYs, plotter.XY{X: x, Y: e.Mean}), append(points.YErrors, struct{ Low, High float64 }{e.Margin, e.Margin})
				}
			}
			bars, err := plotter.NewYErrorBars(points)
			if err != nil {
				return nil, err
			}
			bars.Color = glyph(k).Color
			p.Add(bars, &plotter.Scatter{XYs: points.XYs, GlyphStyle: glyph(k)})
		}
		p.X.Min, p.X.Max, p.Y.Min, p.Y.Max = -0.5, float64(len(settings))-0.5, 0, max(1.05*p.Y.Max, 0.01)
		p.Draw(tiles.At(page, i%columns, i/columns))
	}
	for k, strategy := range strategies {
		l := plot.NewLegend()
		l.Top, l.Left, l.XOffs, l.YOffs = true, true, vg.Length(8+110*k), -6
		l.Add(strategy, &plotter.Scatter{GlyphStyle: glyph(k)})
		l.Draw(page)
	}
	var b bytes.Buffer
	_, err = canvas.WriteTo(&b)
	return b.Bytes(), err
}

func (c GossipCase) setting() string { return strings.Join(c.words()[1:], "\n") }

func glyph(strategy int) draw.GlyphStyle {
	return draw.GlyphStyle{Color: plotutil.DarkColors[strategy%len(plotutil.DarkColors)], Radius: 3.5, Shape: plotutil.Shape(strategy + 5)}
}
