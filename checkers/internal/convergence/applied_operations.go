package convergence

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// replicaID names one host's copy of a space.
type replicaID struct {
	host  sim.HostID
	space decode.Key
}

// appliedOps tracks the operations that each host has applied since its last boot, by Operation.Number.
type appliedOps struct {
	byReplica  map[replicaID]*container.Bitset
	hasUnknown map[sim.HostID]bool // the host applied an operation that nobody was seen to sign

	// honestOnly covers all spaces of a host. It becomes nil once the host applies an operation that no honest host
	// signed, other than a genesis: what the host should show is then uncertain.
	honestOnly map[sim.HostID]*container.Bitset
}

func newAppliedOps() appliedOps {
	return appliedOps{
		byReplica:  map[replicaID]*container.Bitset{},
		hasUnknown: map[sim.HostID]bool{},
		honestOnly: map[sim.HostID]*container.Bitset{},
	}
}

// add records that a host applied an operation, which is nil if the history does not know it.
func (a *appliedOps) add(h sim.HostID, o *model.Operation) {
	if o == nil {
		a.hasUnknown[h], a.honestOnly[h] = true, nil
		return
	}
	k := replicaID{h, decode.ToKey(o.Header.Space)}
	if a.byReplica[k] == nil {
		a.byReplica[k] = new(container.Bitset)
	}
	a.byReplica[k].Add(o.Number)

	honest, tracked := a.honestOnly[h]
	if !tracked {
		honest = new(container.Bitset)
		a.honestOnly[h] = honest
	}
	if !o.Honest && o.Kind != "space.create" {
		a.honestOnly[h] = nil
	} else if honest != nil {
		honest.Add(o.Number)
	}
}

// known returns the operations that a host has applied in a space, or nil if there are none or some are unknown.
func (a *appliedOps) known(h sim.HostID, space decode.Key) *container.Bitset {
	if a.hasUnknown[h] {
		return nil
	}
	return a.byReplica[replicaID{h, space}]
}

// count returns how many operations a host was seen to apply in a space.
func (a *appliedOps) count(h sim.HostID, space decode.Key) int {
	if applied := a.byReplica[replicaID{h, space}]; applied != nil {
		return applied.Count()
	}
	return 0
}

// reset forgets what a host had applied. After a boot it applies what is on its disk again.
func (a *appliedOps) reset(t truth.Index, h sim.HostID) {
	delete(a.hasUnknown, h)
	delete(a.honestOnly, h)
	for _, space := range t.Host(h).Spaces {
		delete(a.byReplica, replicaID{h, space})
	}
}
