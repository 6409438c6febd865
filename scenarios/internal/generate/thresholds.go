package generate

import (
	"cmp"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
)

// LimitsAfter lists the limits that a version of the generator from 3 on never lowers.
func LimitsAfter(version int) []string {
	if version >= 4 {
		return nil
	}
	return []string{"snapshot.threshold", "compaction.threshold"}
}

// supplyThresholds lets some small runs take snapshots and compact. Only a boot reads a snapshot or compacts, and only the
// next one reads the packs, so the people restart twice.
func (x *draft) supplyThresholds(s *spec.Scenario) {
	oneIn := 6
	if x.Has(lateRestart) && !x.Has(needs.Sealed) { // a sealed space has no snapshots
		oneIn = 1
	}
	if !x.OneIn("low thresholds", oneIn) {
		return
	}
	s.Node.Limits.SnapshotThreshold = needs.Pick(x, "threshold", 1, 4, 16)
	s.Node.Limits.CompactionThreshold = needs.Pick(x, "threshold", 2, 4)
	groupNamed(s, needs.People).Index = !x.OneIn("no index", 3) // a snapshot holds the index and long texts
	x.restart(s, needs.People, x.TimeOr(s.Duration*2/3, "restart", s.Duration/3, s.Duration*2/3), 2)
}

// lowerAttackedLimits lowers the limit at which the run's strategy aims, where exceeding the usual one would cost too much.
func (x *draft) lowerAttackedLimits(l *spec.NodeLimits) {
	switch s := x.strategy.(type) {
	case *byzantine.Hoarder:
		l.JournalWaiting = cmp.Or(l.JournalWaiting, s.Orphans/2)
		l.JournalRefused = cmp.Or(l.JournalRefused, s.Refused/2)
		if s.Bytes > 0 {
			l.JournalWaiting = 0 // or it would shield the limit of bytes
		}
	case *byzantine.Flooder:
		if s.Requests {
			l.ReconcileWanted = cmp.Or(l.ReconcileWanted, 2)
		}
	}
}
