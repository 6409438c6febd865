package search

import (
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/generate"
)

// From generator 3 on, a sweep aims some runs at the coverage goals that it has not reached. It generates several scenarios for
// such a run and takes one that can reach a goal. The recipe names that alternative, so it does not depend on earlier runs.

const (
	alternativeStride = 1_000_000 // alternative k of run n has the recipe n + k × alternativeStride
	alternatives      = 32
)

// turnOf returns the place of a generated scenario in the generator's cycle. The seed decides where the cycle begins, so that
// short sweeps differ.
func (w *Swarm) turnOf(n int) int {
	first := generate.Turns * w.streamFor("turn", 0).IntN(1<<16)
	return first + n + n/alternativeStride
}

// aim returns the recipe of a newly generated run. It never replaces one that has a turn in the cycle of strategies.
func (w *sweep) aim(n int) Recipe {
	if w.version() < 3 || n%generate.Turns != generate.Turns-1 {
		return Recipe{n}
	}
	open := w.openGoals(n)
	for k := 0; k < alternatives && len(open) > 0; k++ {
		r := Recipe{n + k*alternativeStride}
		s, _, _, err := w.make(r)
		if err == nil && w.attempt(open, &s) {
			return r
		}
	}
	return Recipe{n}
}

// openGoals returns the unreached goals at which run n may aim. Attempts are rationed, or a goal that no run can reach would
// take them all.
func (w *sweep) openGoals(n int) (open []moment) {
	const runsPerAttempt = 100
	for _, m := range w.goals() {
		if m.possible != nil && w.corpus.known[sign(momentPrefix+m.name)] == 0 && w.corpus.attempts[m.name] <= n/runsPerAttempt {
			open = append(open, m)
		}
	}
	return open
}

// attempt counts an attempt for each of the goals that a scenario can reach, and reports whether there is one.
func (w *sweep) attempt(goals []moment, s *scenarios.Scenario) (found bool) {
	for _, m := range goals {
		if m.possible(s) {
			w.corpus.attempts[m.name]++
			found = true
		}
	}
	return found
}
