package durability

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// receipted is an operation of which its author was just brought the last receipt that it needs.
type receipted struct {
	promise *promise
	key     sim.Key
	event   string
}

// count takes in receipts that an author is brought, in the life in which it saved the operation: whoever gave one holds the
// operation, whatever becomes of them later, so that receipts given one after the other count like those given at once.
func (d *Checker) count(e *sim.Event, in *step.Packet) {
	if !d.Truth.Host(e.Host).Honest {
		return
	}
	f, _ := decode.OpenFrame(in.Bytes)
	for id := range f.IDs {
		p := d.tracks[id]
		if p == nil || p.op.Host != e.Host || p.at >= 0 || p.saved == 0 || p.saved < d.boots[e.Host] || slices.Contains(p.counted, e.Key.Src) || d.atBeacons(p) {
			continue
		}
		if p.counted = append(p.counted, e.Key.Src); len(p.counted) == d.Truth.Receipts {
			d.enough[e.Host] = append(d.enough[e.Host], receipted{p, e.Key, e.ID()})
		}
	}
}

// uncounted judges, at a later event of a host, that it called operations durable in the step that brought the last receipt.
func (d *Checker) uncounted(h sim.HostID, now sim.Key) {
	for _, r := range d.enough[h] {
		if r.key == now {
			return
		}
		if r.promise.at < 0 {
			d.Fail(r.key.At, r.event, "host %d was given receipts for its operation %s by %d others, and does not call it durable", h, r.promise.op, d.Truth.Receipts)
		}
	}
	d.enough[h] = d.enough[h][:0]
}
