package gossip

import (
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Queues tells how full those of the broadcast are; a node without one has none.
func (b *Broadcast) Queues(tell step.Gauge) {
	if b == nil {
		return
	}
	var bytes, haves, awaited, rumours, doubts int
	for _, t := range b.topics {
		rumours, doubts = max(rumours, len(t.rumours)), max(doubts, len(t.doubts))
		for _, p := range t.Peers {
			bytes, haves, awaited = max(bytes, p.bytes), max(haves, len(p.haves)), max(awaited, p.awaited)
		}
	}
	tell("broadcast.outbox-bytes", bytes, maxQueued)
	tell("broadcast.announcements", haves, maxAwaited)
	tell("broadcast.awaited", awaited, maxAwaited)
	tell("broadcast.rumours", rumours, 0)
	tell("broadcast.doubts", doubts, maxRetained)
}

// Queues tells how full those of reconciliation are; a node without it has none.
func (r *Reconciler) Queues(tell step.Gauge) {
	if r == nil {
		return
	}
	var accounts, wanted, cells int
	for _, s := range r.spaces {
		accounts = max(accounts, len(s.accounts))
		for _, p := range s.partners {
			wanted = max(wanted, len(p.wanted))
			if x := p.supplier; x != nil && x.supply != nil && x.decoder != nil {
				cells = max(cells, x.decoder.Len())
			}
		}
	}
	tell("reconcile.accounts", accounts, 0)
	tell("reconcile.wanted", wanted, maxWanted)
	tell("reconcile.cells", cells, wire.MaxCells)
}
