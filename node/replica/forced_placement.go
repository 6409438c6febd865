package replica

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// A move needs a majority of the beacons on both sides, so it cannot get away from servers that are lost. A forced checkpoint
// can: while it counts, it leaves only one of the placements that it covers, the newest that has its voters and their quorum.
// If none has, the voters are the placement.

// finalPlacements is the result of a chain of checkpoints, and of the changes that they cover.
type finalPlacements struct {
	tip      *finality.Point // nil until the space has checkpoints
	active   []proposal
	replaced []proposal // by the last force, unless a change has followed it
}

// checkpoints returns the index of a space's checkpoints, or nil.
func (h *Host) checkpoints(l *journal.Log) *finality.Index {
	if h.Checkpoints == nil {
		return nil
	}
	return h.Checkpoints(l)
}

// followCheckpoints brings the final placements up to the latest checkpoint.
func (p *placementState) followCheckpoints(h *Host, index *finality.Index) {
	f, latest := &p.final, index.Now().Latest
	if f.tip != nil && !latest.Extends(f.tip) {
		*f = finalPlacements{active: []proposal{p.first}}
	}
	for _, point := range latest.Since(f.tip) {
		for _, c := range p.changes {
			if index.Covering(c.entry.Index) == point && !h.ByFormerOwner(p.log, c.entry) {
				f.active, f.replaced = c.applyTo(f.active), nil
			}
		}
		if forced := placementOf(point.Next); point.Term != 0 && forced.Check() == nil {
			f.active, f.replaced = []proposal{{forced, p.first.op}}, f.active
		}
		for _, x := range f.replaced { // also at later checkpoints, since voters of v0.4 hand back to the former placement
			if x.includes(point.Next) {
				f.active = []proposal{x}
			}
		}
	}
	f.tip = latest
}

func placementOf(voters op.Voters) Placement {
	p := Placement{Acks: voters.Quorum}
	for _, m := range voters.Members {
		p.Beacons = append(p.Beacons, m.Addr)
	}
	return p
}

// includes reports whether some voters are among the beacons, and have their quorum.
func (p Placement) includes(voters op.Voters) bool {
	return p.Acks == voters.Quorum && countIn(p.Beacons, placementOf(voters).Beacons) == len(voters.Members)
}
