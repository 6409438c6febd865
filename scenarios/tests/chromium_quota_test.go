package tests

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// TestFullDiskUnderChromiumQuota runs full-disk as a tab meets it: deletes earn no credit, their space does not come back
// while the disk is full, and the quota that the node sees is far above the one that is enforced.
func TestFullDiskUnderChromiumQuota(t *testing.T) {
	s := builtin("full-disk")
	for _, f := range s.Faults {
		if full, ok := f.Spec.(*fault.FullDiskSpec); ok {
			full.Reclaim = time.Hour
		}
	}
	s.Faults = append(s.Faults, Fault{Spec: &fault.FullDiskSpec{Who: fault.Who{Share: 1}, When: between(0, s.Duration), Room: 1 << 30, Reported: true}})
	for _, seed := range slow.Cases(t, 5, []uint64{1, 2, 3, 4, 5}) {
		o, err := Run(s, Settings{Seed: seed, Nodes: 16, Device: "cpu"})
		if err != nil {
			t.Fatal(err)
		}
		if ok, why := Expected(o); !ok {
			t.Errorf("seed %d: %s", seed, why)
		}
		var refused int64
		for _, cause := range o.Result.Ledger.Causes {
			refused += cause.Counts["commits refused"]
		}
		if refused == 0 {
			t.Errorf("seed %d: no commit was refused", seed)
		}
	}
}
