package checkers

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Placement is the beacons of a space, and how many of them make a quorum.
type Placement struct {
	Beacons []sim.HostID `cbor:"0,keyasint"`
	Acks    int          `cbor:"1,keyasint"`
}

// met tells whether a quorum of the beacons is so.
func (p *Placement) met(so func(sim.HostID) bool) bool { return countOf(p.Beacons, so) >= p.Acks }

// placeKind is that of operations that move a space.
const placeKind = "replica.place"

// placing is an operation that proposes a placement, as the founding one does, or retires some.
type placing struct {
	Placement
	Retires []key `cbor:"2,keyasint"`

	op       *operation
	known    map[sim.HostID]uint32 // in which life a host last admitted it
	replaces *placing              // the one in force at its host, if nobody asked for this one
}

// beaconed tells whether any space has beacons.
func (t *Truth) beaconed() bool {
	return slices.ContainsFunc(t.Spaces, func(s Space) bool { return s.Acks > 0 })
}

// places follows what honest hosts sign and admit about placement.
func (b *book) places(e *sim.Event, n *step.Note) {
	switch n.Kind {
	case step.NoteAuthored:
		if o := b.ops[n.Op]; o != nil && o.honest && o.kind == placeKind {
			if p := (&placing{op: o, known: map[sim.HostID]uint32{}}); b.cbor.Unmarshal(o.args, p) == nil {
				if all := b.inForce(e.Host, array(o.head.Space)); p.Acks > 0 && len(all) == 1 && b.asked[asking{o.host, o.request}] == nil {
					p.replaces = all[0]
				}
				b.placings = append(b.placings, p)
			}
		}
	case step.NoteApplied:
		for _, p := range b.placings {
			if p.op.id == n.Op {
				p.known[e.Host] = e.Life
			}
		}
	}
}

// inForce are the placements of a space by what a host has admitted; none if it has no beacons, or the host's kernel knows of none.
func (b *book) inForce(h sim.HostID, space key) []*placing {
	return b.placements(h, space, func(p *placing) bool { return p.known[h] == b.lives[h] })
}

// placements are those proposed, of some, that a host does not know to be retired.
func (b *book) placements(h sim.HostID, space key, some func(*placing) bool) []*placing {
	s := b.byID[space]
	if s == nil || b.truth.Spaces[s.number].Acks == 0 || !b.truth.host(h).speaks(3, b.lives[h]) {
		return nil
	}
	all := []*placing{{Placement: b.truth.Spaces[s.number].Placement, op: b.ops[s.genesis]}}
	for _, p := range b.placings {
		if p.Acks > 0 && array(p.op.head.Space) == space && some(p) {
			all = append(all, p)
		}
		if p.known[h] == b.lives[h] {
			all = slices.DeleteFunc(all, func(x *placing) bool { return slices.Contains(p.Retires, x.op.id) })
		}
	}
	return all
}

// upkeep tells whether an operation finishes a move or replaces beacons, which nobody asks for.
func (b *book) upkeep(o *operation) bool {
	return slices.ContainsFunc(b.placings, func(p *placing) bool { return p.op == o && (p.Acks == 0 || p.replaces != nil) })
}

// atBeacons tells whether beacons, and not neighbours, are to make an operation durable.
func (d *durability) atBeacons(p *promise) bool {
	return d.inForce(p.op.host, array(p.op.head.Space)) != nil
}

// acknowledged judges that w beacons of each placement in force hold what its author calls durable (REP-3), and gives the least w.
func (d *durability) acknowledged(at time.Duration, p *promise) int {
	least := d.truth.Receipts
	for i, x := range d.inForce(p.op.host, array(p.op.head.Space)) {
		if i == 0 || x.Acks < least {
			least = x.Acks
		}
		if !x.met(func(h sim.HostID) bool {
			return slices.ContainsFunc(p.holders, func(r receipt) bool { return r.host == h })
		}) {
			d.fail(at, p.event, "host %d calls operation %s durable before %d of the beacons %v have it", p.op.host, p.op, x.Acks, x.Beacons)
		}
	}
	return least
}

// moved judges that a retirement follows all that was durable before the move began: who admits it has all that, so that the old beacons
// are needed no more (REP-2).
func (d *durability) moved() {
	for _, x := range d.placings {
		if len(x.Retires) == 0 || !d.resolve(x.op) || x.op.index < 0 {
			continue
		}
		past, began := closure(x.op), time.Duration(0)
		for _, p := range d.placings {
			if p.Acks > 0 && p.op.space == x.op.space && p.op.index >= 0 && past.has(p.op.index) {
				began = p.op.at
			}
		}
		for _, p := range d.order {
			if p.op.space != x.op.space || p.at < 0 || p.at >= began || !d.truth.host(p.op.host).speaks(3, p.op.life) {
				continue
			}
			if d.checked++; !past.has(p.op.index) {
				d.fail(x.op.at, p.event, "host %d retires beacons by operation %s, which does not follow operation %s, durable since %v", x.op.host, x.op, p.op, p.at)
			}
		}
	}
}

// closure is some admissible operations of one space and all that they follow, by index.
func closure(heads ...*operation) (past bitset) {
	for todo := slices.Clone(heads); len(todo) > 0; todo = todo[1:] {
		if o := todo[0]; !past.has(o.index) {
			past.add(o.index)
			todo = append(todo, o.causes...)
		}
	}
	return past
}

// remote tells whether a request may wait for other hosts. All others are answered locally (VM-9).
func (r *request) remote() bool {
	return r.do == "view_quorum" || r.do == "view_across" || r.do == "place_space"
}
