package generate

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// This file has themes for the code that the wider themes reach seldom or never, as the test of the owners shows.

// requiredWork adds a workload at once, so that the theme can set its keys.
func requiredWork[W workload.Spec](x *focusedDraft, w W) W {
	x.RequireWork(w.Kind())
	x.addRequiredWork()
	return x.work[slices.Index(x.Work, w.Kind())].(W)
}

// departures has users leave rooms and the space, link devices, and be removed and admitted again. With checkpoints, a user may leave
// with the reply final.
func (x *focusedDraft) departures() {
	x.workOn("messages")
	x.sometimes(needs.Beacons, 2)
	turnover := requiredWork(x, &workload.Turnover{})
	moves := x.Int("moves", 40, 80) // few of them are departures
	x.then(func(*spec.Scenario) { turnover.Operations = moves })
}

// tables has users add and delete rows and columns concurrently, and then edit the empty cells in which those cross.
func (x *focusedDraft) tables() {
	inApplication("coediting")(x)
	coediting := requiredWork(x, &workload.Coediting{})
	coediting.Moves = slices.Concat(words("row row column column type type type"),
		needs.Some(x, "further moves", 3, words("delete-column delete move split replace retype same undo")...))
	x.Exclude(needs.OldRelease, needs.Rollout) // some of the moves need a new release
	moves := x.Int("moves", 24, 48)
	x.then(func(*spec.Scenario) { coediting.Operations = moves })
}

// erasure lets the retention end in every run. In most, a user who deletes and restores stays offline meanwhile, and so may have the
// last copy of a text that the others have erased.
func (x *focusedDraft) erasure() {
	const retention = 15 * time.Second
	inApplication("trash", needs.Pick(x, "application", "chat", "learn", "editor", "coediting", "files"))(x)
	x.focus.Operations += 16
	x.Require(needs.Beacons)
	x.then(func(s *spec.Scenario) {
		s.Charters[0].Retention, s.Tail = retention, erasureTail
		if len(s.Gaps) > 0 || x.OneIn("nobody stays offline", 4) {
			return
		}
		who := fault.Who{Groups: []string{needs.Pick(x, "absent", x.focus.Groups...)}}
		when := fault.When{Begin: x.Time("begin", x.Duration/2, x.Duration*2/3), End: x.Duration - time.Second}
		s.Faults = append(s.Faults, spec.Fault{Spec: &fault.OfflineSpec{Who: who, When: when}})
		x.supplyGap(s, spec.Gap{At: when.End - time.Second, Length: x.Time("absence", 3*retention, 6*retention)})
	})
}

// across has visitors read a space that they do not replicate. Where there are keepers, all other replicas often fail midway, and leave
// only a priority subgraph that nobody confirms.
func (x *focusedDraft) across() {
	x.Require(needs.Beacons)
	onAnyValue(x)
	across := requiredWork(x, &workload.Across{})
	x.then(func(s *spec.Scenario) {
		if !across.Priority || x.OneIn("the replicas stay", 3) {
			return
		}
		var replicas fault.Who
		for _, g := range s.Groups {
			if !g.Keeper && !slices.Contains(across.Groups, g.Name) {
				replicas.Groups = append(replicas.Groups, g.Name)
			}
		}
		when := fault.When{Begin: x.Time("failure", x.Duration/2, x.Duration*3/4), End: x.Duration}
		s.Faults = append(s.Faults, spec.Fault{Spec: &fault.OfflineSpec{Who: replicas, When: when}})
	})
}
