package generate

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// hasOldHosts reports whether some host may run an old release, so that the spaces get an old charter.
func (x *draft) hasOldHosts() bool { return x.Has(needs.OldRelease) || x.Has(needs.Rollout) }

// addCheckpoints gives more runs beacons, so that over a third of all runs have checkpoints.
func (x *draft) addCheckpoints() {
	if !x.hasOldHosts() && x.Int("checkpoints", 1, 5) > 3 {
		x.try(func(x *draft) { x.Require(needs.Beacons) })
	}
}

// supplyRetention shortens the retention, so that a run with an idle gap outlasts it.
func (x *draft) supplyRetention(s *spec.Scenario) {
	if x.hasOldHosts() {
		return
	}
	retention := needs.Pick(x, "retention", time.Minute, 2*time.Minute, 10*time.Minute)
	for i := range s.Charters {
		s.Charters[i].Retention = retention
	}
}
