package tests

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestPagedBootIsHitBetweenPages checks that the scenario exercises what it is meant to, with either engine.
func TestPagedBootIsHitBetweenPages(t *testing.T) {
	var digests []string
	for _, workers := range []int{0, 2} {
		o, err := Run(builtin("paged-boot"), Settings{Seed: 1, Workers: workers, Poison: true})
		if err != nil {
			t.Fatal(err)
		}
		if ok, why := Expected(o); !ok {
			t.Fatal(why)
		}
		if boots, crashes := metric(o, "paged boots"), metric(o, "crashes between pages"); boots < 20 || crashes < 4 {
			t.Errorf("%v paged boots and %v crashes between pages", boots, crashes)
		}
		if digests = append(digests, o.Record.Digest); testing.Short() {
			return
		}
	}
	if digests[0] != digests[1] {
		t.Errorf("the engines give the digests %v", digests)
	}
}

// TestWrappedNodeGetsTheWholeDisk wraps nodes in a type that does not forward sim.Pager, as a user's process may.
func TestWrappedNodeGetsTheWholeDisk(t *testing.T) {
	slow.Skip(t)
	o, err := Run(builtin("paged-boot"), Settings{Seed: 1, Seat: func(_ sim.HostID, s sim.Seat) sim.Seat {
		inner := s.New
		s.New = func(life uint32) sim.Process { return struct{ sim.Process }{inner(life)} }
		return s
	}})
	if err != nil {
		t.Fatal(err)
	}
	if ok, why := Expected(o); !ok || metric(o, "paged boots") != 0 {
		t.Errorf("%v paged boots: %s", metric(o, "paged boots"), why)
	}
}
