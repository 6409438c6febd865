package generate

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// supplyFinalReplies lets the writers of prose ask for the reply final, in runs with checkpoints.
func (x *draft) supplyFinalReplies(s *spec.Scenario) {
	if x.hasOldCharter() || len(s.Placements) == 0 {
		return
	}
	for _, w := range s.Work {
		setField(w.Spec, "Final", needs.Pick(x, "final", 0.1, 0.5, 1))
	}
}

// supplyStaleRemoval cuts off some of those who revoke, for over a minute, in some runs that have no gap yet. Their revocations
// are then concurrent with work that has long been saved.
func (x *draft) supplyStaleRemoval(s *spec.Scenario) {
	revokers, revokes := revokersOf(s)
	if !revokes || len(s.Gaps) > 0 || !affordsGaps(s) || !x.OneIn("stale removal", 3) {
		return
	}
	const shortest, longest = 65 * time.Second, 90 * time.Second
	gap := spec.Gap{At: s.Duration * 3 / 4, Length: x.Time("length of the gap", shortest, longest)}
	when := fault.When{Begin: x.Time("begin", s.Duration/4, s.Duration/3), End: gap.At + time.Second}
	s.Gaps = []spec.Gap{gap}
	s.Faults = append(s.Faults, spec.Fault{Spec: &fault.PartitionSpec{Who: revokers, When: when}})
}

// revokersOf returns hosts whose users revoke others, if there are any.
func revokersOf(s *spec.Scenario) (_ fault.Who, found bool) {
	for _, work := range s.Work {
		switch w := work.Spec.(type) {
		case *workload.Roles:
			return fault.Who{Groups: slices.Clone(w.By)}, true
		case *workload.Duels:
			return fault.Who{Share: 0.3}, true // which often divides the admins
		}
	}
	return fault.Who{}, false
}
