package triage

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/measure/gate"
)

// Costs is the comparison of delays and bytes with an earlier build.
type Costs struct {
	Summaries []string // a sentence from each shard; none if nothing was compared
	Tables    []CostTable
	Skipped   []string // what was not compared, and why
}

// CostTable compares the costs of one scenario.
type CostTable struct {
	Scenario string
	Seeds    int
	Rows     []CostRow
}

// CostRow compares one metric. Its texts are those that the terminal shows.
type CostRow struct {
	Metric, Before, After, Ratio, Interval string
	Worst, Detail                          string // the worst seed's ratio, and a remark on that seed; either may be empty
	Verdict                                gate.Verdict

	// Ratios for the plot. Each is 0 if there is none.
	Estimate, Low, High, Limit float64
}

// AddTable adds a table of a gate.
func (c *Costs) AddTable(g gate.Gate, t gate.Table) {
	table := CostTable{Scenario: t.Name, Seeds: t.Samples}
	for _, r := range t.Rows {
		column := func(n int) string { return strings.TrimSpace(r.Line(fmt.Sprintf("%%[%d]s", n))) }
		row := CostRow{
			Metric: r.Name, Before: column(2), After: column(3), Ratio: column(4), Interval: r.Interval(), Verdict: r.Verdict,
			Worst: r.WorstRatio(), Detail: r.Detail(),
			Estimate: zeroIfNaN(r.Ratio), Low: zeroIfNaN(r.Low), High: zeroIfNaN(r.High),
		}
		switch {
		case g.Limit != nil && r.Better == "higher":
			row.Limit = 1 / (1 + *g.Limit)
		case g.Limit != nil:
			row.Limit = 1 + *g.Limit
		}
		table.Rows = append(table.Rows, row)
	}
	c.Tables = append(c.Tables, table)
}

func zeroIfNaN(x float64) float64 {
	if math.IsNaN(x) {
		return 0
	}
	return x
}

// regressions returns how many metrics fail the gate.
func (c *Costs) regressions() (n int) {
	for _, t := range c.Tables {
		n += t.count(gate.Fail)
	}
	return n
}

func (t CostTable) count(v gate.Verdict) (n int) {
	for _, row := range t.Rows {
		if row.Verdict == v {
			n++
		}
	}
	return n
}

// Tally counts the table's verdicts, as in "1 fail, 2 better".
func (t CostTable) Tally() string {
	var parts []string
	for _, v := range []gate.Verdict{gate.Fail, gate.Undecided, gate.Worse, gate.Better} {
		if n := t.count(v); n > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", n, v))
		}
	}
	switch {
	case len(parts) > 0:
		return strings.Join(parts, ", ")
	case t.count(gate.TooFew) == len(t.Rows):
		return string(gate.TooFew)
	}
	return "no difference seen"
}

// HasWorse reports whether a metric is worse, or may be.
func (t CostTable) HasWorse() bool {
	return slices.ContainsFunc(t.Rows, func(r CostRow) bool { return r.Class() == "fail" || r.Class() == "unknown" })
}

// Class returns the style of the row's verdict.
func (r CostRow) Class() string {
	switch r.Verdict {
	case gate.Fail:
		return "fail"
	case gate.Undecided, gate.Worse:
		return "unknown"
	case gate.Better:
		return "pass"
	}
	return "waived"
}

// The plot of a row is plotWidth wide, with the ratio 1 in the middle and a margin for the axis's labels.
const (
	plotWidth  = 260
	plotMargin = 20
	maxRatio   = 16 // a ratio beyond it is drawn at the end of the axis
)

// ratioAxis is a logarithmic axis from 1/Most to Most.
type ratioAxis struct{ Most float64 }

// axis returns the shortest axis that ends at a power of two and has room for all rows.
func (c *Costs) axis() ratioAxis {
	most := 2.0
	for _, t := range c.Tables {
		for _, r := range t.Rows {
			for _, ratio := range []float64{r.Estimate, r.Low, r.High, r.Limit} {
				for ratio > 0 && max(ratio, 1/ratio) > most && most < maxRatio {
					most *= 2
				}
			}
		}
	}
	return ratioAxis{most}
}

// X returns the position of a ratio.
func (a ratioAxis) X(ratio float64) string {
	offset := max(-1, min(math.Log(ratio)/math.Log(a.Most), 1))
	return fmt.Sprintf("%.1f", plotWidth/2+offset*(plotWidth/2-plotMargin))
}

// Least returns the ratio at the left end.
func (a ratioAxis) Least() float64 { return 1 / a.Most }
