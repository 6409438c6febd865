package tests

import (
	"fmt"
	"runtime"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
)

// allocations returns how many objects a run allocates, with its checkers. The test must not be parallel.
func allocations(t *testing.T, s Scenario, nodes int) float64 {
	t.Helper()
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	o, err := Run(s, Settings{Seed: 1, Nodes: nodes, NoHashes: true})
	if err != nil {
		t.Fatal(err)
	}
	runtime.ReadMemStats(&after)
	ok, why := Expected(o)
	if !ok {
		t.Fatal(why)
	}
	n := float64(after.Mallocs - before.Mallocs)
	t.Logf("%s allocates %.2f million objects", s.Name, n/1e6)
	return n
}

// usingApps returns a scenario in which 12 users take some actions in all applications.
func usingApps(t *testing.T, actions int) Scenario {
	t.Helper()
	s, err := Parse("apps.yaml", fmt.Appendf(nil, `
name: apps
duration: %ds
groups:
  - {name: owners, count: 2, role: owner}
  - {name: people, count: 10, role: member}
work:
  - {kind: apps, groups: [owners, people], operations: %d}
`, actions/10, actions))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// TestAllocations keeps runs from getting slower unnoticed. Each bound is about a quarter above the count.
func TestAllocations(t *testing.T) {
	for _, c := range []struct {
		scenario Scenario
		nodes    int
		bound    float64
	}{
		{usingApps(t, 300), 0, 6.2e6},
		{builtin("partition-heal"), 60, 1.15e6},
	} {
		got := allocations(t, c.scenario, c.nodes)
		if got > c.bound {
			t.Errorf("%s allocates %.0f objects, want at most %.0f: profile it with run --profile", c.scenario.Name, got, c.bound)
		}
	}
}

// TestActionsCostNoMoreInALargeSpace looks for views and checks whose cost grows with the history.
func TestActionsCostNoMoreInALargeSpace(t *testing.T) {
	slow.Skip(t)
	few, many := allocations(t, usingApps(t, 300), 0), allocations(t, usingApps(t, 3000), 0)
	if many > 11*few {
		t.Errorf("ten times the actions allocate %.1f times the objects, want at most 11 times", many/few)
	}
}
