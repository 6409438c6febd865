// Package report collects a checker's violations and metrics and builds its verdict.
package report

import (
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Builder collects one checker's counts, violations and metrics.
type Builder struct {
	CheckerName    string
	Checked        int
	Violations     int
	FirstViolation string
	at             time.Duration
	event          string
	Inconclusive   string // why the checker could not decide; empty if it could
	Metrics        []sim.Metric
	Series         []sim.Series
	distributions  []Measured
	table          *Table // set by Declare, which every checker calls when it is made

	delays    []delays.Measure
	misses    map[string][]delays.Miss // by distribution
	missIndex map[missKey]int
}

// Measured is a full distribution: the observed values, and how many were expected.
type Measured = struct {
	Name, Unit string
	Values     []float64
	Total      int
}

// Name implements sim.Checker for the checker that embeds the builder.
func (t *Builder) Name() string { return t.CheckerName }

// Distributions returns the values behind the verdict's percentile metrics.
func (t *Builder) Distributions() []Measured { return t.distributions }

// Failed reports whether a violation has been found so far, so that a run that looks for one can stop early.
func (t *Builder) Failed() bool { return t.Violations > 0 }

// Metric adds a metric to the verdict.
func (t *Builder) Metric(name string, value float64, unit string) {
	t.Metrics = append(t.Metrics, sim.Metric{Name: name, Value: value, Unit: unit})
}

// Percentiles adds the 50th, 90th, 99th and 100th percentile of the samples, in seconds. total is how many were
// expected, and Miss says what became of the rest. It sorts the samples.
func (t *Builder) Percentiles(name string, samples []delays.Sample, total int) {
	m := Measured{Name: name, Unit: "s", Total: total}
	for _, s := range samples {
		m.Values = append(m.Values, s.Took.Seconds())
	}
	t.distributions = append(t.distributions, m)
	finished := delays.Of(t.CheckerName, name, samples)
	t.AddDelay(finished, total)
	if len(samples) == 0 {
		return
	}
	for _, p := range [...]float64{50, 90, 99, 100} {
		took, _ := finished.Percentile(p)
		t.Metric(fmt.Sprintf("%s p%g", name, p), took.Seconds(), "s")
	}
	t.Metric(name+" count", float64(len(samples)), "")
}

// Build returns the verdict: fail if there was a violation, else unknown if the run was cut short, else vacuous if nothing
// was checked, else pass. summary says what was checked.
func (t *Builder) Build(end sim.End, summary string) sim.Verdict {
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
		v.Outcome, v.Why = sim.Vacuous, "nothing to check: "+summary
	default:
		v.Outcome, v.Why = sim.Pass, summary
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

// Percent returns part as a percentage of whole, or 100 if whole is 0.
func Percent(part, whole int) float64 {
	if whole == 0 {
		return 100
	}
	return math.Round(1e4*float64(part)/float64(whole)) / 100
}
