package triage

import (
	"fmt"
	"html/template"
	"math"

	"gonum.org/v1/plot/plotter"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// Progress says when a sweep saw new behaviour. While its curve rises, a longer search would test something new.
type Progress struct {
	Shard       string // empty if the page has one sweep
	Runs        int
	Discoveries []search.Discovery
}

// AddProgress adds a sweep's curve, unless it has seen no behaviour.
func (p *Page) AddProgress(s *search.SweepSummary) {
	if len(s.Discoveries) > 0 {
		p.Progress = append(p.Progress, Progress{Runs: s.Runs, Discoveries: s.Discoveries})
	}
}

// after returns the number of behaviours that the first runs have shown.
func (p Progress) after(runs int) (behaviours int) {
	for _, d := range p.Discoveries {
		if d.Runs <= runs {
			behaviours = d.Behaviours
		}
	}
	return behaviours
}

// String says how much the last half and the last tenth of the runs have added.
func (p Progress) String() string {
	all := p.after(p.Runs)
	text := count(p.Runs, "run") + " showed " + count(all, "behaviour") + "."
	if p.Shard != "" {
		text = p.Shard + ": " + text
	}
	half, tenth := p.Runs/2, p.Runs/10
	if half == 0 {
		return text
	}
	text += fmt.Sprintf(" The last %s added %s", count(half, "run"), results.Integer(all-p.after(p.Runs-half)))
	if tenth > 0 {
		text += fmt.Sprintf(", and the last %s added %s", results.Integer(tenth), results.Integer(all-p.after(p.Runs-tenth)))
	}
	without := p.Runs - p.Discoveries[len(p.Discoveries)-1].Runs
	if without == 0 {
		return text + ". The last run still showed a new one."
	}
	return text + ". The last " + count(without, "run") + " showed no new one."
}

// points returns the curve, which is level between two discoveries.
func (p Progress) points() plotter.XYs {
	xy := plotter.XYs{{}}
	for _, d := range p.Discoveries {
		before := xy[len(xy)-1].Y
		xy = append(xy, plotter.XY{X: float64(d.Runs), Y: before}, plotter.XY{X: float64(d.Runs), Y: float64(d.Behaviours)})
	}
	return append(xy, plotter.XY{X: float64(p.Runs), Y: xy[len(xy)-1].Y})
}

// ProgressChart plots the behaviours against the runs, with a line for each sweep.
func (v *pageView) ProgressChart() template.HTML {
	const steps = 4
	plot := charts.NewPlot("runs")
	plot.X.Min, plot.X.Max, plot.Y.Min, plot.Y.Max = 0, 0, 0, 0
	frame := charts.Frame{ID: "progress-chart", Title: "Behaviours seen, by the number of runs", Width: charts.WideWidth, Height: 190}
	for _, p := range v.Progress {
		plot.X.Max = max(plot.X.Max, float64(p.Runs))
		plot.Y.Max = max(plot.Y.Max, math.Ceil(charts.NiceTop(float64(p.after(p.Runs)))))
		frame.Description += p.String() + " "
	}
	yTicks := charts.LinearTicks{Steps: min(steps, int(plot.Y.Max))} // ticks are whole numbers
	plot.X.Tick.Marker, plot.Y.Tick.Marker = charts.LinearTicks{Steps: min(3*steps, int(plot.X.Max))}, yTicks
	for _, tick := range yTicks.Ticks(0, plot.Y.Max) {
		charts.AddGridLine(plot, tick.Value)
	}
	for i, p := range v.Progress {
		charts.AddLine(plot, i, p.points())
	}
	return charts.SVG(plot, frame)
}

// ProgressLegend names the shards' lines.
func (v *pageView) ProgressLegend() template.HTML {
	var keys []charts.Key
	for i, p := range v.Progress {
		if p.Shard != "" {
			keys = append(keys, charts.LineKey(i, p.Shard))
		}
	}
	return charts.Legend(keys)
}
