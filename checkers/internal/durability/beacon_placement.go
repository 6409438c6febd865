package durability

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// atBeacons tells whether beacons, and not neighbours, are to make an operation durable.
func (d *Checker) atBeacons(p *promise) bool {
	return d.PlacementsInForce(p.op.Host, decode.ToKey(p.op.Header.Space)) != nil
}

// acknowledged judges that w beacons of each placement in force hold what its author calls durable (REP-3), and gives the least w.
func (d *Checker) acknowledged(at time.Duration, p *promise) int {
	least := d.Truth.Receipts
	for i, x := range d.PlacementsInForce(p.op.Host, decode.ToKey(p.op.Header.Space)) {
		if i == 0 || x.Acks < least {
			least = x.Acks
		}
		if !truth.QuorumMet(&x.Placement, func(h sim.HostID) bool {
			return slices.ContainsFunc(p.holders, func(r receipt) bool { return r.host == h })
		}) {
			d.Fail(at, p.event, "host %d calls operation %s durable before %d of the beacons %v have it", p.op.Host, p.op, x.Acks, x.Beacons)
		}
	}
	return least
}

// moved judges that a retirement follows all that was durable before the move began: who admits it has all that, so that the old beacons
// are needed no more (REP-2).
func (d *Checker) moved() {
	for _, x := range d.PlacementProposals {
		if len(x.Retires) == 0 || !d.Resolve(x.Op) || x.Op.Index < 0 {
			continue
		}
		past, began := model.CausalClosure(x.Op), time.Duration(0)
		for _, p := range d.PlacementProposals {
			if p.Acks > 0 && p.Op.Space == x.Op.Space && p.Op.Index >= 0 && past.Has(p.Op.Index) {
				began = p.Op.At
			}
		}
		for _, p := range d.order {
			if p.op.Space != x.Op.Space || p.at < 0 || p.at >= began || !truth.Speaks(d.Truth.Host(p.op.Host), 3, p.op.Life) {
				continue
			}
			if d.Checked++; !past.Has(p.op.Index) {
				d.Fail(x.Op.At, p.event, "host %d retires beacons by operation %s, which does not follow operation %s, durable since %v", x.Op.Host, x.Op, p.op, p.at)
			}
		}
	}
}
