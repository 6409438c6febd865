package model

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Force is a checkpoint that an honest host has forced, with what it does to the placements of its space.
type Force struct {
	Op    *Operation
	Space *Space
	Moves bool // it ends a placement, without the handover of a move

	leaves *PlacementProposal // the only placement after it. If no operation has proposed that, it has the genesis's
	covers []*PlacementProposal
	before []*PlacementProposal // in force at its host when it was signed
}

// trackForce records an operation that a host has just signed, if it is a forced checkpoint.
func (b *History) trackForce(h sim.HostID, o *Operation) {
	if o == nil || !o.Honest || !o.IsForce() {
		return
	}
	s, named := b.SpaceByID[decode.ToKey(o.Header.Space)], o.Certificate.Value.Next.Placement()
	f := &Force{Op: o, Space: s, Moves: true, leaves: &PlacementProposal{Placement: named, Op: b.Ops[s.Genesis]}}
	f.before = b.PlacementsInForce(h, s.ID)
	slices.SortFunc(f.before, compareProposals)
	for _, p := range f.before {
		isOutside := func(voter sim.HostID) bool { return !slices.Contains(p.Beacons, voter) }
		if p.Acks == named.Acks && !slices.ContainsFunc(named.Beacons, isOutside) {
			f.leaves, f.Moves = p, len(f.before) > 1
		}
	}
	for _, p := range b.PlacementProposals {
		if p.known[h] == b.Lives[h] {
			f.covers = append(f.covers, p)
		}
	}
	b.Forces = append(b.Forces, f)
}

// LaterPlacements returns the placements of a space that honest owners have proposed or forced.
func (b *History) LaterPlacements(s *Space) (all []truth.Placement) {
	for _, p := range b.PlacementProposals {
		if p.Acks > 0 && decode.ToKey(p.Op.Header.Space) == s.ID {
			all = append(all, p.Placement)
		}
	}
	for _, f := range b.Forces {
		if f.Moves && f.Space == s {
			all = append(all, f.leaves.Placement)
		}
	}
	return all
}

// PlacementsForcedOn returns the placements to which forces moved a space that a host applied within an interval, and those
// that returned then because the voters had gone on without a force.
func (b *History) PlacementsForcedOn(h sim.HostID, space decode.Key, from, to time.Duration) (all []*PlacementProposal) {
	for _, f := range b.Forces {
		if !f.Moves || f.Space.ID != space {
			continue
		}
		hasForce := false
		for _, x := range b.certified[h] {
			hasForce = hasForce || x.certificate == f.Op
			switch {
			case x.from < from || x.from >= to:
			case x.certificate == f.Op:
				all = append(all, f.leaves)
			case hasForce && f.hasRival(x.certificate):
				all = append(all, f.before...)
			}
		}
	}
	return all
}

// hasRival reports whether voters have signed a certificate for the height of the force.
func (f *Force) hasRival(o *Operation) bool {
	return !o.IsForce() && decode.ToKey(o.Header.Space) == f.Space.ID && o.Certificate.Value.Height == f.Op.Certificate.Value.Height
}

// Placement returns the hosts of some voters, and their quorum.
func (v Voters) Placement() truth.Placement {
	p := truth.Placement{Acks: v.Quorum}
	for _, m := range v.Members {
		p.Beacons = append(p.Beacons, sim.HostOf(step.Addr(m.Addr)))
	}
	return p
}

// SkipMovedByForce is the reason to skip what only the beacons that were left behind may have known.
const SkipMovedByForce = "a forced checkpoint replaced the beacons"

// WasMovedByForce reports whether a forced checkpoint that was signed by some time has ended a placement of a space.
func (b *History) WasMovedByForce(space decode.Key, by time.Duration) bool {
	return slices.ContainsFunc(b.Forces, func(f *Force) bool { return f.Moves && f.Space.ID == space && f.Op.At <= by })
}

// SkipUndecidedForce is the reason to skip what depends on the placements in force while HasUndecidedForce.
const SkipUndecidedForce = "not known yet whether a force counts"

// HasUndecidedForce reports whether the placements in force at a host may differ from PlacementsInForce, because it is not known
// whether a force that moves the space is overtaken there.
func (b *History) HasUndecidedForce(h sim.HostID, space decode.Key) bool {
	return slices.ContainsFunc(b.Forces, func(f *Force) bool { return b.isUndecided(f, h, space) })
}

func (b *History) isUndecided(f *Force, h sim.HostID, space decode.Key) bool {
	isApplied := func(x appliedCheckpoint) bool { return x.certificate == f.Op }
	movesIt := f.Moves && f.Space.ID == space && slices.ContainsFunc(b.certified[h], isApplied)
	return movesIt && b.hasUnresolvedCertificate(h, space, 0)
}

// UndecidedPlacements returns the placements before and after each undecided force that another certificate at the host may
// overtake. Any of them may be in force there.
func (b *History) UndecidedPlacements(h sim.HostID, space decode.Key) (all []*PlacementProposal) {
	for _, f := range b.Forces {
		mayOvertake := func(x appliedCheckpoint) bool {
			o := x.certificate
			isOtherForce := o != f.Op && o.IsForce() && decode.ToKey(o.Header.Space) == space
			return isOtherForce || f.hasRival(o)
		}
		if b.isUndecided(f, h, space) && slices.ContainsFunc(b.certified[h], mayOvertake) {
			all = append(all, f.leaves)
			all = append(all, f.before...)
		}
	}
	return all
}

// chainForPlacements returns the chain that a host has now, or nil if no placement depends on it.
func (b *History) chainForPlacements(h sim.HostID, s *Space) Chain {
	if len(b.Forces) == 0 && len(b.PlacementProposals) == 0 {
		return nil
	}
	var proven container.Bitset
	for _, x := range b.certified[h] {
		if o := x.certificate; x.until == truth.Forever && b.Resolve(o) && o.Space == s && o.Proves != nil {
			proven.Add(o.Proves.Number)
		}
	}
	return s.ChainOf(proven)
}

// lastForceAt returns the last force in a host's chain, or nil. One that follows Byzantine operations which no sample has shown yet
// is taken to count.
func (b *History) lastForceAt(h sim.HostID, s *Space, chain Chain) *Force {
	for _, f := range slices.Backward(b.Forces) {
		isApplied := func(x appliedCheckpoint) bool { return x.certificate == f.Op && x.until == truth.Forever }
		counts := !f.Op.Resolved || slices.Contains(chain, f.Op.Proves)
		if f.Space == s && counts && slices.ContainsFunc(b.certified[h], isApplied) {
			return f
		}
	}
	return nil
}

// hasLapsed reports whether an owner signed an operation behind a departure that a chain makes final before it.
func (s *Space) hasLapsed(o *Operation, chain Chain) bool {
	return len(chain) > 0 && s.history.Resolve(o) && o.Index > 0 && s.IsByFormerOwner(o, chain[chain.Height(o)-1])
}
