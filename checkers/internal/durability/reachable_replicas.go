package durability

import (
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// peerState is one host's own view of the peers that it is connected to and has lost.
type peerState struct {
	since    map[sim.HostID]time.Duration   // the first handshake with each connected peer
	lost     map[sim.HostID][]time.Duration // when it lost each peer, ascending
	maxPeers int                            // the greatest size of since
	awaiting []*trackedOp                   // operations saved since the boot that lack receipts

	activeView []viewEntry // of all spaces, from node release 3 on
	maxActive  int         // the greatest length of activeView
}

// viewEntry is a neighbour in the active view of a space.
type viewEntry struct {
	peer  sim.HostID
	space decode.Key
	conn  int64
	since time.Duration
}

// receiptSource is a host that can give a receipt when an operation is saved: an honest neighbour that replicates its
// space.
type receiptSource struct {
	host        sim.HostID
	handshakeAt time.Duration

	// Each is 0 until it happens.
	askedAt    time.Duration // the first request for a receipt reached it
	appliedAt  time.Duration // it first applied the operation
	declinedAt time.Duration // it last had no room for the operation or the request
}

// source returns a host's entry among the receipt sources, or nil. p may be nil.
func (p *trackedOp) source(h sim.HostID) *receiptSource {
	if p == nil {
		return nil
	}
	for i := range p.receiptSources {
		if p.receiptSources[i].host == h {
			return &p.receiptSources[i]
		}
	}
	return nil
}

// noteDeclined records that a host had no room for the operation, or for a request for its receipt.
func (p *trackedOp) noteDeclined(h sim.HostID, at time.Duration) {
	if w := p.source(h); w != nil {
		w.declinedAt = at
	} else if p != nil {
		p.laterDeclines = append(p.laterDeclines, receipt{host: h, at: at})
	}
}

// trackConnections follows the events that end a host's connections.
func (d *Checker) trackConnections(e *sim.Event) {
	n, ended := &d.peers[e.Host], d.History.Conns.Record(e).Ended
	if len(ended) > 0 || e.Kind == sim.OnCrash {
		d.checkReceiptRequests(e.Host, e.Key.At)
	}
	for _, c := range ended {
		if c.Up && d.History.Conns.To(e.Host, c.Peer) == nil {
			n.lose(c.Peer, e.Key.At)
		}
	}
	if e.Kind == sim.OnCrash {
		n.awaiting, n.activeView = nil, nil
	} else if len(ended) > 0 {
		d.cancelOwed(e.Host, "connection closed", func(x *owedReceipt) bool { return x.conn == ended[0].ID })
	}
}

// onViewChange records a change of an active view. A peer that leaves the view is lost as a receipt source, even if the
// connection lingers.
func (d *Checker) onViewChange(e *sim.Event, note *step.Note) {
	n, peer := &d.peers[e.Host], sim.HostOf(note.Peer)
	if note.N > 0 {
		n.activeView = append(n.activeView, viewEntry{peer, note.Op, note.N, e.Key.At})
		n.maxActive = max(n.maxActive, len(n.activeView))
		return
	}
	d.checkReceiptRequests(e.Host, e.Key.At)
	n.activeView = slices.DeleteFunc(n.activeView, func(c viewEntry) bool { return c.conn == -note.N && c.space == note.Op })
	n.lost[peer] = append(n.lost[peer], e.Key.At)
}

// askable reports whether, and since when, the author of an operation must ask a connected peer for a receipt. From
// node release 3 on it asks only its active view, and no neighbour if the space has beacons.
func (d *Checker) askable(p *trackedOp, peer sim.HostID) (since time.Duration, is bool) {
	author, space := p.op.Host, decode.ToKey(p.op.Header.Space)
	n, h := &d.peers[author], d.History.Truth.Host(peer)
	if !h.Honest || !slices.Contains(h.Spaces, space) || d.atBeacons(p) {
		return 0, false
	}
	if i := slices.IndexFunc(n.activeView, func(c viewEntry) bool { return c.peer == peer && c.space == space }); i >= 0 {
		return n.activeView[i].since, true
	}
	return n.since[peer], !truth.Speaks(d.History.Truth.Host(author), 3, d.History.Lives[author]) || !truth.Speaks(h, 3, d.History.Lives[peer])
}

// onHandshake records a peer's handshake.
func (n *peerState) onHandshake(peer sim.HostID, at time.Duration) {
	if _, before := n.since[peer]; !before {
		n.since[peer] = at
		n.maxPeers = max(n.maxPeers, len(n.since))
	}
}

// lose records the end of the last connection to a peer.
func (n *peerState) lose(peer sim.HostID, at time.Duration) {
	delete(n.since, peer)
	n.lost[peer] = append(n.lost[peer], at)
}

// lostBetween reports whether the host lost a peer between two times.
func (n *peerState) lostBetween(peer sim.HostID, from, to time.Duration) bool {
	return slices.ContainsFunc(n.lost[peer], func(at time.Duration) bool { return at >= from && at <= to })
}

// receiptSources lists the hosts that can give receipts for an operation that is being saved.
func (d *Checker) receiptSources(p *trackedOp) (all []receiptSource) {
	since := d.peers[p.op.Host].since
	for _, peer := range slices.Sorted(maps.Keys(since)) {
		if from, is := d.askable(p, peer); is {
			all = append(all, receiptSource{host: peer, handshakeAt: from})
		}
	}
	return all
}

// enoughSources reports whether enough receipt sources have disk space and stay reachable until an operation is due.
func (d *Checker) enoughSources(p *trackedOp, due time.Duration) bool {
	n := 0
	for _, w := range p.receiptSources {
		if d.lasts(p, w, due) && d.History.Truth.Works(w.host, truth.WritableDisk, p.saved, due) {
			n++
		}
	}
	return n >= d.History.Truth.Receipts
}

// isAmongFullDisks reports whether an operation is not durable at the end because of its author's neighbours, the only hosts
// that it asks.
func (d *Checker) isAmongFullDisks(p *trackedOp, end sim.End) bool {
	if p.at >= 0 || d.atBeacons(p) {
		return false
	}
	staysFull := func(h sim.HostID) bool { return !d.History.Truth.Works(h, truth.DiskSpace, d.finalDeadline(p), end.At) }
	return d.peers[p.op.Host].lacksRoomAround(decode.ToKey(p.op.Header.Space), d.History.Truth.Receipts, staysFull)
}

// lacksRoomAround reports whether a host has the neighbours for some receipts in a space, but not without those that are full.
func (n *peerState) lacksRoomAround(space decode.Key, receipts int, isFull func(sim.HostID) bool) bool {
	all := container.CountFunc(n.activeView, func(x viewEntry) bool { return x.space == space })
	full := container.CountFunc(n.activeView, func(x viewEntry) bool { return x.space == space && isFull(x.peer) })
	return all >= receipts && all-full < receipts
}

// lasts reports whether a receipt source stays reachable until a time: neither side loses the other or is retired, and no partition
// separates them.
func (d *Checker) lasts(p *trackedOp, w receiptSource, until time.Duration) bool {
	author := p.op.Host
	lost := d.peers[author].lostBetween(w.host, p.saved, until) || d.peers[w.host].lostBetween(author, w.handshakeAt, until)
	retired := d.History.Truth.WasRetired(author, p.saved, until) || d.History.Truth.WasRetired(w.host, p.saved, until)
	return !lost && !retired && !d.History.Truth.Partitioned(author, w.host, p.saved, until)
}
