package durability

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// checkReplacements checks the placement changes that no client requested. A spare may replace only a beacon that
// faults have kept from the owner for the scenario's timeout, with no gap in which it would have answered. Nothing else
// may change.
func (d *Checker) checkReplacements() {
	made, concurrent, mistaken := 0, 0, 0
	for _, x := range d.History.PlacementProposals {
		if x.Replaces == nil {
			continue
		}
		d.props.validReplacement.Check()
		made++
		d.Checked++
		r, o := &d.History.Truth.Spaces[d.History.SpaceByID[decode.ToKey(x.Op.Header.Space)].Number].Reserve, x.Op
		if len(x.Beacons) != len(x.Replaces.Beacons) || x.Acks != x.Replaces.Acks {
			d.props.validReplacement.Fail(report.At(o.At, o.Host).Ops(o.ID).
				Want("%d of %v", x.Replaces.Acks, x.Replaces.Beacons).Got("%d of %v", x.Acks, x.Beacons),
				"host %d changed the size of the placement or its quorum in an automatic replacement", o.Host)
			continue
		}
		for i, h := range x.Replaces.Beacons {
			where := report.At(o.At, o.Host, x.Beacons[i], h).Ops(o.ID)
			switch silent := o.At - r.After; {
			case x.Beacons[i] == h:
			case !slices.Contains(r.Spares, x.Beacons[i]):
				d.props.validReplacement.Fail(where,
					"host %d replaced beacon %d with host %d, which is not among the spares %v", o.Host, h, x.Beacons[i], r.Spares)
			case d.mustHaveAnswered(h, o.Host, silent, o.At, nil):
				stalled := !d.mustHaveAnswered(h, o.Host, silent, o.At, d.History.Conns.Stalls.Between(h, o.Host, o.At))
				d.props.validReplacement.FailUnless(d.props.excuses.stalled.If(stalled), where,
					"host %d replaced beacon %d with host %d before %v of silence", o.Host, h, x.Beacons[i], r.After)
			case d.History.Truth.Reachable(h, h, silent, o.At):
				mistaken++
			}
		}
		if slices.ContainsFunc(d.History.PlacementProposals, func(y *model.PlacementProposal) bool {
			return y != x && y.Replaces != nil && y.Replaces.Op == x.Replaces.Op
		}) {
			concurrent++
		}
	}
	if made > 0 {
		d.Metric("replacements of beacons", float64(made), "")
		d.Metric("replacements beside another of the same placement", float64(concurrent), "")
		d.Metric("beacons replaced that had not failed", float64(mistaken), "")
		d.Metric("samples with all copies restored", float64(d.restored), "")
	}
}

// mustHaveAnswered reports whether a beacon must have answered an owner between two times: it was reachable for a
// round, and then for half a round within that interval, enough for a probe and its reply. None of the stalls may fall
// into that time.
func (d *Checker) mustHaveAnswered(beacon, owner sim.HostID, from, to time.Duration, stalls []truth.Pause) bool {
	if to < d.firstAnswerAt(beacon, owner) { // hosts count as reachable before the run, but had no connection
		return false
	}
	round := d.History.Truth.Node.Round
	for at := from; at == from || at+round/2 <= to; at += round / 8 {
		begin, end := at-round, at+round/2
		overlaps := func(p truth.Pause) bool { return max(p.Begin, begin) < min(p.End, end) }
		if d.History.Truth.Reachable(beacon, owner, begin, end) && !slices.ContainsFunc(stalls, overlaps) {
			return true
		}
	}
	return false
}

// firstAnswerAt returns how long an owner needs, at the start of a run, to connect to a beacon and have a probe answered.
func (d *Checker) firstAnswerAt(beacon, owner sim.HostID) time.Duration {
	const roundTrips = 11 // nine to set up a WebRTC connection, one for the handshake and one for the probe
	net := &d.History.Truth.Net
	if net.Between == nil {
		return 2 * roundTrips * net.Latency
	}
	return 2 * roundTrips * net.Between(beacon, owner)
}

