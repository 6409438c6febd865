package bench

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
	"github.com/lifegraph-os/lgos-sim/internal/output/charts/sheet"
)

// limitSections returns the result of each search, and what it measured on its way.
func (p *gossipPage) limitSections() []sheet.Section {
	limits := sheet.Section{Title: "Highest sustained rate", Note: fmt.Sprintf("For %s, without a growing backlog.", p.Objective)}
	rates := sheet.Rows{X: sheet.Axis{Label: curveAxis(LoadCurve)}}
	caption := "Longer runs at other seeds have confirmed each rate."
	for style, l := range p.Limits {
		name := p.label(l.words())
		rate := sheet.Estimate{Value: l.Sustained, Low: l.Sustained, High: l.Sustained, AtLeast: l.Missed == 0}
		text := l.rateText()
		if l.Busiest.ranOut() {
			text += ", " + l.Busiest.Resource
		}
		rates.Rows = append(rates.Rows, sheet.Row{Name: name, Text: text, Marks: []sheet.Mark{{Estimate: rate, Style: style}}})
		if l.Sustained > 0 {
			caption += fmt.Sprintf(" %s holds %g a second %s.", capitalize(name), l.Sustained, l.confirmationText(p.Objective))
		}
		if l.Missed > 0 {
			caption += fmt.Sprintf(" %s misses %g a second: %s. Ran out: %s.", capitalize(name), l.Missed, l.Why, l.causeText())
		}
	}
	metric := tailMetric
	if p.Objective.Delay != 0 {
		metric = p.Objective.metric()
	}
	limits.Figures = []sheet.Figure{
		{Title: "Rate, and what ran out", Chart: rates, Caption: caption},
		p.objectiveFigure(metric),
	}
	others := sheet.Section{Title: "Other metrics against load", Note: p.intervalsNote()}
	for _, other := range without([]string{"delivery p50", tailMetric, deliveredMetric, "copies per node and operation", "bytes per delivery"}, []string{metric}) {
		others.Figures = append(others.Figures, p.curveFigure(other))
	}
	return []sheet.Section{limits, others}
}

// objectiveFigure draws a percentile of the delay against load, with a line at its bound.
func (p *gossipPage) objectiveFigure(metric string) sheet.Figure {
	f := p.curveFigure(metric)
	f.Title += " against load"
	if p.Objective.Delay == 0 || len(p.Cases) == 0 {
		return f
	}
	byRate := func(a, b GossipSummary) int { return cmp.Compare(a.position(LoadCurve), b.position(LoadCurve)) }
	chart := f.Chart.(sheet.XY)
	bound := sheet.Series{Name: "bound of " + charts.Amount(p.Objective.seconds(), "s"), Style: len(chart.Series), Form: sheet.LineOnly}
	for _, c := range []GossipSummary{slices.MinFunc(p.Cases, byRate), slices.MaxFunc(p.Cases, byRate)} {
		bound.Points = append(bound.Points, sheet.Point{X: sheet.Exactly(c.position(LoadCurve)), Y: sheet.Exactly(p.Objective.seconds())})
	}
	chart.Series = append(chart.Series, bound)
	f.Chart = chart
	return f
}
