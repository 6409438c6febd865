package generate

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

const (
	onlookersOneIn       = 60 // of the runs that can afford them
	maxOnlookersDuration = 24 * time.Second
)

// supplyLimits brings some runs to the node's limits, by lowering those or by adding hundreds of hosts.
func (x *draft) supplyLimits(s *spec.Scenario) {
	if x.OneIn("low limits", 3) {
		x.lowerLimits(&s.Node)
	}
	if x.Version >= 4 {
		x.supplyThresholds(s)
		x.lowerAttackedLimits(&s.Node.Limits)
	}
	if s.Node.Limits.TasksKept > 0 && x.OneIn("restart after evictions", 2) { // only a boot shows what they have left on the disk
		x.restart(s, needs.Owners, x.TimeOr(s.Duration*3/4, "restart", s.Duration/2, s.Duration-time.Second), 1)
	}
	if x.affordsOnlookers(s) && x.OneIn("onlookers", onlookersOneIn) {
		x.supplyOnlookers(s)
	}
}

// lowerLimits lowers about half of the limits that the run could then reach. Lowering all would let one queue shield the next.
func (x *draft) lowerLimits(n *spec.Node) {
	l := &n.Limits
	lower := func(limit *int, values ...int) {
		if x.OneIn("lowered", 2) {
			*limit = needs.Pick(x, "limit", values...)
		}
	}
	lower(&l.JournalWaiting, 1, 2, 4, 8)
	lower(&l.BroadcastAnnouncements, 1, 2, 4)
	lower(&l.ReconcileWanted, 1, 1, 2)
	lower(&l.ReplicaDebts, 1, 2)
	if n.Strategy == "" { // Plumtree
		lower(&l.BroadcastLeaders, 1, 2)
	}
	if x.strategy != nil {
		lower(&l.JournalRefused, 1, 2, 4)
	}
	if x.Has(needs.Beacons) && !x.hasLargeWrites() { // a round carries one of them, so few rounds would miss the deadlines
		lower(&l.QuorumWrites, 1, 1, 2)
	}
	if slices.Contains(x.Work, (&workload.Tasks{}).Kind()) {
		lower(&l.TasksKept, 1, 2, 4)
		lower(&l.TasksBusyWorkers, 1, 2)
		lower(&l.TasksAssigned, 1, 1, 2)
	}
	if x.Version >= 7 && slices.Contains(x.Work, (&workload.Apps{}).Kind()) {
		lower(&l.ContentPerUser, 32<<10, 64<<10, 512<<10) // two small files, four, or a photo or two
	}
	declared := spec.DeclaredLimits()
	for _, f := range spec.LimitFields(l) {
		*f.Value = min(*f.Value, declared[f.Name])
	}
}

func (x *draft) hasLargeWrites() bool {
	return slices.ContainsFunc(x.work, func(w workload.Spec) bool {
		b, ok := w.(*workload.Broadcasts)
		return ok && b.Bytes > 16<<10
	})
}

// affordsOnlookers reports whether a run is light enough for hundreds of hosts, each of which receives every operation.
func (x *draft) affordsOnlookers(s *spec.Scenario) bool {
	isLight := len(x.work) <= 2 && !x.hasLargeWrites() && s.Duration <= maxOnlookersDuration
	return isLight && x.strategy == nil
}

// supplyOnlookers adds members without clients. They replicate the main space, give receipts and are hit by faults.
func (x *draft) supplyOnlookers(s *spec.Scenario) {
	g := spec.Group{Name: "onlookers", Role: "member", Count: x.Int("onlookers", 200, 300), Spaces: []string{mainSpace}}
	s.Groups = append(s.Groups, g)
	s.Nodes += g.Count
}
