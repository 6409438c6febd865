package replication

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// queueing returns for how much of an interval a link to a beacon may have been busy with writes. It carries each once, in a
// round or as gossip.
func (a *Availability) queueing(from, to time.Duration) time.Duration {
	loads := make([]truth.Load, len(a.writes))
	for i, o := range a.writes {
		loads[i] = truth.Load{At: o.At, Bytes: len(o.Bytes)}
	}
	slices.SortFunc(loads, func(x, y truth.Load) int { return cmp.Compare(x.At, y.At) })
	return a.History.Truth.Queueing(loads, from, to)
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
