package spec

import (
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestCheckersKnowTheDeclaredLimits checks that the node and the checkers name the same limits. A limit that only one side
// renamed would be checked by the value of v0.2.
func TestCheckersKnowTheDeclaredLimits(t *testing.T) {
	truth := &checkers.Truth{Hosts: []checkers.Host{{Honest: true, Protocol: 3}}}
	checkers.SetLimits(truth, checkers.DeclareLimits(DeclaredLimits()))
	all := checkers.All(truth)
	bounds := all[slices.IndexFunc(all, func(c sim.Checker) bool { return c.Name() == "bounds" })]
	results := bounds.Verdict(sim.End{}).Properties
	p := results[slices.IndexFunc(results, func(p sim.PropertyResult) bool { return p.ID == "bounds/declared-limits" })]
	if p.Checked != len(DeclaredLimits()) || len(p.Skipped) > 0 || p.Violated > 0 {
		t.Errorf("the node declares %d limits; the checkers know %d, skip %v and find %d out of range",
			len(DeclaredLimits()), p.Checked, p.Skipped, p.Violated)
	}
}
