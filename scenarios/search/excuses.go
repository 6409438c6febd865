package search

import (
	"cmp"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/results"
)

// ExcuseUse counts the violations that one excuse hid in a sweep.
type ExcuseUse struct {
	ID          string
	Runs, Cases int
	Example     Recipe // of the run with the fewest events, among those that passed if any did

	events uint64 // of the example
	passed bool
}

// ExcuseTally holds the excuses that hid violations, by id.
type ExcuseTally map[string]ExcuseUse

func (t *ExcuseTally) add(r *SweepRun) {
	if *t == nil {
		*t = ExcuseTally{}
	}
	inRun := map[string]int{} // several properties may share an excuse
	for _, c := range r.Cases {
		for id, n := range c.Excused {
			inRun[id] += n
		}
	}
	passed := r.Outcome == results.Pass
	for id, n := range inRun {
		use, seen := (*t)[id]
		isBetter := passed && !use.passed || passed == use.passed && r.Events < use.events
		if !seen || isBetter {
			use.ID, use.Example, use.events, use.passed = id, r.Recipe, r.Events, passed
		}
		use.Runs++
		use.Cases += n
		(*t)[id] = use
	}
}

// ByFrequency returns the excuses by their runs and then their cases, the most first.
func (t ExcuseTally) ByFrequency() []ExcuseUse {
	return slices.SortedFunc(maps.Values(t), func(a, b ExcuseUse) int {
		return cmp.Or(cmp.Compare(b.Runs, a.Runs), cmp.Compare(b.Cases, a.Cases), cmp.Compare(a.ID, b.ID))
	})
}
