package model

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// PlaceKind is that of operations that move a space.
const PlaceKind = "replica.place"

// PlacementProposal is an operation that proposes a placement, as the founding one does, or retires some.
type PlacementProposal struct {
	truth.Placement
	Retires []decode.Key `cbor:"2,keyasint"`

	Op       *Operation
	known    map[sim.HostID]uint32 // in which life a host last admitted it
	Replaces *PlacementProposal    // the one in force at its host, if nobody asked for this one
}

// places follows what honest hosts sign and admit about placement.
func (b *History) places(e *sim.Event, n *step.Note) {
	switch n.Kind {
	case step.NoteAuthored:
		if o := b.Ops[n.Op]; o != nil && o.Honest && o.Kind == PlaceKind {
			if p := (&PlacementProposal{Op: o, known: map[sim.HostID]uint32{}}); b.CBOR.Unmarshal(o.Args, p) == nil {
				if all := b.PlacementsInForce(e.Host, decode.ToKey(o.Header.Space)); p.Acks > 0 && len(all) == 1 && b.RequestByID[RequestID{o.Host, o.Request}] == nil {
					p.Replaces = all[0]
				}
				b.PlacementProposals = append(b.PlacementProposals, p)
			}
		}
	case step.NoteApplied:
		for _, p := range b.PlacementProposals {
			if p.Op.ID == n.Op {
				p.known[e.Host] = e.Life
			}
		}
	}
}

// PlacementsInForce are the placements of a space by what a host has admitted; none if it has no beacons, or the host's kernel knows of none.
func (b *History) PlacementsInForce(h sim.HostID, space decode.Key) []*PlacementProposal {
	return b.ActivePlacements(h, space, func(p *PlacementProposal) bool { return p.known[h] == b.Lives[h] })
}

// ActivePlacements are those proposed, of some, that a host does not know to be retired.
func (b *History) ActivePlacements(h sim.HostID, space decode.Key, some func(*PlacementProposal) bool) []*PlacementProposal {
	s := b.SpaceByID[space]
	if s == nil || b.Truth.Spaces[s.Number].Acks == 0 || !truth.Speaks(b.Truth.Host(h), 3, b.Lives[h]) {
		return nil
	}
	all := []*PlacementProposal{{Placement: b.Truth.Spaces[s.Number].Placement, Op: b.Ops[s.Genesis]}}
	for _, p := range b.PlacementProposals {
		if p.Acks > 0 && decode.ToKey(p.Op.Header.Space) == space && some(p) {
			all = append(all, p)
		}
		if p.known[h] == b.Lives[h] {
			all = slices.DeleteFunc(all, func(x *PlacementProposal) bool { return slices.Contains(p.Retires, x.Op.ID) })
		}
	}
	return all
}

// IsPlacementUpkeep tells whether an operation finishes a move or replaces beacons, which nobody asks for.
func (b *History) IsPlacementUpkeep(o *Operation) bool {
	return slices.ContainsFunc(b.PlacementProposals, func(p *PlacementProposal) bool { return p.Op == o && (p.Acks == 0 || p.Replaces != nil) })
}

// CausalClosure is some admissible operations of one space and all that they follow, by index.
func CausalClosure(heads ...*Operation) (past container.Bitset) {
	for todo := slices.Clone(heads); len(todo) > 0; todo = todo[1:] {
		if o := todo[0]; !past.Has(o.Index) {
			past.Add(o.Index)
			todo = append(todo, o.Parents...)
		}
	}
	return past
}

// IsRemote tells whether a request may wait for other hosts. All others are answered locally (VM-9).
func (r *Request) IsRemote() bool {
	return r.Kind == "view_quorum" || r.Kind == "view_across" || r.Kind == "place_space"
}
