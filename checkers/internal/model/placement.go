package model

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// PlaceKind is the kind of the operations that move a space to other beacons.
const PlaceKind = "replica.place"

// PlacementProposal is an operation that proposes a placement or retires some. The genesis counts as the first.
type PlacementProposal struct {
	truth.Placement
	Retires []decode.Key `cbor:"2,keyasint"`

	Op       *Operation
	known    map[sim.HostID]uint32 // the boot in which each host last admitted it
	Replaces *PlacementProposal    // if no client requested this one: the one in force at its host
}

// trackPlacements records the placement operations that honest hosts sign, and which hosts admit them.
func (b *History) trackPlacements(e *sim.Event, n *step.Note) {
	switch n.Kind {
	case step.NoteAuthored:
		b.trackForce(e.Host, b.Ops[n.Op])
		if o := b.Ops[n.Op]; o != nil && o.Honest && o.Kind == PlaceKind {
			if p := (&PlacementProposal{Op: o, known: map[sim.HostID]uint32{}}); b.CBOR.Unmarshal(o.Args, p) == nil {
				all := b.PlacementsInForce(e.Host, decode.ToKey(o.Header.Space))
				if p.Acks > 0 && len(all) == 1 && b.RequestOf(o) == nil {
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

// PlacementsInForce returns the placements of a space according to what a host has admitted. There are none if the
// space has no beacons or the host's release does not know placement.
func (b *History) PlacementsInForce(h sim.HostID, space decode.Key) []*PlacementProposal {
	return b.ActivePlacements(h, space, func(*PlacementProposal) bool { return false })
}

// ActivePlacements returns the placements in force at a host, and those of the proposals that it lacks which match a filter.
func (b *History) ActivePlacements(h sim.HostID, space decode.Key, include func(*PlacementProposal) bool) []*PlacementProposal {
	s := b.SpaceByID[space]
	if s == nil || b.Truth.Spaces[s.Number].Acks == 0 || !truth.Speaks(b.Truth.Host(h), 3, b.Lives[h]) {
		return nil
	}
	all := []*PlacementProposal{{Placement: b.Truth.Spaces[s.Number].Placement, Op: b.Ops[s.Genesis]}}
	chain := b.chainForPlacements(h, s)
	var replaced []*PlacementProposal
	if force := b.lastForceAt(h, s, chain); force != nil {
		all[0], replaced = force.leaves, force.covers
	}
	for _, p := range b.PlacementProposals {
		if decode.ToKey(p.Op.Header.Space) != space || slices.Contains(replaced, p) || s.hasLapsed(p.Op, chain) {
			continue
		}
		isKnown := p.known[h] == b.Lives[h]
		if p.Acks > 0 && (isKnown || include(p)) {
			all = append(all, p)
		}
		if isKnown {
			newest := slices.MaxFunc(all, compareProposals)
			all = slices.DeleteFunc(all, func(x *PlacementProposal) bool { return x != newest && slices.Contains(p.Retires, x.Op.ID) })
		}
	}
	return all
}

func compareProposals(a, b *PlacementProposal) int { return compareClocks(a.Op, b.Op) }

// IsPlacementUpkeep reports whether an operation completes a move or replaces beacons, which no client requests.
func (b *History) IsPlacementUpkeep(o *Operation) bool {
	return slices.ContainsFunc(b.PlacementProposals, func(p *PlacementProposal) bool {
		return p.Op == o && (p.Acks == 0 || p.Replaces != nil)
	})
}

// CausalClosure returns the indexes of some admissible operations of one space and of all their ancestors.
func CausalClosure(heads ...*Operation) (past container.Bitset) {
	for todo := slices.Clone(heads); len(todo) > 0; todo = todo[1:] {
		if o := todo[0]; !past.Has(o.Index) {
			past.Add(o.Index)
			todo = append(todo, o.Parents...)
		}
	}
	return past
}

// IsRemote reports whether a request may wait for other hosts. All other requests are answered locally (VM-9).
func (r *Request) IsRemote() bool { return r.Traits.Remote }
