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

// lateWriteDefect returns the known defect that explains why a write was served only in the round after it was due, or nil.
func (a *Availability) lateWriteDefect(x *attempt, needs []*model.PlacementProposal, due time.Duration) *truth.KnownGap {
	const largeBytes = 16 << 10
	t := a.History.Truth
	hadToBeFetched := func(o *model.Operation) bool {
		isEarlier := o.At < x.At && decode.ToKey(o.Header.Space) == x.Space
		return isEarlier && len(o.Bytes) >= largeBytes && a.wasKeptFromBeacon(o, needs, x.At)
	}
	if x.Traits.ReadOnly || x.served == 0 || x.served > due+t.Node.Round || !slices.ContainsFunc(a.writes, hadToBeFetched) {
		return nil
	}
	for _, h := range append([]sim.HostID{x.Host}, needs[0].Beacons...) {
		if defect := truth.GapIn(t.Host(h), a.History.Lives[h], truth.StallsOnAncestors); defect != nil {
			return defect
		}
	}
	return nil
}
