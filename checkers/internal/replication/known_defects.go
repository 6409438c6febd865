package replication

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// knownDefect returns the defect that explains every read of an element, or nil.
func (l *Linearizability) knownDefect(at elementKey) (known *truth.KnownGap) {
	if !l.History.IsPrivateElement(at.element[:]) {
		return nil
	}
	for _, r := range l.reads[at] {
		known = truth.GapIn(l.History.Truth.Host(r.Host), r.Life, truth.EmptyPrivateReads)
		if known == nil {
			return nil
		}
	}
	return known
}

// incompleteAnswerDefect returns the known defect that explains an incomplete answer, or nil. hadToDoubt says that only retired
// holders may have answered, and that the host could tell.
func (a *Availability) incompleteAnswerDefect(x *attempt, hadToDoubt bool) *truth.KnownGap {
	if !hadToDoubt {
		return nil
	}
	return truth.GapIn(a.History.Truth.Host(x.Host), x.Life, truth.TrustsOldHolders)
}

// unservedDefect returns the known defect that explains why a request was not served when it was due, or nil.
func (a *Availability) unservedDefect(x *attempt, needs []*model.PlacementProposal, due time.Duration) *truth.KnownGap {
	if x.Traits.ReadOnly {
		return a.deadPullDefect(x, due)
	}
	return a.lateWriteDefect(x, needs, due)
}

// deadPullDefect returns the known defect that explains an unserved read of a permanent leaf that has just lost a peer, or nil.
func (a *Availability) deadPullDefect(x *attempt, due time.Duration) *truth.KnownGap {
	const longestWait = time.Minute
	t := a.History.Truth
	if !t.Host(x.Host).Leaf {
		return nil
	}
	for i := range t.Hosts {
		if !t.PathWorks(x.Host, sim.HostID(i+1), truth.Everything, x.At-longestWait, due) {
			return truth.GapIn(t.Host(x.Host), x.Life, truth.AwaitsDeadPulls)
		}
	}
	return nil
}

// lateWriteDefect returns the known defect that explains why a write was served only in the round after it was due, or nil.
func (a *Availability) lateWriteDefect(x *attempt, needs []*model.PlacementProposal, due time.Duration) *truth.KnownGap {
	const largeBytes = 16 << 10
	t := a.History.Truth
	hadToBeFetched := func(o *model.Operation) bool {
		isEarlier := o.At < x.At && decode.ToKey(o.Header.Space) == x.Space
		return isEarlier && len(o.Bytes) >= largeBytes && a.wasKeptFromBeacon(o, needs, x.At)
	}
	if x.served == 0 || x.served > due+t.Node.Round || !slices.ContainsFunc(a.writes, hadToBeFetched) {
		return nil
	}
	for _, h := range append([]sim.HostID{x.Host}, needs[0].Beacons...) {
		if defect := truth.GapIn(t.Host(h), a.History.Lives[h], truth.StallsOnAncestors); defect != nil {
			return defect
		}
	}
	return nil
}
