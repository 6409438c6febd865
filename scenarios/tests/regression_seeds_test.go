package tests

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
)

// TestRegressionPlansAtOtherSeeds checks that no regression plan passes only by its stored network seed, which TestKeptPlans and
// TestSlowPlans run. At another seed, a fault or a workload of the plan may have no effect.
func TestRegressionPlansAtOtherSeeds(t *testing.T) {
	slow.Skip(t)
	for _, file := range slices.Concat(plansIn(t, plansDir), plansIn(t, "testdata/slow-plans")) {
		t.Run(filepath.Base(file), func(t *testing.T) {
			stored := readStoredPlan(t, file)
			stored.plan.Scenario.WarnByDefault()
			for p := range stored.atNetworkSeeds(seedsToPass) {
				if p.networkSeed == 0 {
					continue
				}
				r := &p.run(t).Record
				if results.Decide(r.VariedResult()) == results.Pass {
					continue
				}
				g := r.Grade()
				t.Fatalf("%s at network seed %d: %s\nFix the node. Otherwise this is an open fault: save the run with\n\t%s --out FOLDER\n"+
					"and put it into scenarios/%s in place of this plan, with a comment that names the violated property. "+
					"Never move a plan to a seed at which it passes", g.Outcome, p.networkSeed, results.Attribute(g.Name, g.Why), p.command(), failingPlansDir)
			}
		})
	}
}
