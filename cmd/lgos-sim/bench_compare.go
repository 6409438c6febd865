//go:build !lean

package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/measure/gate"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/bench"
)

// benchComparison compares this build with another. Its results.Comparison has the times, the memory and the counts of the
// first round. The gate has the costs of all rounds, and with --fail-slower also the times, if they were interleaved.
type benchComparison struct {
	results.Comparison
	series   *bench.Series
	baseline *bench.SavedRows // nil if the other build is the first of the series
	gate     gate.Gate
	costs    gate.Table
}

// sides returns what the other build and this one have measured, with delays that mean the same.
func (c *benchComparison) sides() (before, after bench.SavedRows) {
	before, after, _ = bench.MatchDelays(c.measured())
	return before, after
}

func (c *benchComparison) measured() (before, after bench.SavedRows) {
	if c.baseline != nil {
		return *c.baseline, c.series.Measured(0)
	}
	return c.series.Measured(0), c.series.Measured(1)
}

func (c *benchComparison) gatesTimes() bool { return c.gate.Limit != nil && c.baseline == nil }

// runGate compares the costs, and adds rounds if the gate asks for them. A baseline has no more than it was saved with.
func (c *benchComparison) runGate(ctx context.Context) (err error) {
	most := results.MaxRounds
	if c.baseline != nil {
		most = 0
		for _, m := range c.baseline.Costs {
			most = max(most, len(m.Values))
		}
	}
	sample := func(n int) (_, _ []results.Measure, _ error) {
		err := c.series.Extend(ctx, n)
		before, after := c.sides()
		if c.gatesTimes() {
			return append(c.series.Times(0), before.Costs...), append(c.series.Times(1), after.Costs...), err
		}
		return before.Costs, after.Costs, err
	}
	c.costs, err = c.gate.Run(c.Benchmark, c.series.Len(), most, sample, c.series.Label)
	return err
}

// compareRows fills in the results.Comparison. It fails if the builds have no row in common.
func (c *benchComparison) compareRows() error {
	before, after, fromSaving := bench.MatchDelays(c.measured())
	if fromSaving {
		remark := c.Before + " counted delays from saving an operation, so those are compared, and not the delays from its request"
		if slices.ContainsFunc(after.Rows, func(m results.Measure) bool { return strings.Contains(m.Name, "/scenario ") }) {
			remark += "; with --scenario it left out no warm-up, so delays and bytes may differ even for equal runs"
		}
		c.Remarks = append(c.Remarks, remark)
	}
	err := c.Compare(before.Rows, after.Rows)
	remark := cmp.Or(degreeRemark(&c.Comparison), modelRemark(&c.Comparison), trafficRemark(&c.Comparison))
	if remark == "" {
		return err
	}
	c.Remarks = append(c.Remarks, remark)
	if err != nil {
		return fmt.Errorf("%w; %s", err, remark)
	}
	return nil
}

// isInGate reports whether the gate's table says more about a row.
func (c *benchComparison) isInGate(row results.Change) bool {
	if row.Kind == results.Timed {
		return c.gatesTimes()
	}
	return row.What == results.OtherCount && bench.IsCost(results.Measure{Name: row.Name, Kind: row.Kind, Unit: row.Unit, Better: row.Better})
}

// result returns what --plot draws.
func (c *benchComparison) result(load float64) bench.Comparison {
	var text strings.Builder
	c.print(newPrinter(&text), load)
	r := bench.Comparison{Comparison: c.Comparison, Costs: c.costs, Limit: c.gate.Limit, Series: c.series, Text: text.String()}
	r.Earlier, r.Later = c.sides()
	return r
}

// print prints both tables. Without a limit, it leaves out the gate's if no cost has changed. It edits a copy of the rows.
func (c benchComparison) print(p *printer, load float64) {
	c.Changes, c.costs.Rows, c.Remarks = slices.Clone(c.Changes), slices.Clone(c.costs.Rows), slices.Clone(c.Remarks)
	c.OnlyBefore, c.OnlyAfter = slices.Clone(c.OnlyBefore), slices.Clone(c.OnlyAfter)
	how := plural(c.series.Len(), "round")
	if c.Paired {
		how += " each, interleaved"
	}
	p.row(fmt.Sprintf("%-7s ", c.Benchmark), fmt.Sprintf("%s, against %s: %s, load %.1f", c.After, c.Before, how, load))
	differs := slices.ContainsFunc(c.costs.Rows, func(r gate.Row) bool { return r.Ratio != 1 || r.Before != r.After || r.SumRatio != 1 })
	showsGate := len(c.costs.Rows) > 0 && (differs || c.gate.Limit != nil)
	if rest := slices.DeleteFunc(slices.Clone(c.Changes), c.isInGate); showsGate && len(rest) > 0 {
		c.Changes = rest
	}
	if c.series.Stride > 0 && c.series.Len() > 1 && c.Count(results.OtherCount) > 0 {
		c.Remarks = append(c.Remarks, "each round has its own seeds; these counts are those of the first, and may differ by chance")
	}
	if c.series.Stride > 0 {
		c.withholdVerdictsOnCounts()
	}
	if c.Benchmark == "gossip" {
		c.useLabels()
	}
	fmt.Fprint(p, &c.Comparison)
	if showsGate {
		p.row("perf    ", c.gate.Summary([]gate.Table{c.costs}, c.Before, "round"))
		fmt.Fprint(p, c.costs)
	}
}

// withholdVerdictsOnCounts keeps the table from calling a count better or worse. Each is of one seed, so it may differ by chance.
func (c *benchComparison) withholdVerdictsOnCounts() {
	for i := range c.Changes {
		if c.Changes[i].Kind == results.Counted {
			c.Changes[i].Better = ""
		}
	}
}

// useLabels replaces the keys of gossip metrics by the labels that the benchmark's own table has.
func (c *benchComparison) useLabels() {
	for i := range c.Changes {
		c.Changes[i].Name = bench.MetricLabel(c.Changes[i].Name)
	}
	for i := range c.costs.Rows {
		c.costs.Rows[i].Name = bench.MetricLabel(c.costs.Rows[i].Name)
	}
	for _, names := range [][]string{c.OnlyBefore, c.OnlyAfter} {
		for i := range names {
			names[i] = bench.MetricLabel(names[i])
		}
	}
}

// verdict returns the exit of --fail-slower, whose value is limit.
func (c *benchComparison) verdict(limit string) error {
	before, after := c.sides()
	lost := bench.LostCosts(before.Costs, after.Costs, after.Rows)
	switch outcome := c.costs.Outcome(); {
	case outcome == results.Fail:
		return exit{exitFail, fmt.Sprintf("worse by more than %s: %s", limit, c.costs.Names(gate.Fail))}
	case outcome == results.Unknown:
		advice := "give more --rounds"
		if c.baseline != nil {
			advice = "save the baseline with more --rounds, or compare with a revision"
		}
		return exit{exitNotGreen, fmt.Sprintf("undecided at a limit of %s, after %s: %s; %s",
			limit, plural(c.costs.Samples, "round"), c.gate.Doubts(c.costs), advice)}
	case len(lost) > 0:
		return exit{exitNotGreen, fmt.Sprintf("undecided: only %s has a value of %s", c.Before, strings.Join(lost, ", "))}
	case len(c.costs.Rows) == 0:
		return exit{exitNotGreen, "undecided: the builds have no time, delay or count of bytes in common"}
	}
	return nil
}
