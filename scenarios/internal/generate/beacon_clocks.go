package generate

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// supplyBeaconClocks makes a beacon's clock wrong by more than the retention, in some runs whose users have a trash. In a few,
// all beacons' clocks are wrong. Most runs keep right ones, since wrong ones excuse a late erasure.
func (x *draft) supplyBeaconClocks(s *spec.Scenario) {
	deletes := func(w spec.Work) bool {
		apps, isApps := w.Spec.(*workload.Apps)
		return isApps && apps.Trash > 0
	}
	hasTrash := len(s.Placements) > 0 && slices.ContainsFunc(s.Work, deletes)
	if x.Version < 4 || !hasTrash || !x.OneIn("wrong clock of a beacon", 3) {
		return
	}
	who := fault.Who{Groups: []string{needs.BeaconGroup}}
	maySplit := groupNamed(s, needs.BeaconGroup).Count > 1 && len(s.Steps) == 0 // a step may name the whole group
	if maySplit && !x.OneIn("wrong clocks of all beacons", 5) {
		who.Groups = []string{x.singleOutBeacon(s)}
	}
	begin := x.Time("begin", 100*time.Millisecond, s.Duration/2)
	const least, most = 1000 * time.Hour, 10_000 * time.Hour
	f := needs.Pick[fault.Spec](x, "wrong clock",
		&fault.ClockJumpSpec{Who: who, When: fault.When{Begin: begin, End: begin + time.Second}, Least: least, Most: most, Back: 0.5},
		&fault.ClockSkewSpec{Who: who, When: fault.When{Begin: begin, End: begin + s.Duration/3}, Most: most},
	)
	s.Faults = append(s.Faults, spec.Fault{Spec: f})
}

// singleOutBeacon returns a group that has a minority of the placement's beacons, or one of two.
func (x *draft) singleOutBeacon(s *spec.Scenario) string {
	for _, name := range s.Placements[0].On {
		if name != needs.BeaconGroup {
			return name
		}
	}
	return x.splitOffBeacon(s, "beacon-with-wrong-clock")
}
