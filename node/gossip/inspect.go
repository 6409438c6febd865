package gossip

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Queues reports the sizes of the broadcast's queues. A nil Broadcast reports nothing.
func (b *Broadcast) Queues(report step.Gauge) {
	if b == nil {
		return
	}
	var bytes, haves, awaited, rumours, doubts, leaders, departed int
	for _, t := range b.topics {
		rumours, doubts = max(rumours, len(t.rumours)), max(doubts, len(t.suspicions))
		awaited = max(awaited, t.mostOffers())
		switch s := t.strategy.(type) {
		case *Plumtree:
			leaders = max(leaders, len(s.leaders))
		case *GossipSub:
			departed = max(departed, s.scores.departed, len(s.scores.backoffs))
		}
		for _, p := range t.Peers {
			bytes, haves, awaited = max(bytes, p.bytes), max(haves, len(p.haves)), max(awaited, p.awaited)
		}
	}
	report("broadcast.outbox-bytes", bytes, maxQueued)
	report("broadcast.announcements", haves, b.limits.Of(limits.AnnouncementsLimit))
	report("broadcast.awaited", awaited, b.limits.Of(limits.AnnouncementsLimit))
	report("broadcast.rumours", rumours, 0)
	report("broadcast.doubts", doubts, maxRetained)
	report("broadcast.leaders", leaders, b.limits.Of(limits.TreeLeadersLimit))
	report("broadcast.scores", departed, maxRetained)
}

// mostOffers returns the most pending announcements of one address, counting those that it made on earlier links.
func (t *Topic) mostOffers() (most int) {
	offers := map[step.Addr]int{}
	for _, d := range t.deadlines {
		if d.rumour.due != d.at {
			continue
		}
		for _, o := range d.rumour.Offers {
			offers[o.Peer.Link.Peer]++
			most = max(most, offers[o.Peer.Link.Peer])
		}
	}
	return most
}

// Queues reports the sizes of the reconciler's queues. A nil Reconciler reports nothing.
func (r *Reconciler) Queues(report step.Gauge) {
	if r == nil {
		return
	}
	var accounts, partners, wanted, cells int
	for _, s := range r.spaces {
		accounts, partners = max(accounts, len(s.records)), max(partners, len(s.partners))
		for _, p := range s.partners {
			wanted = max(wanted, len(p.wanted))
			if x := p.server; x != nil && x.pullSession != nil && x.decoder != nil {
				cells = max(cells, x.decoder.Len())
			}
		}
	}
	report("reconcile.accounts", accounts, 0)
	report("reconcile.partners", partners, 0)
	report("reconcile.wanted", wanted, r.g.cfg.Limits.Of(limits.WantedOpsLimit))
	report("reconcile.cells", cells, wire.MaxCells)
}
