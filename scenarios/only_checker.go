package scenarios

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// dependentChecker is a checker that reads what others have observed.
type dependentChecker interface{ Needs() []string }

// dropUnneededCheckers applies Settings.OnlyChecker.
func (b *builder) dropUnneededCheckers() {
	only := b.settings.OnlyChecker
	readsMetrics := slices.ContainsFunc(b.scenario.Assert, func(a Assertion) bool { return a.Metric != "" })
	if only == "" || only == results.AssertionsChecker && readsMetrics {
		return
	}
	needed := []string{only}
	for _, c := range b.config.Checkers {
		dependent, hasNeeds := c.(dependentChecker)
		if hasNeeds && c.Name() == only {
			needed = append(needed, dependent.Needs()...)
		}
	}
	b.config.Checkers = slices.DeleteFunc(b.config.Checkers, func(c sim.Checker) bool { return !slices.Contains(needed, c.Name()) })
}
