package model

import (
	"encoding/binary"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// SkipStranded is the reason for which a property skips an operation that Stranded.Has.
const SkipStranded = "no intact holder, and an ancestor that a full disk left out was lost"

// Stranded finds the operations that no node can apply at the end of a run, although every node kept its promises.
//
// A full disk stores its user's write in preference to the operations of others, which may be its ancestors (NODE-4). If
// such an ancestor is then lost with its own author's disk, the write waits for it forever. Only the network makes a
// write durable (VM-8), so that is allowed of a write that was merely accepted, and of a durable one only if every host
// whose receipt made it so has failed (REP-3).
type Stranded struct {
	history  *History
	union    []container.Bitset // see CoreUnion
	view     sim.View
	stranded map[decode.Key]bool // the results of Has
	lost     map[decode.Key]bool // the results of isLost
}

// StrandedAt returns the stranded operations of a run, given its final view and the CoreUnion of its final snapshot.
func (b *History) StrandedAt(v sim.View, union []container.Bitset) *Stranded {
	return &Stranded{history: b, union: union, view: v, stranded: map[decode.Key]bool{}, lost: map[decode.Key]bool{}}
}

// Has reports whether an operation is stranded. It is if no honest replica has it, and all of these hold:
//   - it was never reported as durable, or all hosts whose receipts were counted have failed;
//   - its author is honest, has restarted since, and still has it on its disk;
//   - that disk had no room for one of its ancestors;
//   - that ancestor is lost, by a fault of the ancestor's author.
func (s *Stranded) Has(o *Operation) bool {
	if !o.Honest || s.isReplicated(o) || s.history.bootedAt[o.Host] <= o.At || s.isGuaranteed(o) {
		return false
	}
	stranded, known := s.stranded[o.ID]
	if !known {
		stranded = s.lacksLostAncestor(o.Host, o) && s.history.OnDisk(s.view.Disk(o.Host), o)
		s.stranded[o.ID] = stranded
	}
	return stranded
}

// isGuaranteed reports whether an operation was reported as durable, and is still owed to the replicas for that reason.
// One holder that has not failed is enough, because it stored the ancestors too.
func (s *Stranded) isGuaranteed(o *Operation) bool {
	if len(o.holders) == 0 {
		return o.reportedDurable
	}
	return slices.ContainsFunc(o.holders, func(h sim.HostID) bool { return !s.hasFailed(h, o) })
}

// hasFailed reports whether a host is Byzantine, is out of reach, or may have lost its disk since an operation was signed.
func (s *Stranded) hasFailed(h sim.HostID, o *Operation) bool {
	return !s.history.Truth.Host(h).Honest || !s.inReach(h) || s.history.MayHaveLostDisk(h, o.At)
}

// isReplicated reports whether a running honest replica has an operation, and with it all its ancestors.
func (s *Stranded) isReplicated(o *Operation) bool {
	return o != nil && o.Index >= 0 && s.union[o.Space.Number].Has(o.Index)
}

// lacksLostAncestor reports whether an operation has a lost ancestor that a host could not store.
func (s *Stranded) lacksLostAncestor(h sim.HostID, o *Operation) bool {
	seen := map[decode.Key]bool{}
	for queue := o.parentIDs(); len(queue) > 0; queue = queue[1:] {
		id := queue[0]
		ancestor := s.history.Ops[id]
		if seen[id] || s.isReplicated(ancestor) {
			continue
		}
		seen[id] = true
		// After a refused commit a node saves its user's write alone, whichever operations it has yet to write.
		leftOut := h == o.Host && o.savedAfterRefusal || s.history.leftOffDisks[id].Has(int(h))
		if leftOut && s.isLost(id) {
			return true
		}
		if ancestor != nil {
			queue = append(queue, ancestor.parentIDs()...)
		}
	}
	return false
}

// isLost reports whether an operation that no honest replica has is out of their reach: no running honest host has it
// on its disk, and its author is Byzantine, is down or may have lost its disk.
func (s *Stranded) isLost(id decode.Key) bool {
	b, o := s.history, s.history.Ops[id]
	if o == nil { // the history knows every operation of an honest author
		return b.HasByzantine
	}
	lost, known := s.lost[id]
	if !known {
		authorFailed := !o.Honest || s.hasFailed(o.Host, o)
		lost = authorFailed && !s.onRunningHost(o)
		s.lost[id] = lost
	}
	return lost
}

// inReach reports whether a host is running, and in the core.
func (s *Stranded) inReach(h sim.HostID) bool { return s.view.Up(h) && s.history.Truth.InCore(h) }

// onRunningHost reports whether a running honest host has an operation on its disk.
func (s *Stranded) onRunningHost(o *Operation) bool {
	b := s.history
	for i := range b.Truth.Hosts {
		h := sim.HostID(i + 1)
		if b.Truth.Host(h).Honest && s.inReach(h) && b.OnDisk(s.view.Disk(h), o) {
			return true
		}
	}
	return false
}

// parentIDs returns the ids of an operation's parents, also if it is not resolved.
func (o *Operation) parentIDs() (ids []decode.Key) {
	if o.Header.Prev != nil {
		ids = append(ids, decode.ToKey(o.Header.Prev))
	}
	for _, id := range o.Header.Deps {
		ids = append(ids, decode.ToKey(id))
	}
	return ids
}

// noteStorage records what a note says about where an operation is stored.
func (b *History) noteStorage(h sim.HostID, n *step.Note) {
	o := b.Ops[n.Op]
	switch {
	case n.Kind == step.NoteEvicted, n.Kind == step.NoteWithheld && n.N == 0:
		hosts := b.leftOffDisks[n.Op]
		hosts.Add(int(h))
		b.leftOffDisks[n.Op] = hosts
	case o == nil || o.Host != h:
	case n.Kind == step.NoteSaved:
		refused, ever := b.CommitRefusedAt[h]
		o.savedAfterRefusal = ever && refused.At >= b.bootedAt[h]
	case n.Kind == step.NoteDurable:
		o.reportedDurable = true
		for i := 0; i+4 <= len(n.Data); i += 4 {
			holder := sim.HostID(binary.BigEndian.Uint32(n.Data[i:]))
			if !slices.Contains(o.holders, holder) {
				o.holders = append(o.holders, holder)
			}
		}
	}
}
