package generate

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// hasOldHosts reports whether some host may run an old release, so that the spaces get an old charter.
func (x *draft) hasOldHosts() bool { return x.Has(needs.OldRelease) || x.Has(needs.Rollout) }

// hasOldCharter reports whether the spaces lack the rules of version 3 throughout the run.
func (x *draft) hasOldCharter() bool { return x.hasOldHosts() || x.Has(oldCharter) }

// addCheckpoints gives more runs beacons, so that over a third of all runs have checkpoints. Those are compact, so that
// most runs stay small. Runs whose settings or kinds ask for beacons have any size.
func (x *draft) addCheckpoints() {
	oneIn := 2
	if x.Version >= 4 { // deployments have them too
		oneIn = 3
	}
	if !x.hasOldHosts() && x.OneIn("checkpoints", oneIn) {
		x.compact = x.try(func(x *draft) { x.Require(needs.Beacons) })
	}
}

// optionalHosts returns a number of hosts within a range, which in a compact run is the least.
func (x *draft) optionalHosts(what string, least, most int) int {
	if x.compact {
		return least
	}
	return x.Int(what, least, most)
}

// supplyRetention shortens the retention, so that a run with an idle gap outlasts it.
func (x *draft) supplyRetention(s *spec.Scenario) {
	if x.hasOldCharter() {
		return
	}
	retention := needs.Pick(x, "retention", time.Minute, 2*time.Minute, 10*time.Minute)
	for i := range s.Charters {
		s.Charters[i].Retention = retention
	}
}

// strategyKindsOf lists the strategies that a version of the generator knows.
func strategyKindsOf(version int) []string {
	if version < 3 {
		return strategyKinds()
	}
	kinds := append(strategyKinds(), (&byzantine.DoubleVoter{}).Kind())
	if version >= 6 {
		kinds = append(kinds, (&byzantine.Tamperer{}).Kind())
	}
	return kinds
}

// StrategiesAfter lists the strategies that are newer than a version of the generator.
func StrategiesAfter(version int) []string {
	known := strategyKindsOf(version)
	return slices.DeleteFunc(byzantine.Kinds(), func(kind string) bool { return slices.Contains(known, kind) })
}

// addFinality has writers ask for the reply final in half of the runs with checkpoints. Where an owner watches for a stall,
// the beacons lose their votes.
func (x *draft) addFinality() {
	if x.Has(needs.Beacons) && !x.hasOldHosts() && x.OneIn("finality", 2) {
		x.try(func(x *draft) { x.addWork((&workload.Finality{}).Kind()) })
	}
	forces := slices.ContainsFunc(x.work, func(w workload.Spec) bool {
		f, isFinality := w.(*workload.Finality)
		return isFinality && f.Force != nil
	})
	if !forces {
		return
	}
	x.try(func(x *draft) {
		x.RequireOnce(needs.LostDisk)
		begin := x.TimeOr(3*time.Second, "begin", 3*time.Second, 8*time.Second)
		x.faults = append(x.faults, &fault.RestoredDiskSpec{
			Who: fault.Who{Groups: []string{needs.BeaconGroup}}, When: fault.When{Begin: begin, End: begin + 2*time.Second},
			Backup: x.TimeOr(2*time.Second, "backup", time.Second, begin-time.Second), Restart: fault.Restart{Least: 200 * time.Millisecond},
		})
	})
}
