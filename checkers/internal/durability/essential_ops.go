package durability

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// essentialOps holds the operations that a host may keep beyond its budget, so that it can show its user's work: changes of
// rights, keys and rooms, and what those and its own operations name. The checker kept verifies that it keeps enough.
type essentialOps struct {
	examined int // of Checker.authored
	members  container.Bitset
}

// isEssential reports whether a host may pin an operation for which nobody asked it. The first of a chain names the author of
// the others.
func (d *Checker) isEssential(h sim.HostID, p *trackedOp) bool {
	q := &d.quotas[h]
	if !q.pinsEssentials {
		return false
	}
	x := &q.essential
	for _, root := range d.authored[x.examined:] {
		changesRoom := slices.Contains([]string{"create_room", "add_room_member", "remove_room_member"}, root.op.Kind)
		if root.op.Host == h || root.op.Governs() || changesRoom {
			d.addEssential(x, root)
		}
	}
	x.examined = len(d.authored)
	return x.members.Has(p.number) || p.op.Header.Seq == 1
}

func (d *Checker) addEssential(x *essentialOps, root *trackedOp) {
	for queue := []*trackedOp{root}; len(queue) > 0; queue = queue[1:] {
		p := queue[0]
		if p == nil || x.members.Has(p.number) {
			continue
		}
		x.members.Add(p.number)
		spec.Read(p.op.ID, p.op.RawBody).Names(func(id decode.Key, _ bool) { queue = append(queue, d.tracked[id]) })
	}
}

// unwrittenEssentials returns the most space that a host may have set aside for the essential operations of others in this step.
func (d *Checker) unwrittenEssentials(h sim.HostID) (size int64) {
	for _, p := range d.authored {
		if p.op.Host != h && d.isEssential(h, p) {
			size += recordBytes(p)
		}
	}
	return size
}
