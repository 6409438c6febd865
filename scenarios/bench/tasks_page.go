package bench

import (
	"fmt"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
	"github.com/lifegraph-os/lgos-sim/internal/output/charts/sheet"
)

// Plot draws for each cheating rate the wrong acceptances, the wrong results at the end beside their formulas, and the
// redundancy. The format is html, svg or png.
func (t TasksTable) Plot(format string) ([]byte, error) { return drawHere(t, format) }

func (t TasksTable) sheet() sheet.Sheet {
	s := sheet.Sheet{Title: "Verification of tasks", Lead: "How many wrong results each strategy lets through from a clique of Byzantine workers, and at what cost."}
	if len(t.Overhead) > 0 {
		s.Lead = "What tasks cost the simulation."
		s.Sections = []sheet.Section{t.overheadSection()}
	}
	if len(t.Rows) > 0 {
		runs := t.Rows[0].Runs
		s.Facts = []sheet.Fact{{Name: "Network", Value: "latencies between regions, without faults"}, seedsFact(runs[0].Seed, len(runs))}
		s.Facts = append(s.Facts, sheet.Fact{Name: "Audits", Value: t.auditText()})
	}
	var strategies styles
	for _, rows := range groupBy(t.Rows, func(r TasksRow) float64 { return r.Cheat }) {
		s.Sections = append(s.Sections, cheatingSection(rows, &strategies))
	}
	return s
}

// formulaKind says what a row's Formula claims about its measured share.
type formulaKind int

const (
	prediction formulaKind = iota
	upperBound             // on the expected share
	guide                  // a bound that was derived for another strategy, and does not hold for this one
)

func (r TasksRow) formulaKind() formulaKind {
	switch {
	case strings.HasPrefix(r.Strategy, "quorum"):
		return prediction
	case r.Strategy == "adaptive" || r.Strategy == "validator":
		return guide
	}
	return upperBound
}

// exceedsBound reports whether the whole interval of the measured share lies above an upper bound.
func (r TasksRow) exceedsBound() bool {
	return r.Formula != nil && r.formulaKind() == upperBound && r.Standing.Low > *r.Formula
}

// guideNote explains a formula that is a guide.
const guideNote = "A guide is the bound of spot-check, which another strategy may exceed."

// cheatingSection draws rows that have the same cheating rate.
func cheatingSection(rows []TasksRow, strategies *styles) sheet.Section {
	ofTasks := sheet.Axis{Label: "share of tasks", Unit: "share"}
	accepted := sheet.Rows{X: ofTasks}
	standing := sheet.Rows{X: ofTasks, RuleName: "predicted", BandName: "within the upper bound"}
	redundancy := sheet.Rows{X: sheet.Axis{Label: "executions per task"}}
	hasGuide := false
	for _, r := range rows {
		row := func(e sheet.Estimate, unit string) sheet.Row {
			name := fmt.Sprintf("%s, %.4g %%", r.Strategy, 100*r.Byzantine)
			return sheet.Row{Name: name, Text: e.Text(unit), Marks: []sheet.Mark{{Estimate: e, Style: strategies.of(r.Strategy) % charts.Hues}}}
		}
		atEnd := row(r.Standing.estimate(), "share")
		switch {
		case r.Formula == nil:
		case r.formulaKind() == guide:
			atEnd.Text += ", guide " + percent(*r.Formula) + " %"
			hasGuide = true
		case r.exceedsBound():
			atEnd.Below = r.Formula
			atEnd.Text += ", above its bound of " + percent(*r.Formula) + " %"
		case r.formulaKind() == upperBound:
			atEnd.Below = r.Formula
			atEnd.Text += ", bound < " + percent(*r.Formula) + " %"
		default:
			atEnd.Rule = r.Formula
			atEnd.Text += ", predicted " + percent(*r.Formula) + " %"
		}
		standing.Rows = append(standing.Rows, atEnd)
		accepted.Rows = append(accepted.Rows, row(r.Accepted.estimate(), "share"))
		redundancy.Rows = append(redundancy.Rows, row(sheet.Exactly(r.Redundancy), ""))
	}
	first := rows[0]
	section := sheet.Section{
		Title: fmt.Sprintf("A clique cheats on %.4g %% of its jobs", 100*first.Cheat),
		Note: fmt.Sprintf("%d workers and %s tasks in each run. A row is a strategy and the share of Byzantine workers. "+
			"Bars are 95 %% Clopper-Pearson intervals, which treat results as independent.", first.Workers, charts.Integer(first.Tasks)),
		Figures: []sheet.Figure{
			{Title: "Wrong when accepted", Chart: accepted}, {Title: "Wrong at the end", Chart: standing}, {Title: "Redundancy", Chart: redundancy},
		},
	}
	if hasGuide {
		section.Note += " " + guideNote
	}
	return section
}

func (p Proportion) estimate() sheet.Estimate {
	return sheet.Estimate{Value: p.Value, Low: p.Low, High: p.High}
}

func (t TasksTable) overheadSection() sheet.Section {
	chart := sheet.Rows{X: sheet.Axis{Unit: "s"}}
	for _, r := range t.Overhead {
		chart.Rows = append(chart.Rows, exactRow(r.Load, r.CPU, "s", 0))
	}
	title := fmt.Sprintf("steady-gossip with %d nodes", t.Overhead[0].Nodes)
	return sheet.Section{Title: title, Figures: []sheet.Figure{{Title: "CPU time of a run", Chart: chart}}}
}
