package tests

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestEachCapIsJudged checks that nodes report every queue that has a limit. The bounds checker would silently pass any
// other (I16).
func TestEachCapIsJudged(t *testing.T) {
	told := map[string]bool{}
	for _, s := range []Scenario{builtin("bad-relays"), builtin("priority-beacons"), builtin("spot-checks")} {
		o, err := Run(s, Settings{Seed: 1, Nodes: 20})
		if err != nil {
			t.Fatal(err)
		}
		for _, v := range o.Result.Verdicts {
			for _, m := range v.Metrics {
				told[m.Name] = true
			}
		}
	}
	var truth checkers.Truth
	checkers.SetLimits(&truth, nil)
	for name := range truth.Node.Queues {
		if !told["most in "+name] {
			t.Errorf("no node told of %s", name)
		}
	}
}
