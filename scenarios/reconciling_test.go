package scenarios

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
)

func onKernel3(t *testing.T, s Scenario, nodes int) *Outcome {
	t.Helper()
	s.Node.Kernel = 3
	o, err := Run(s, Settings{Seed: 1, Nodes: nodes})
	if err != nil {
		t.Fatal(err)
	}
	return o
}

// TestHealing holds reconciliation to its figures: three periods from when the cut ends, and 40 B for a missing operation.
func TestHealing(t *testing.T) {
	s := longPartition()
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
	o := onKernel3(t, lateJoiner(), 30)
	for _, tier := range []string{"heads", "a sketch", "ranges"} {
		if metric(o, "exact pulls by "+tier) == 0 {
			t.Errorf("no pull by %s", tier)
		}
	}
}

// TestLiesReachKernel3: liars wait for frames that set them off, and kernel 3 has other frames.
func TestLiesReachKernel3(t *testing.T) {
	for name, liar := range map[string]byzantine.Spec{
		"boasters": &byzantine.Boaster{}, "withholders": &byzantine.Withholder{}, "hoarders": &byzantine.Hoarder{},
		"forgers": &byzantine.Forger{}, "equivocators": &byzantine.Equivocator{},
	} {
		s, _ := Find(name)
		o := onKernel3(t, s, 16)
		for _, kind := range liar.Lies() {
			if l := o.Result.Ledger.Lie(kind); l.Told == 0 || (l.Delivered == 0) != (kind == "withheld") {
				t.Errorf("%s: %q was told %d times, and delivered %d", name, kind, l.Told, l.Delivered)
			}
		}
	}
}
