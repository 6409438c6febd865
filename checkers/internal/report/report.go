// Package report collects a checker's violations and metrics and builds its verdict.
package report

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// Builder gathers what one checker has to say.
type Builder struct {
	CheckerName    string
	Checked        int
	Violations     int
	FirstViolation string
	at             time.Duration
	event          string
	Inconclusive   string // why the run cannot be judged to its end
	Metrics        []sim.Metric
	Series         []sim.Series
	spans          []Measured
	table          *Table // set by Declare
}

// Measured is a whole distribution: the values, and how many there should have been.
type Measured = struct {
	Name, Unit string
	Values     []float64
	Total      int
}

// Distributions gives whole what the metrics of a verdict hold as percentiles.
func (t *Builder) Distributions() []Measured { return t.spans }

// Fail records a violation. The first one is told in full, the others are counted.
func (t *Builder) Fail(at time.Duration, event, format string, args ...any) {
	t.Violations++
	if t.Violations == 1 {
		t.at, t.event, t.FirstViolation = at, event, fmt.Sprintf(format, args...)
	}
}

// Failed tells before the verdict that there is a violation, so that a run that is made to see one need not go on.
func (t *Builder) Failed() bool { return t.Violations > 0 }

func (t *Builder) Metric(name string, value float64, unit string) {
	t.Metrics = append(t.Metrics, sim.Metric{Name: name, Value: value, Unit: unit})
}

// Percentiles adds the 50th, 90th, 99th and 100th percentile of durations as seconds, of so many that there should have
// been. It sorts them.
func (t *Builder) Percentiles(name string, d []time.Duration, total int) {
	m := Measured{Name: name, Unit: "s", Total: total}
	for _, v := range d {
		m.Values = append(m.Values, v.Seconds())
	}
	t.spans = append(t.spans, m)
	if len(d) == 0 {
		return
	}
	slices.Sort(d)
	for _, p := range [...]int{50, 90, 99, 100} {
		t.Metric(fmt.Sprintf("%s p%d", name, p), quantile(d, p).Seconds(), "s")
	}
	t.Metric(name+" count", float64(len(d)), "")
}

// quantile is the p-th percentile of sorted durations by nearest rank: the least that p percent do not exceed.
func quantile(sorted []time.Duration, p int) time.Duration {
	return sorted[max(0, (len(sorted)*p+99)/100-1)]
}

// Build gives the outcome: a violation weighs most, then a run that was cut, then having seen nothing.
func (t *Builder) Build(end sim.End, looked string) sim.Verdict {
	v := sim.Verdict{Checker: t.CheckerName, Checked: t.Checked, Metrics: t.Metrics, Series: t.Series}
	t.table.fill(&v)
	if t.Inconclusive == "" {
		t.Inconclusive = end.Cut
	}
	switch {
	case t.Violations > 0:
		v.Outcome, v.Why, v.At, v.Event = sim.Fail, t.FirstViolation, t.at, t.event
		if t.Violations > 1 {
			v.Why += fmt.Sprintf(" (and %d more%s)", t.Violations-1, t.table.alsoViolated())
		}
	case t.Inconclusive != "":
		v.Outcome, v.Why = sim.Unknown, t.Inconclusive
	case t.Checked == 0:
		v.Outcome, v.Why = sim.Vacuous, "nothing to look at: "+looked
	default:
		v.Outcome, v.Why = sim.Pass, looked
	}
	return v
}

// Counts renders "3 apples, 1 pear" from pairs of a number and a noun in the plural.
func Counts(pairs ...any) string {
	var parts []string
	for i := 0; i+1 < len(pairs); i += 2 {
		parts = append(parts, fmt.Sprintf("%d %s", pairs[i], pairs[i+1]))
	}
	return strings.Join(parts, ", ")
}

// Percent is part of whole in percent; of nothing it is 100.
func Percent(part, whole int) float64 {
	if whole == 0 {
		return 100
	}
	return math.Round(1e4*float64(part)/float64(whole)) / 100
}