// Sample implements sim.Checker.
func (d *Checker) Sample(at time.Duration, v sim.View) {
	d.sampleBudgets(at, v)
	for i := range d.History.Truth.Spaces {
		for _, h := range d.History.Truth.Spaces[i].Reserve.Owners {
			t := d.History.Truth.Host(h)
			if t.Honest && d.History.SignedIn(h) == t.Identity && d.History.Spaces[i].HasRole(t.Identity, model.RoleOwner, at) == model.Yes {
				d.checkRepair(&d.History.Truth.Spaces[i], h, at, v)
			}
		}
	}
}

// checkRepair checks that n beacons have strictly committed all that was durable a while ago, and that the owner
// depends on no others (REP-2, REP-3). That while is the silence timeout, a round to propose and a round to retire. The
// check applies if the owner was signed in throughout, a majority of the beacons was reachable, the others were down,
// and a spare was reachable for each of those.
func (d *Checker) checkRepair(s *truth.Space, owner sim.HostID, at time.Duration, v sim.View) {
	from := at - s.Reserve.After - 2*d.History.Truth.Node.Round
	then := d.placedAt(s, from)
	reachable := func(h sim.HostID) bool { return d.History.Truth.Reachable(h, owner, from, at) }
	dead := func(h sim.HostID) bool { return d.crashedAt[h] > d.bootedAt[h] && d.crashedAt[h] <= from }
	free := func(h sim.HostID) bool { return reachable(h) && !slices.Contains(then.Beacons, h) }
	n, lost := len(then.Beacons), container.CountFunc(then.Beacons, dead)
	changed := slices.ContainsFunc(d.History.PlacementProposals, func(p *model.PlacementProposal) bool {
		return p.Acks > 0 && decode.ToKey(p.Op.Header.Space) == s.ID && p.Op.At > from &&
			(p.Replaces == nil || p.Op.Host != owner && container.CountFunc(p.Beacons, reachable) < n)
	})
	var excuse *report.Excuse
	switch {
	case from < d.History.SessionAt(owner, at).From:
		d.props.beaconRepair.Skip("owner signed in recently")
		return
	case changed: // by a client, or by an owner that reaches other beacons
		d.props.beaconRepair.Skip("placement changed")
		return
	case 2*lost >= n || container.CountFunc(then.Beacons, reachable)+lost < n:
		excuse = d.props.excuses.beaconsUnreachable
	case container.CountFunc(s.Reserve.Spares, free) < lost:
		excuse = d.props.excuses.tooFewSpares
	}
	for _, p := range d.History.PlacementsInForce(owner, s.ID) {
		if 2*container.CountFunc(p.Beacons, reachable) <= len(p.Beacons) ||
			slices.ContainsFunc(p.Beacons, func(h sim.HostID) bool { return !reachable(h) && !dead(h) }) {
			excuse = cmp.Or(excuse, d.props.excuses.beaconsUnreachable)
		}
		complete := container.CountFunc(p.Beacons, func(h sim.HostID) bool { return !dead(h) && len(d.lacking(h, s, from)) == 0 })
		lacksOnly := func(isExcused func(*trackedOp) bool) bool {
			isOwed := func(x *trackedOp) bool { return !isExcused(x) }
			needsRepair := func(h sim.HostID) bool { return dead(h) || slices.ContainsFunc(d.lacking(h, s, from), isOwed) }
			return complete < len(p.Beacons) && !slices.ContainsFunc(p.Beacons, needsRepair)
		}
		isLost := func(x *trackedOp) bool { return d.isLostFor(owner, p.Beacons, x, v) }
		isOutOfReach := func(x *trackedOp) bool { return isLost(x) || wasCutOff(x, from, p.Beacons, reachable) }
		excuse = cmp.Or(excuse,
			d.props.excuses.faultyHolders.If(lacksOnly(isLost)),
			d.props.excuses.beaconsUnreachable.If(lacksOnly(isOutOfReach)))
		isDelayed := func(h sim.HostID) bool {
			peers := slices.DeleteFunc(slices.Concat(p.Beacons, s.Reserve.Spares), dead)
			return dead(h) && d.unstalledTime(owner, peers, d.crashedAt[h], at) < at-from
		}
		if excuse == nil && complete < len(p.Beacons) && slices.ContainsFunc(p.Beacons, isDelayed) {
			excuse = d.props.excuses.stalled
		}
		if excuse == nil {
			d.Checked++
		}
		if complete == len(p.Beacons) {
			d.props.beaconRepair.Check()
		} else {
			d.props.beaconRepair.FailUnless(excuse, report.At(at, owner).Space(s.ID).Want("%d", len(p.Beacons)).Got("%d", complete),
				"host %d kept space %s on the beacons %v despite its spares, and too few were up with all that was durable at %v",
				owner, s.Name, p.Beacons, from)
		}
	}
	if excuse == nil {
		d.restored += min(lost, 1)
	}
}

