package convergence

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/all"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func convergenceOf(s *checktest.Fixture) *Checker { return s.Checkers[0].(*Checker) }

// alone builds only the convergence checker, for tests that inspect its state.
func alone(t *truth.Truth) []sim.Checker { return []sim.Checker{New(all.NewHistory(t), all.Catalog())} }

// firstViolation returns the checker's first violation so far, or the zero value.
func firstViolation(c *Checker) sim.Violation {
	if all := c.Build(sim.End{}, "").Violations; len(all) > 0 {
		return all[0]
	}
	return sim.Violation{}
}
