package durability

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// replacements judges the moves that nobody asked for: spares take the places of beacons that a fault has kept from the owner for as long
// as the scenario says, without a pause in which they would have answered. Nothing else changes.
func (d *Checker) replacements() {
	made, rivals, mistaken := 0, 0, 0
	for _, x := range d.PlacementProposals {
		if x.Replaces == nil {
			continue
		}
		made++
		d.Checked++
		r, o := &d.Truth.Spaces[d.SpaceByID[decode.ToKey(x.Op.Header.Space)].Number].Reserve, x.Op
		if len(x.Beacons) != len(x.Replaces.Beacons) || x.Acks != x.Replaces.Acks {
			d.Fail(o.At, "", "host %d makes %d of the beacons %v a quorum, unasked, in place of %d of %v", o.Host, x.Acks, x.Beacons, x.Replaces.Acks, x.Replaces.Beacons)
			continue
		}
		for i, h := range x.Replaces.Beacons {
			switch silent := o.At - r.After; {
			case x.Beacons[i] == h:
			case !slices.Contains(r.Spares, x.Beacons[i]) || d.answered(h, o.Host, silent, o.At):
				d.Fail(o.At, "", "host %d replaces beacon %d by host %d; it is to take one of the spares %v, after %v of silence", o.Host, h, x.Beacons[i], r.Spares, r.After)
			case d.Truth.Reachable(h, h, silent, o.At):
				mistaken++
			}
		}
		if slices.ContainsFunc(d.PlacementProposals, func(y *model.PlacementProposal) bool {
			return y != x && y.Replaces != nil && y.Replaces.Op == x.Replaces.Op
		}) {
			rivals++
		}
	}
	if made > 0 {
		d.Metric("replacements of beacons", float64(made), "")
		d.Metric("replacements beside another of the same placement", float64(rivals), "")
		d.Metric("beacons replaced that had not failed", float64(mistaken), "")
		d.Metric("samples with all copies restored", float64(d.restored), "")
	}
}

// answered tells whether a beacon must have answered an owner between two instants: it was in reach for a round, and then for half a
// round between these, for a probe and its answer.
func (d *Checker) answered(beacon, owner sim.HostID, from, to time.Duration) bool {
	round := d.Truth.Node.Round
	for at := from; at == from || at+round/2 <= to; at += round / 8 {
		if d.Truth.Reachable(beacon, owner, at-round, at+round/2) {
			return true
		}
	}
	return false
}

// Sample implements sim.Checker.
func (d *Checker) Sample(at time.Duration, _ sim.View) {
	for i := range d.Truth.Spaces {
		for _, h := range d.Truth.Spaces[i].Reserve.Owners {
			if t := d.Truth.Host(h); t.Honest && d.SignedIn[h] == t.Identity {
				d.restores(&d.Truth.Spaces[i], h, at)
			}
		}
	}
}

// restores judges that n beacons have strictly on their disks all that was durable a while ago, and that an owner needs no others (REP-2,
// REP-3). The while is the silence, a round to propose and a round to retire. It holds where she was there all that time, with a majority
// in reach, a spare for each of the others, and these down.
func (d *Checker) restores(s *truth.Space, owner sim.HostID, at time.Duration) {
	from := at - s.Reserve.After - 2*d.Truth.Node.Round
	then := d.placedAt(s, from)
	near := func(h sim.HostID) bool { return d.Truth.Reachable(h, owner, from, at) }
	dead := func(h sim.HostID) bool { return d.downs[h] > d.boots[h] && d.downs[h] <= from }
	free := func(h sim.HostID) bool { return near(h) && !slices.Contains(then.Beacons, h) }
	n, lost := len(then.Beacons), container.CountFunc(then.Beacons, dead)
	meddled := slices.ContainsFunc(d.PlacementProposals, func(p *model.PlacementProposal) bool { // by a person, or by an owner who sees otherwise
		return p.Acks > 0 && decode.ToKey(p.Op.Header.Space) == s.ID && p.Op.At > from && (p.Replaces == nil || p.Op.Host != owner && container.CountFunc(p.Beacons, near) < n)
	})
	if from < d.LastSignIn(owner) || meddled || 2*lost >= n || container.CountFunc(then.Beacons, near)+lost < n || container.CountFunc(s.Reserve.Spares, free) < lost {
		return
	}
	for _, p := range d.PlacementsInForce(owner, s.ID) {
		if 2*container.CountFunc(p.Beacons, near) <= len(p.Beacons) || slices.ContainsFunc(p.Beacons, func(h sim.HostID) bool { return !near(h) && !dead(h) }) {
			return
		}
		whole := container.CountFunc(p.Beacons, func(h sim.HostID) bool {
			return !dead(h) && !slices.ContainsFunc(d.order, func(x *promise) bool {
				return x.at >= 0 && x.at < from && decode.ToKey(x.op.Header.Space) == s.ID && !x.safe.Has(int(h))
			})
		})
		if d.Checked++; whole < len(p.Beacons) {
			d.Fail(at, "", "host %d still rests space %s on the beacons %v, of which %d are up with all that was durable at %v, though spares were in reach since", owner, s.Name, p.Beacons, whole, from)
		}
	}
	d.restored += min(lost, 1)
}

// placedAt is the placement of a space that was proposed last before an instant.
func (d *Checker) placedAt(s *truth.Space, at time.Duration) truth.Placement {
	for _, p := range slices.Backward(d.PlacementProposals) {
		if p.Acks > 0 && decode.ToKey(p.Op.Header.Space) == s.ID && p.Op.At <= at {
			return p.Placement
		}
	}
	return s.Placement
}
