package scenarios

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// foundingCharter returns the charter in the genesis of a built-in scenario's first space.
func foundingCharter(t *testing.T, name string) op.Charter {
	t.Helper()
	b, err := prepare(builtin(name), Settings{Seed: 1}, nil, nil)
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	genesis, err := op.NewStore(op.MaxBytes).Open(b.layout.spaces[0].genesis)
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	return genesis.Charter
}

// TestAppDaysHaveNewestCharterOnBeacons guards against an old host in a day, which would silently lower the charter's version.
func TestAppDaysHaveNewestCharterOnBeacons(t *testing.T) {
	newest := kernel.Release(wire.Newest).Charter()
	days := []string{"inbox-day", "hub-day", "editor-day", "messenger-day", "goals-day", "learn-day", "subscription-day", "all-apps-day"}
	for _, name := range days {
		charter := foundingCharter(t, name)
		if charter.Version != newest {
			t.Errorf("%s: want charter version %d, got %d", name, newest.Number(), charter.Version.Number())
		}
		if voters := len(charter.Voters.Members); voters != 3 {
			t.Errorf("%s: want 3 beacons that certify checkpoints, got %d", name, voters)
		}
	}
}

func TestAllAppsOldHostsHasFirstCharter(t *testing.T) {
	charter := foundingCharter(t, "all-apps-old-hosts")
	if charter.Version != op.CharterV1 {
		t.Errorf("want charter version 1, got %d", charter.Version.Number())
	}
}

// TestScenariosKeepTheirSmallestSizes has the least --nodes of v0.4, for the scenarios that have gained hosts.
func TestScenariosKeepTheirSmallestSizes(t *testing.T) {
	for name, nodes := range map[string]int{
		"inbox-day": 12, "hub-day": 15, "editor-day": 12, "messenger-day": 12, "goals-day": 12, "learn-day": 12,
		"subscription-day": 20, "all-apps-day": 18, "all-at-once": 60, "all-releases": 11,
	} {
		if _, err := NewPlan(builtin(name), Settings{Seed: 1, Nodes: nodes}); err != nil {
			t.Errorf("%s at %d nodes: %v", name, nodes, err)
		}
	}
}