// lacking returns the operations of a space that were durable before a given time, and that a host has not strictly committed.
func (d *Checker) lacking(h sim.HostID, s *truth.Space, before time.Duration) (ops []*trackedOp) {
	for _, x := range d.authored {
		if x.at >= 0 && x.at < before && !x.safe.Has(int(h)) && decode.ToKey(x.op.Header.Space) == s.ID {
			ops = append(ops, x)
		}
	}
	return ops
}

// isLostFor reports whether faults have taken a durable operation from its holders, and neither an owner nor its beacons have a copy.
// The same goes for one whose ancestor was taken, because no host can apply it or pass it on.
func (d *Checker) isLostFor(owner sim.HostID, beacons []sim.HostID, x *trackedOp, v sim.View) bool {
	if d.excuseForLoss(x, v) == nil {
		return false
	}
	hasNoCopy := func(p *trackedOp) bool {
		hasCopy := func(h sim.HostID) bool { return p.safe.Has(int(h)) }
		return !hasCopy(owner) && !slices.ContainsFunc(beacons, hasCopy)
	}
	if hasNoCopy(x) {
		return true
	}
	if !d.History.Resolve(x.op) || x.op.Index < 0 {
		return false
	}
	return slices.ContainsFunc(x.op.Space.PastOf(x.op).Members(), func(i int) bool {
		ancestor := d.tracked[x.op.Space.Ops[i].ID]
		return ancestor != nil && len(ancestor.lostAt) > 0 && hasNoCopy(ancestor)
	})
}

// wasCutOff reports whether at some time an operation was only on hosts that are neither reachable nor among some beacons. It has then
// become durable under another placement, such as one that was forced behind a partition. Later copies have had no time to spread.
func wasCutOff(x *trackedOp, at time.Duration, beacons []sim.HostID, reachable func(sim.HostID) bool) bool {
	holders := slices.DeleteFunc(x.safe.Members(), func(h int) bool { return x.safeAt[sim.HostID(h)] > at })
	isNear := func(h int) bool { return reachable(sim.HostID(h)) || slices.Contains(beacons, sim.HostID(h)) }
	return len(holders) > 0 && !slices.ContainsFunc(holders, isNear)
}

// unstalledTime returns for how long since some time the worst of a host's links to some peers was not stalled.
func (d *Checker) unstalledTime(h sim.HostID, peers []sim.HostID, since, now time.Duration) time.Duration {
	least := now - since
	for _, peer := range peers {
		least = min(least, d.History.Conns.Stalls.Clock(h, peer, now).Elapsed(since, now))
	}
	return least
}

// placedAt returns the last placement of a space that was proposed by a given time.
func (d *Checker) placedAt(s *truth.Space, at time.Duration) truth.Placement {
	for _, p := range slices.Backward(d.History.PlacementProposals) {
		if p.Acks > 0 && decode.ToKey(p.Op.Header.Space) == s.ID && p.Op.At <= at {
			return p.Placement
		}
	}
	return s.Placement
}
