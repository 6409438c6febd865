package bench

import (
	"fmt"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
	"github.com/lifegraph-os/lgos-sim/internal/output/charts/sheet"
)

// The pages of the benchmarks engine, crdt and scale.

// exactRow returns a row with one measurement.
func exactRow(name string, value float64, unit string, style int) sheet.Row {
	return sheet.Row{Name: name, Text: charts.Amount(value, unit), Marks: []sheet.Mark{{Estimate: sheet.Exactly(value), Style: style}}}
}

const measuredOnce = "Each value was measured once; --compare repeats the benchmark and gives intervals."

func (t Table) sheet() sheet.Sheet {
	section := sheet.Section{Title: "Million deliveries per CPU-second", Note: measuredOnce}
	var tools styles
	for _, rows := range groupBy(t.Rows, func(r Row) string { return r.Workload }) {
		chart := sheet.Rows{RuleName: "goal"}
		for _, r := range rows {
			row := exactRow(fmt.Sprintf("%s, %s hosts", r.Tool, charts.Integer(r.Hosts)), r.Rate()/1e6, "", tools.of(r.Tool))
			if r.Target > 0 {
				row.Rule = new(r.Target / 1e6)
			}
			chart.Rows = append(chart.Rows, row)
		}
		section.Figures = append(section.Figures, sheet.Figure{Title: "Load " + rows[0].Workload, Chart: chart})
	}
	return sheet.Sheet{Title: "The engine", Lead: "How fast the simulator delivers messages.", Sections: []sheet.Section{section}}
}

func (t CRDTTable) sheet() sheet.Sheet {
	section := sheet.Section{Title: "Time and size per item", Note: "Lower is better. " + measuredOnce}
	libraries := styles{ours}
	for _, rows := range groupBy(t.Rows, func(r CRDTRow) [2]string { return [2]string{r.What, r.Unit} }) {
		chart := sheet.Rows{X: sheet.Axis{Unit: rows[0].Unit}}
		for _, r := range rows {
			name := fmt.Sprintf("%s, %s", r.Of, charts.Integer(r.Count))
			chart.Rows = append(chart.Rows, exactRow(name, r.Ours, r.Unit, 0))
			for _, library := range slices.Sorted(maps.Keys(r.Peers)) {
				chart.Rows = append(chart.Rows, exactRow(name+", "+library, r.Peers[library], r.Unit, libraries.of(library)))
				chart.X.Log = true
			}
		}
		section.Figures = append(section.Figures, sheet.Figure{Title: capitalize(rows[0].What), Chart: chart})
	}
	return sheet.Sheet{Title: "CRDTs", Lead: "The cost of the text, tree and map types.", Warnings: t.Mismatches, Sections: []sheet.Section{section}}
}

func (t ScaleTable) sheet() sheet.Sheet {
	s := sheet.Sheet{Title: "Scaling", Lead: "How delay and load grow with the hosts of one space.", Facts: []sheet.Fact{seedsFact(t.Seed, 1)}}
	s.Warnings = t.warnings()
	if len(t.Fits) == 0 {
		return s
	}
	section := sheet.Section{Title: "Measurements and fits", Note: "The table below extrapolates the fits to " + charts.Integer(t.Target) + " hosts."}
	for i, m := range scaleMetrics(t.Runs[len(t.Runs)-1]) {
		f := &t.Fits[i]
		fitted := sheet.Series{Name: f.formula(), Style: 4, Form: sheet.LineOnly}
		measured := sheet.Series{Name: "measured", Style: 0, Form: sheet.MarksOnly}
		check := sheet.Series{Name: "left out of the fit", Style: 1, Form: sheet.MarksOnly}
		for _, r := range t.Runs {
			hosts := sheet.Exactly(float64(r.Nodes))
			fitted.Points = append(fitted.Points, sheet.Point{X: hosts, Y: sheet.Exactly(f.A + f.B*f.x(r.Nodes))})
			series := &measured
			if r.Nodes == t.Check {
				series = &check
			}
			series.Points = append(series.Points, sheet.Point{X: hosts, Y: sheet.Exactly(m.of(r))})
		}
		x := sheet.Axis{Label: "hosts", Log: f.Logarithmic} // on which the fit is straight
		chart := sheet.XY{X: x, Y: sheet.Axis{Unit: f.Unit}, Series: []sheet.Series{fitted, measured, check}}
		section.Figures = append(section.Figures, sheet.Figure{Title: capitalize(f.Metric), Chart: chart})
	}
	s.Sections = []sheet.Section{section}
	return s
}
