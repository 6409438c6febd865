package search

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
)

// Warning counts the violations of a conformance rule in the runs that do not enforce it.
type Warning struct {
	Rule        string
	Runs, Cases int
}

func (w Warning) String() string {
	return fmt.Sprintf("%s: %s in %s", w.Rule, plural.Count(w.Cases, "violation"), plural.Count(w.Runs, "run"))
}

// Compare orders warnings by their runs and then their cases, the most first.
func (w Warning) Compare(other Warning) int {
	return cmp.Or(cmp.Compare(other.Runs, w.Runs), cmp.Compare(other.Cases, w.Cases), cmp.Compare(w.Rule, other.Rule))
}

// Warnings returns the warnings of one run.
func (t CaseTally) Warnings() (list []Warning) {
	for _, id := range slices.Sorted(maps.Keys(t)) {
		if n := t[id].Warnings; n > 0 {
			list = append(list, Warning{Rule: id, Runs: 1, Cases: n})
		}
	}
	return list
}

// SweepWarning is a warning of a sweep.
type SweepWarning struct {
	Warning
	Example Recipe // of the run with the fewest events, among those that passed if any did

	example exampleRank
}

// exampleRank says how well a run shows a warning. One that fails anyway shows it badly.
type exampleRank struct {
	passed bool
	events uint64
}

func (r exampleRank) isBetter(other exampleRank) bool {
	if r.passed != other.passed {
		return r.passed
	}
	return r.events < other.events
}

// countWarnings adds the warnings of a run to the summary.
func (s *SweepSummary) countWarnings(r *SweepRun) {
	rank := exampleRank{r.Outcome == results.Pass, r.Events}
	for _, w := range r.Cases.Warnings() {
		s.Warnings = slices.Clone(s.Warnings) // an earlier copy of the summary keeps its counts
		i := slices.IndexFunc(s.Warnings, func(x SweepWarning) bool { return x.Rule == w.Rule })
		if i < 0 {
			s.Warnings = append(s.Warnings, SweepWarning{w, r.Recipe, rank})
			continue
		}
		sum := &s.Warnings[i]
		sum.Runs++
		sum.Cases += w.Cases
		if rank.isBetter(sum.example) {
			sum.Example, sum.example = r.Recipe, rank
		}
	}
}

// DirectedWarning is a warning of a directed search.
type DirectedWarning struct {
	Warning
	Example *DirectedRun // the first run that has a recipe, or else the first
}

// countWarnings adds the warnings of a run that has a record to the summary.
func (s *DirectedSummary) countWarnings(t *directedTrial) {
	for _, w := range CasesOf(t.result.Record).Warnings() {
		s.Warnings = slices.Clone(s.Warnings) // an earlier copy of the summary keeps its counts
		i := slices.IndexFunc(s.Warnings, func(x DirectedWarning) bool { return x.Rule == w.Rule })
		if i < 0 {
			s.Warnings = append(s.Warnings, DirectedWarning{w, t.asRun()})
			continue
		}
		sum := &s.Warnings[i]
		sum.Runs++
		sum.Cases += w.Cases
		if sum.Example.Recipe == nil && t.Recipe != nil {
			sum.Example = t.asRun()
		}
	}
}

// enforceAll is the value of Swarm.Set with which every conformance rule fails a generated run.
func enforceAll() map[string]string { return map[string]string{conformance.Key: conformance.All} }
