package replication

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

type beaconOp struct {
	beacon sim.HostID
	op     decode.Key
}

func (a *Availability) trackStored(e *sim.Event) {
	if e.Kind != sim.OnNote || !a.History.Truth.Host(e.Host).Beacon {
		return
	}
	if n := e.Effect.(*step.Note); n.Kind == step.NoteApplied {
		container.KeepEarliest(a.storedAt, beaconOp{e.Host, n.Op}, e.Key.At)
	}
}

// queueing returns for how much of an attempt's time a link to a beacon may have been busy with writes. It carries each once, in a
// round or as gossip. That is when the write is made, unless a cut has kept it from the beacon. The attempt's host may then be the
// one from which the beacon fetches it, and the beacon stores no write before its ancestors.
func (a *Availability) queueing(x *attempt, needs []*model.PlacementProposal, due time.Duration) time.Duration {
	loads := make([]truth.Load, len(a.writes))
	for i, o := range a.writes {
		loads[i] = truth.Load{At: o.At, Bytes: len(o.Bytes)}
		isEarlier := o.At < x.At && decode.ToKey(o.Header.Space) == x.Space
		if isEarlier && a.wasKeptFromBeacon(o, needs, x.At) {
			loads[i].At = x.At
		}
	}
	slices.SortFunc(loads, func(x, y truth.Load) int { return cmp.Compare(x.At, y.At) })
	return a.History.Truth.Queueing(loads, x.At, due)
}

// wasKeptFromBeacon reports whether a beacon of some placements still lacks an operation at a time, and was cut off from its author.
func (a *Availability) wasKeptFromBeacon(o *model.Operation, placements []*model.PlacementProposal, at time.Duration) bool {
	wasKeptFrom := func(beacon sim.HostID) bool {
		stored, has := a.storedAt[beaconOp{beacon, o.ID}]
		return (!has || stored > at) && a.History.Truth.Partitioned(o.Host, beacon, o.At, at)
	}
	return slices.ContainsFunc(placements, func(p *model.PlacementProposal) bool { return slices.ContainsFunc(p.Beacons, wasKeptFrom) })
}

// roundsAhead returns for how many earlier rounds a write may have to wait, if its host may run fewer at once than a node usually does.
// On a congested link, each write that is still waiting may need a round of its own.
func (a *Availability) roundsAhead(x *attempt) int {
	limit := a.History.Truth.Limit(x.Host, x.Life, truth.QuorumWrites)
	if x.Traits.ReadOnly || limit >= truth.LimitOf(nil, truth.QuorumWrites) {
		return 0
	}
	waiting := 0
	for _, y := range a.attempts {
		isEarlier := y.Host == x.Host && y.Life == x.Life && y.Space == x.Space && y.At < x.At
		if isEarlier && !y.Traits.ReadOnly && y.served > x.At {
			waiting++
		}
	}
	return waiting / limit
}
