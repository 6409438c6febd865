package checkers

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// Reserve is the spare beacons of a space (REP-2).
type Reserve struct {
	Spares []sim.HostID
	After  time.Duration // of silence, a beacon is replaced
	Owners []sim.HostID  // whose nodes do that
}

// replacements judges the moves that nobody asked for: spares take the places of beacons that a fault has kept from the owner for as long
// as the scenario says, without a pause in which they would have answered. Nothing else changes.
func (d *durability) replacements() {
	made, rivals, mistaken := 0, 0, 0
	for _, x := range d.placings {
		if x.replaces == nil {
			continue
		}
		made++
		d.checked++
		r, o := &d.truth.Spaces[d.byID[array(x.op.head.Space)].number].Reserve, x.op
		if len(x.Beacons) != len(x.replaces.Beacons) || x.Acks != x.replaces.Acks {
			d.fail(o.at, "", "host %d makes %d of the beacons %v a quorum, unasked, in place of %d of %v", o.host, x.Acks, x.Beacons, x.replaces.Acks, x.replaces.Beacons)
			continue
		}
		for i, h := range x.replaces.Beacons {
			switch silent := o.at - r.After; {
			case x.Beacons[i] == h:
			case !slices.Contains(r.Spares, x.Beacons[i]) || d.answered(h, o.host, silent, o.at):
				d.fail(o.at, "", "host %d replaces beacon %d by host %d; it is to take one of the spares %v, after %v of silence", o.host, h, x.Beacons[i], r.Spares, r.After)
			case d.truth.serves(h, h, silent, o.at):
				mistaken++
			}
		}
		if slices.ContainsFunc(d.placings, func(y *placing) bool { return y != x && y.replaces != nil && y.replaces.op == x.replaces.op }) {
			rivals++
		}
	}
	if made > 0 {
		d.metric("replacements of beacons", float64(made), "")
		d.metric("replacements beside another of the same placement", float64(rivals), "")
		d.metric("beacons replaced that had not failed", float64(mistaken), "")
		d.metric("samples with all copies restored", float64(d.restored), "")
	}
}

// answered tells whether a beacon must have answered an owner between two instants: it was in reach for a round, and then for half a
// round between these, for a probe and its answer.
func (d *durability) answered(beacon, owner sim.HostID, from, to time.Duration) bool {
	round := d.truth.Node.Round
	for at := from; at == from || at+round/2 <= to; at += round / 8 {
		if d.truth.serves(beacon, owner, at-round, at+round/2) {
			return true
		}
	}
	return false
}

// Sample implements sim.Checker.
func (d *durability) Sample(at time.Duration, _ sim.View) {
	for i := range d.truth.Spaces {
		for _, h := range d.truth.Spaces[i].Reserve.Owners {
			if t := d.truth.host(h); t.Honest && d.signedIn[h] == t.Identity {
				d.restores(&d.truth.Spaces[i], h, at)
			}
		}
	}
}

// restores judges that n beacons have strictly on their disks all that was durable a while ago, and that an owner needs no others (REP-2,
// REP-3). The while is the silence, a round to propose and a round to retire. It holds where she was there all that time, with a majority
// in reach, a spare for each of the others, and these down.
func (d *durability) restores(s *Space, owner sim.HostID, at time.Duration) {
	from := at - s.Reserve.After - 2*d.truth.Node.Round
	then := d.placedAt(s, from)
	near := func(h sim.HostID) bool { return d.truth.serves(h, owner, from, at) }
	dead := func(h sim.HostID) bool { return d.downs[h] > d.boots[h] && d.downs[h] <= from }
	free := func(h sim.HostID) bool { return near(h) && !slices.Contains(then.Beacons, h) }
	n, lost := len(then.Beacons), countOf(then.Beacons, dead)
	meddled := slices.ContainsFunc(d.placings, func(p *placing) bool { // by a person, or by an owner who sees otherwise
		return p.Acks > 0 && array(p.op.head.Space) == s.ID && p.op.at > from && (p.replaces == nil || p.op.host != owner && countOf(p.Beacons, near) < n)
	})
	if from < d.arrived(owner) || meddled || 2*lost >= n || countOf(then.Beacons, near)+lost < n || countOf(s.Reserve.Spares, free) < lost {
		return
	}
	for _, p := range d.inForce(owner, s.ID) {
		if 2*countOf(p.Beacons, near) <= len(p.Beacons) || slices.ContainsFunc(p.Beacons, func(h sim.HostID) bool { return !near(h) && !dead(h) }) {
			return
		}
		whole := countOf(p.Beacons, func(h sim.HostID) bool {
			return !dead(h) && !slices.ContainsFunc(d.order, func(x *promise) bool {
				return x.at >= 0 && x.at < from && array(x.op.head.Space) == s.ID && !x.safe.has(int(h))
			})
		})
		if d.checked++; whole < len(p.Beacons) {
			d.fail(at, "", "host %d still rests space %s on the beacons %v, of which %d are up with all that was durable at %v, though spares were in reach since", owner, s.Name, p.Beacons, whole, from)
		}
	}
	d.restored += min(lost, 1)
}

// placedAt is the placement of a space that was proposed last before an instant.
func (d *durability) placedAt(s *Space, at time.Duration) Placement {
	for _, p := range slices.Backward(d.placings) {
		if p.Acks > 0 && array(p.op.head.Space) == s.ID && p.op.at <= at {
			return p.Placement
		}
	}
	return s.Placement
}

// arrived is when somebody last signed in at a host.
func (b *book) arrived(h sim.HostID) time.Duration {
	for _, r := range slices.Backward(b.order) {
		if r.host == h && r.do == "sign_in" {
			return r.at
		}
	}
	return forever
}

func countOf[T any](hosts []T, so func(T) bool) (n int) {
	for _, h := range hosts {
		if so(h) {
			n++
		}
	}
	return n
}
