package explain

import (
	"bytes"
	_ "embed"
	"html/template"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/plotter"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
)

//go:embed page.html
var page string

// Page formats the report as one self-contained HTML file.
func (r *Report) Page(run string) ([]byte, error) {
	t, err := template.New("page").Funcs(template.FuncMap{"clock": clock}).Parse(page)
	if err != nil {
		return nil, err
	}
	var onset template.HTML
	if r.Luck != nil {
		onset = r.Luck.chart()
	}
	var waits, conclusions []string
	for _, c := range r.conclusions {
		if c.topic == "wait" || c.topic == "link" {
			waits = append(waits, c.text)
		} else {
			conclusions = append(conclusions, c.text)
		}
	}
	headline, rest := r.describeViolation()
	var b bytes.Buffer
	err = t.Execute(&b, struct {
		*Report
		CSS                     template.CSS
		Run, Failure, Byzantine string
		Headline, Defect, Hosts string
		Lanes, Onset            template.HTML
		Waits, Conclusions      []string
	}{r, template.CSS(charts.CSS), run, rest, r.byzantineHosts(), headline, r.describeDefect(), plural.Count(r.stage.Present(), "host"),
		template.HTML(r.Lanes()), onset, waits, conclusions})
	return b.Bytes(), err
}

// chart draws the share of failing reruns over time, and shades the steepest rise.
func (l *Likelihood) chart() template.HTML {
	p := charts.NewPlot("virtual time at which the network seed is changed, s")
	p.X.Min, p.X.Max, p.Y.Min, p.Y.Max = 0, max(l.Violated.Seconds(), 1e-3), 0, 100
	if l.Rise > 0 {
		charts.AddBox(p, charts.Shade, l.At[l.Rise-1].Seconds(), l.At[l.Rise].Seconds(), 0, 100)
	}
	shares := charts.LinearTicks{Steps: 5, Unit: "%"}.Ticks(0, 100)
	for _, tick := range shares {
		charts.AddGridLine(p, tick.Value)
	}
	var points plotter.XYs
	for i, at := range l.At {
		points = append(points, plotter.XY{X: at.Seconds(), Y: 100 * l.Share(i)})
	}
	charts.AddLine(p, 0, points)
	charts.AddDots(p, charts.Hue(0), 3, points)
	p.X.Tick.Marker, p.Y.Tick.Marker = charts.LinearTicks{Steps: 10}, plot.ConstantTicks(shares)
	return charts.SVG(p, charts.Frame{
		ID: "onset", Title: "Failing reruns by the time at which the network seed is changed", Description: l.String(),
		Width: charts.WideWidth, Height: charts.Height,
	})
}
