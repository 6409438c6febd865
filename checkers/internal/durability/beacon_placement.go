package durability

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// atBeacons reports whether an operation needs receipts from beacons rather than from neighbours.
func (d *Checker) atBeacons(p *trackedOp) bool {
	return d.History.PlacementsInForce(p.op.Host, decode.ToKey(p.op.Header.Space)) != nil
}

// checkBeaconQuorum checks that w beacons of each placement in force hold an operation that its author reports as
// durable (REP-3). It returns the smallest w.
func (d *Checker) checkBeaconQuorum(at time.Duration, p *trackedOp) int {
	if d.History.HasUndecidedForce(p.op.Host, decode.ToKey(p.op.Header.Space)) {
		d.props.beaconQuorum.Skip(model.SkipUndecidedForce)
		return min(1, len(p.holders)-1) // no w is known, so receipt-quorum demands nothing either
	}
	least := d.History.Truth.Receipts
	for i, x := range d.History.PlacementsInForce(p.op.Host, decode.ToKey(p.op.Header.Space)) {
		needed := x.Acks
		if slices.Contains(x.Beacons, p.op.Host) { // its own copy is one of the quorum
			needed--
		}
		if i == 0 || needed < least {
			least = needed
		}
		d.props.beaconQuorum.Check()
		if !truth.QuorumMet(&x.Placement, func(h sim.HostID) bool {
			return slices.ContainsFunc(p.holders, func(r receipt) bool { return r.host == h })
		}) {
			d.props.beaconQuorum.Fail(report.At(at, p.op.Host).Event(p.event).Ops(p.op.ID),
				"host %d reported operation %s as durable before %d of the beacons %v had it", p.op.Host, p.op, x.Acks, x.Beacons)
		}
	}
	return least
}

// checkRetirements checks that a retirement causally follows all that was durable before the move began. A host that
// applies the retirement then has all of it, so the old beacons are no longer needed (REP-2).
func (d *Checker) checkRetirements(v sim.View) {
	for _, x := range d.History.PlacementProposals {
		if len(x.Retires) == 0 || !d.History.Resolve(x.Op) || x.Op.Index < 0 {
			continue
		}
		past, began := model.CausalClosure(x.Op), time.Duration(0)
		for _, p := range d.History.PlacementProposals {
			if p.Acks > 0 && p.Op.Space == x.Op.Space && p.Op.Index >= 0 && past.Has(p.Op.Index) {
				began = p.Op.At
			}
		}
		for _, p := range d.authored {
			if p.op.Space != x.Op.Space || p.at < 0 || p.at >= began || !truth.Speaks(d.History.Truth.Host(p.op.Host), 3, p.op.Life) {
				continue
			}
			if !past.Has(p.op.Index) && d.History.WasMovedByForce(x.Op.Space.ID, x.Op.At) {
				d.props.safeRetirement.Skip(model.SkipMovedByForce)
				continue
			}
			d.Checked++
			if past.Has(p.op.Index) {
				d.props.safeRetirement.Check()
			} else {
				d.props.safeRetirement.FailUnless(d.excuseForLoss(p, v), report.At(x.Op.At, x.Op.Host).Event(p.event).Ops(x.Op.ID, p.op.ID),
					"host %d retired beacons with operation %s, which does not follow operation %s, durable since %v", x.Op.Host, x.Op, p.op, p.at)
			}
		}
	}
}

// impliedReceipt returns a beacon's receipt for a later operation of the same host, if it has given none for p itself. given is
// the index of that one, or -1. A beacon evicts nothing, so it vouches for ancestors too. It must really have had the operation.
func (d *Checker) impliedReceipt(p *trackedOp, beacon sim.HostID, given int) (x receipt, ok bool) {
	if given >= 0 || !d.wasPlacedOn(p, beacon) {
		return x, false
	}
	for _, later := range d.authored[p.number+1:] {
		if later.op.Host != p.op.Host || decode.ToKey(later.op.Header.Space) != decode.ToKey(p.op.Header.Space) {
			continue
		}
		for _, r := range slices.Concat(later.receipts, later.earlyReceipts, later.holders) {
			if r.host == beacon && r.to == p.op.Host && p.wasSafeSince(beacon, r.at) {
				return r, true
			}
		}
	}
	return x, false
}

// wasPlacedOn reports whether a host has been a beacon of an operation's space. A round may outlast the placement that it began in.
func (d *Checker) wasPlacedOn(p *trackedOp, h sim.HostID) bool {
	space := d.History.SpaceByID[decode.ToKey(p.op.Header.Space)]
	names := func(x truth.Placement) bool { return slices.Contains(x.Beacons, h) }
	return names(d.History.Truth.Spaces[space.Number].Placement) || slices.ContainsFunc(d.History.LaterPlacements(space), names)
}
