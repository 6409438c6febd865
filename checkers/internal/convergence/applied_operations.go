package convergence

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// replicaID names one host's copy of a space.
type replicaID struct {
	host  sim.HostID
	space decode.Key
}

// appliedOps tracks the operations that each host has applied since its last boot, by Operation.Number.
type appliedOps struct {
	byReplica map[replicaID]*container.Bitset
	unknown   map[sim.HostID][]decode.Key // applied operations that the history does not know yet
	lacks     map[sim.HostID]model.Lacks
}

func newAppliedOps() appliedOps {
	return appliedOps{byReplica: map[replicaID]*container.Bitset{}, unknown: map[sim.HostID][]decode.Key{}, lacks: map[sim.HostID]model.Lacks{}}
}

// add records that a host applied an operation. o is nil if the history does not know it.
func (a *appliedOps) add(h sim.HostID, id decode.Key, o *model.Operation) {
	if o == nil {
		a.unknown[h] = append(a.unknown[h], id)
		return
	}
	k := replicaID{h, decode.ToKey(o.Header.Space)}
	if a.byReplica[k] == nil {
		a.byReplica[k] = new(container.Bitset)
	}
	a.byReplica[k].Add(o.Number)
}

// learn adds the unknown operations that the history has come to know, as it does when a sample shows them.
func (a *appliedOps) learn(h *model.History) {
	for i := range h.Truth.Hosts {
		host := sim.HostID(i + 1)
		ids := a.unknown[host]
		delete(a.unknown, host) // snapshots share the old slice
		for _, id := range ids {
			a.add(host, id, h.Ops[id])
		}
	}
}

// appliedSnapshot is what a host had applied in a space at one instant.
type appliedSnapshot struct {
	numbers container.Bitset
	unknown []decode.Key // of any space
	lacks   model.Lacks
}

// snapshot returns what a host has applied in a space by now.
func (a *appliedOps) snapshot(h sim.HostID, space decode.Key) appliedSnapshot {
	s := appliedSnapshot{unknown: a.unknown[h], lacks: a.lacks[h]}
	if applied := a.byReplica[replicaID{h, space}]; applied != nil {
		s.numbers = slices.Clone(*applied)
	}
	return s
}

// opSet returns the snapshot's operations of a space, without their authorization. Call it at the end, when the history
// has learned the operations that were unknown. It returns nil if one was lost before any sample showed it.
func (a appliedSnapshot) opSet(h *model.History, space *model.Space) *model.OpSet {
	if space == nil {
		return nil
	}
	numbers := a.numbers.With(h.Ops[space.Genesis].Number)
	for _, id := range a.unknown {
		if o := h.Ops[id]; o == nil {
			return nil
		} else if decode.ToKey(o.Header.Space) == space.ID {
			numbers.Add(o.Number)
		}
	}
	set := &model.OpSet{Space: space, Ops: make([]*model.Operation, 0, numbers.Count())}
	for _, o := range space.Ops {
		if numbers.Has(o.Number) {
			set.Ops = append(set.Ops, o)
			set.Members.Add(o.Index)
		}
	}
	if len(set.Ops) < numbers.Count() {
		return nil
	}
	set.Lacks = a.lacks.Among(func(id decode.Key) bool { return h.Ops[id] != nil && h.Ops[id].Space == space })
	return set
}

// recordTaskVersion keeps, for the compute checker, what a host has applied when its client submits a graph task.
func (c *Checker) recordTaskVersion(e *sim.Event, n *step.Note) {
	r := c.RequestByID[model.RequestID{Host: e.Host, ID: uint64(n.N)}]
	if n.Text != step.TaskSubmitted || r == nil {
		return
	}
	var job struct {
		Name string `cbor:"name"`
	}
	if c.CBOR.Unmarshal(r.Body, &job) == nil && model.IsGraphKind(c.Truth.Kernels[job.Name].Kind) {
		r.Applied = c.captureApplied(r.Host, r.Space)
	}
}

// captureApplied is model.History.CaptureApplied.
func (c *Checker) captureApplied(h sim.HostID, space decode.Key) func() *model.OpSet {
	applied := c.applied.snapshot(h, space)
	return func() *model.OpSet { return applied.opSet(c.History, c.SpaceByID[space]) }
}

// known returns the operations that a host has applied in a space, or nil if there are none or some are unknown.
func (a *appliedOps) known(h sim.HostID, space decode.Key) *container.Bitset {
	if len(a.unknown[h]) > 0 {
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
	delete(a.unknown, h)
	delete(a.lacks, h)
	for _, space := range t.Host(h).Spaces {
		delete(a.byReplica, replicaID{h, space})
	}
}
