package scenarios

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestHealing checks the cost of reconciliation: at most three periods after the partition ends, and 40 B per missing
// operation.
func TestHealing(t *testing.T) {
	s := builtin("long-partition")
	for seed := uint64(1); seed <= 3; seed++ {
		o, err := Run(s, Settings{Seed: seed, Nodes: 30, Until: &sim.Key{At: s.Duration}})
		if err != nil {
			t.Fatal(err)
		}
		took := metric(o, "heal to first crossing") + metric(o, "first crossing to convergence")
		if came, bytes := metric(o, "missing operations that came"), metric(o, "reconciliation per missing operation"); came < 30*1000 || took > 3 || bytes > 40 {
			t.Errorf("seed %d: %v operations took %v s, and %v B each", seed, came, took, bytes)
		}
	}
}

func TestEachTierIsMet(t *testing.T) {
	o, err := Run(builtin("late-joiner"), Settings{Seed: 1, Nodes: 30})
	if err != nil {
		t.Fatal(err)
	}
	for _, tier := range []string{"heads", "a sketch", "ranges"} {
		if metric(o, "exact pulls by "+tier) == 0 {
			t.Errorf("no pull by %s", tier)
		}
	}
}
