package user

import (
	"strings"
	"sync/atomic"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/gossip"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
	"github.com/lifegraph-os/lgos-sim/scenarios/simtest"
)

func TestGeneratedRunsUseTheStrategy(t *testing.T) {
	var used atomic.Bool
	x := scenarios.Extensions{Strategies: scenarios.Strategies{"pull": func() gossip.Strategy {
		used.Store(true)
		return pull{}
	}}}
	simtest.Sweep(t, simtest.Generated, simtest.SweepOptions{Runs: 1, Extensions: x})
	if !used.Load() {
		t.Error("no node ran the strategy")
	}
}

// TestStricterCheckerIsNotResumed sweeps twice into one folder, with a checker of the same name.
func TestStricterCheckerIsNotResumed(t *testing.T) {
	out := t.TempDir()
	for i, want := range []results.Outcome{results.Pass, results.Fail} {
		o := search.SweepOptions{Swarm: search.Swarm{Extensions: Extensions(uint32(1 - i))}, Runs: 1, Out: out}
		must(t, o.AddBase(trial{yaml: chat}.scenario(t)))
		sum, err := search.Sweep(t.Context(), o)
		must(t, err)
		if sum.Outcome() != want {
			t.Errorf("sweep %d: want %s, got %s", i, want, sum.TallyText())
		}
	}
}

func TestCheckSuggestsNoCommandThatLacksTheChecker(t *testing.T) {
	err := scenarios.Check(trials()[0].scenario(t), scenarios.Settings{Seed: 1})
	if err == nil || strings.Contains(err.Error(), "lgos-sim run") {
		t.Errorf("got %v", err)
	}
}
