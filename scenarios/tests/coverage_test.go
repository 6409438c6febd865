package tests

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// TestUnmetClaims checks that a run is invalid if no client attempted what its workload claims.
func TestUnmetClaims(t *testing.T) {
	s := builtin("calm-day")
	s.Duration = 8 * time.Second
	s.Groups[1].Device = "laptop"
	work := workload.Compute{Lenders: []string{"people"}, Givers: []string{"people"}, Tasks: 4}
	s.Work, s.Waive = append(s.Work, Work{Spec: &work}), nil
	for _, c := range []struct {
		withdraw float64
		want     results.Outcome
	}{{0, results.Pass}, {0.5, results.Pass}, {1e-12, results.Invalid}} {
		work.Withdraw = c.withdraw
		o, err := Run(s, Settings{Seed: 1, Nodes: 16})
		if err != nil {
			t.Fatal(err)
		}
		if o.Record.Outcome != c.want {
			t.Errorf("withdraw %v: %s: %s", c.withdraw, o.Record.Outcome, o.Record.Why)
		}
	}
}
