package durability

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// quorateOp is an operation whose author has just received the last receipt that it needs.
type quorateOp struct {
	tracked *trackedOp
	key     sim.Key
	event   string
}

// countReceipts records the receipts that reach an author which has not restarted since it saved the operation. A
// receipt stays valid whatever happens to its sender, so receipts count the same whether they arrive together or apart.
func (d *Checker) countReceipts(e *sim.Event, in *step.Packet) {
	if !d.History.Truth.Host(e.Host).Honest || !d.History.Truth.Host(e.Key.Src).Honest { // a Byzantine host's frame may be one to drop
		return
	}
	f, _ := decode.OpenFrame(in.Bytes)
	for id := range f.IDs {
		p := d.tracked[id]
		if p == nil || p.op.Host != e.Host || p.at >= 0 || p.saved == 0 || p.saved < d.bootedAt[e.Host] ||
			slices.Contains(p.counted, e.Key.Src) || d.atBeacons(p) {
			continue
		}
		if p.counted = append(p.counted, e.Key.Src); len(p.counted) == d.History.Truth.Receipts {
			d.quorate[e.Host] = append(d.quorate[e.Host], quorateOp{p, e.Key, e.ID()})
		}
	}
}

// checkAcknowledged checks, at a later event of a host, that it reported operations as durable in the step that brought
// their last receipt.
func (d *Checker) checkAcknowledged(h sim.HostID, now sim.Key) {
	for _, r := range d.quorate[h] {
		if r.key == now {
			return
		}
		if d.props.ackOnLastReceipt.Check(); r.tracked.at < 0 {
			d.props.ackOnLastReceipt.Fail(report.At(r.key.At, h).Event(r.event).Ops(r.tracked.op.ID),
				"host %d received %d receipts for its operation %s and did not report it as durable", h, d.History.Truth.Receipts, r.tracked.op)
		}
	}
	d.quorate[h] = d.quorate[h][:0]
}
