package bench

import (
	"bytes"
	"fmt"
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// Plot draws a row of three panels for each cheating rate: the wrong acceptances, the wrong results at the end, and the
// redundancy, by Byzantine share. A dash marks the formula. The format is svg or png.
func (t TasksTable) Plot(format string) ([]byte, error) {
	var strategies []string
	var rates []float64
	for _, r := range t.Rows {
		strategies, rates = appendNew(strategies, r.Strategy), appendNew(rates, r.Cheat)
	}
	const width, height, head = 330, 230, 30
	tiles := draw.Tiles{Cols: 3, Rows: len(rates), PadTop: head, PadLeft: 8, PadRight: 8, PadBottom: 8, PadX: 20, PadY: 16}
	canvas, err := draw.NewFormattedCanvas(3*width, vg.Length(head+height*len(rates)), format)
	if err != nil {
		return nil, err
	}
	page := draw.New(canvas)
	for y, rate := range rates {
		rows := slices.DeleteFunc(slices.Clone(t.Rows), func(r TasksRow) bool { return r.Cheat != rate })
		for x, panel := range []tasksPanel{
			{"wrong when accepted, % of tasks", 100, false, func(r TasksRow) Proportion { return r.Accepted }},
			{"wrong at the end, % of tasks", 100, true, func(r TasksRow) Proportion { return r.Standing }},
			{"redundancy", 1, false, func(r TasksRow) Proportion { return Proportion{r.Redundancy, r.Redundancy, r.Redundancy} }},
		} {
			p, err := panel.plot(rows, strategies)
			if err != nil {
				return nil, err
			}
			p.Draw(tiles.At(page, x, y))
		}
	}
	for k, name := range append(strategies, "formula") {
		l, style := plot.NewLegend(), glyph(k)
		if k == len(strategies) {
			style = draw.GlyphStyle{Color: l.TextStyle.Color, Radius: 6, Shape: dash{}}
		}
		l.Top, l.Left, l.XOffs, l.YOffs = true, true, vg.Length(8+110*k), -6
		l.Add(name, &plotter.Scatter{GlyphStyle: style})
		l.Draw(page)
	}
	var b bytes.Buffer
	_, err = canvas.WriteTo(&b)
	return b.Bytes(), err
}

func appendNew[T comparable](list []T, item T) []T {
	if slices.Contains(list, item) {
		return list
	}
	return append(list, item)
}

type tasksPanel struct {
	title       string
	scale       float64
	withFormula bool
	value       func(TasksRow) Proportion
}

// plot draws rows that have the same cheating rate.
func (panel tasksPanel) plot(rows []TasksRow, strategies []string) (*plot.Plot, error) {
	var shares []string
	label := func(r TasksRow) string { return fmt.Sprintf("%.4g %%", 100*r.Byzantine) }
	for _, r := range rows {
		shares = appendNew(shares, label(r))
	}
	p := plot.New()
	p.Title.Text, p.X.Label.Text = panel.title, fmt.Sprintf("Byzantine workers, cheating on %.4g %% of jobs", 100*rows[0].Cheat)
	p.NominalX(shares...)
	for _, r := range rows {
		k, v := slices.Index(strategies, r.Strategy), panel.value(r)
		x := float64(slices.Index(shares, label(r))) + 0.8*((float64(k)+0.5)/float64(len(strategies))-0.5)
		point := struct {
			plotter.XYs
			plotter.YErrors
		}{plotter.XYs{{X: x, Y: panel.scale * v.Value}}, plotter.YErrors{{Low: panel.scale * (v.Value - v.Low), High: panel.scale * (v.High - v.Value)}}}
		bars, err := plotter.NewYErrorBars(point)
		if err != nil {
			return nil, err
		}
		bars.Color = glyph(k).Color
		p.Add(bars, &plotter.Scatter{XYs: point.XYs, GlyphStyle: glyph(k)})
		if panel.withFormula && r.Formula != nil {
			style := draw.GlyphStyle{Color: p.Title.TextStyle.Color, Radius: 6, Shape: dash{}}
			p.Add(&plotter.Scatter{XYs: plotter.XYs{{X: x, Y: panel.scale * *r.Formula}}, GlyphStyle: style})
		}
	}
	p.X.Min, p.X.Max, p.Y.Min, p.Y.Max = -0.5, float64(len(shares))-0.5, 0, max(1.05*p.Y.Max, 0.01)
	return p, nil
}

// dash is a glyph: a short horizontal line.
type dash struct{}

func (dash) DrawGlyph(c *draw.Canvas, style draw.GlyphStyle, at vg.Point) {
	c.StrokeLine2(draw.LineStyle{Color: style.Color, Width: 1.2}, at.X-style.Radius, at.Y, at.X+style.Radius, at.Y)
}
