package gossip

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

const suspicionPeriod = time.Minute // after a peer withheld an operation that it had announced

// Topic is the broadcast in one space, as its strategy sees it.
type Topic struct {
	Space op.SpaceID
	Peers []*Peer // oldest first; read-only

	node       *Broadcast
	log        *journal.Log
	strategy   Strategy
	next       int                      // the first entry not yet processed
	done       entrySet                 // the entries that were spread
	rumours    map[wire.ShortID]*Rumour // announced, or received and waiting for their parents
	deadlines  []deadline               // sorted by time
	suspicions []suspicion              // sorted by time; at most maxRetained
}

// suspicion is a period in which a peer's announcements, on any link, do not stop this node from asking others.
type suspicion struct {
	peer  step.Addr
	until time.Duration
}

// deadline is a rumour's timeout. It is stale if the rumour's due time has changed or was cleared.
type deadline struct {
	at     time.Duration
	rumour *Rumour
}

// Now returns the node's monotonic time.
func (t *Topic) Now() time.Duration { return t.node.now }

// Timeout returns the timeout of the node's Policy.
func (t *Topic) Timeout() time.Duration { return t.node.policy.Timeout }

// Rand returns the node's random source.
func (t *Topic) Rand() *rand.Rand { return t.node.random }

// Send sends a frame, such as a Graft or a Prune, ahead of everything queued.
func (t *Topic) Send(p *Peer, f wire.Frame) {
	t.node.overlay.Send(p.Link, step.Reliable, f, t.node.out)
}

// Pinned reports whether a peer is a beacon or an anchor of this node.
func (t *Topic) Pinned(p *Peer) bool { return t.node.overlay.Pinned(p.Link) }

// Outbound reports whether this node chose the peer itself.
func (t *Topic) Outbound(p *Peer) bool { return t.node.overlay.Chose(p.Link, t.Space) }

// Learn adds some of the peers that a neighbour suggested to the passive view, from which the overlay fills free slots.
func (t *Topic) Learn(peers ...step.Addr) { t.node.overlay.Hearsay(t.Space, peers...) }

// Offered returns, oldest first, the missing operations that a peer announced and for which no request is outstanding.
func (t *Topic) Offered(p *Peer) (ids []wire.ShortID) {
	for _, d := range t.deadlines {
		if r := d.rumour; r.due == d.at && r.received == nil && (r.asked == nil || r.due <= t.Now()) && r.offerIndex(p) >= 0 {
			ids = append(ids, r.ID)
		}
	}
	return ids
}

// Ask requests from a peer those of the operations that it announced and that are still missing, and restarts their
// timeouts.
func (t *Topic) Ask(p *Peer, ids ...wire.ShortID) {
	for _, id := range ids {
		r := t.rumours[id]
		if r == nil || r.received != nil || r.offerIndex(p) < 0 {
			continue
		}
		r.asked = p
		t.await(r)
		p.wants = append(p.wants, wire.Mention{ID: id, Hops: r.Offers[r.offerIndex(p)].Hops})
		t.node.markBusy(p)
	}
}

func (t *Topic) peer(l *overlay.Link) *Peer {
	if i := slices.IndexFunc(t.Peers, func(p *Peer) bool { return p.Link == l }); i >= 0 {
		return t.Peers[i]
	}
	return nil
}

// inherit charges a returning peer for what it announced before it left. Otherwise it could reset its limit by
// reconnecting (I16).
func (t *Topic) inherit(p *Peer) {
	for _, d := range t.deadlines {
		for i, o := range d.rumour.Offers {
			if d.rumour.due == d.at && o.Peer.gone && o.Peer.Link.Peer == p.Link.Peer {
				d.rumour.Offers[i].Peer = p
				p.awaited++
			}
		}
	}
}

// notify sends the strategy an event about a peer, unless the peer is nil or has left.
func (t *Topic) notify(kind EventKind, p *Peer, id wire.ShortID) {
	if p != nil && !p.gone {
		t.strategy.Hear(t, Event{Kind: kind, Peer: p, ID: id})
	}
}

// onAnnounced starts waiting for a missing operation, or records another peer that has it.
func (t *Topic) onAnnounced(p *Peer, m wire.Mention) {
	if _, has := t.log.Find(m.ID); has {
		p.cancel(m.ID)
		return
	}
	r, known := t.rumours[m.ID]
	if known && r.offerIndex(p) >= 0 {
		return
	}
	if !t.node.limits.Allows(limits.AnnouncementsLimit, p.awaited+1) { // reconciliation finds the rest (I16)
		return
	}
	if !known {
		r = &Rumour{ID: m.ID}
	}
	p.awaited++
	if r.Offers = append(r.Offers, Offer{p, m.Hops}); !known {
		t.await(r)
		t.notify(Announced, p, m.ID)
	}
}

// onArrived checks what happened to an operation that was just offered to the journal, and spreads it or notifies the
// strategy.
func (t *Topic) onArrived(p *Peer, x wire.Payload) {
	o, err := t.node.store.Open(x.Op)
	if err != nil {
		t.notify(Invalid, p, wire.ShortID{})
		return
	}
	t.onCopy(p, o, x.Hops)
}

// onCopy is onArrived for an operation that is well-formed.
func (t *Topic) onCopy(p *Peer, o *op.Operation, hops uint16) {
	id := shortID(o.ID)
	e, admitted := t.log.Get(o.ID)
	switch r := t.rumours[id]; {
	case !admitted && !t.log.Waiting(o.ID):
		t.notify(Invalid, p, id)
	case admitted && t.wasSpread(e) || r != nil && r.received != nil:
		if p != nil {
			p.cancel(id)
			if r != nil && r.received != nil {
				r.copies = append(slices.DeleteFunc(r.copies, func(q *Peer) bool { return q == p || q.gone }), p)
			}
		}
		t.notify(Duplicate, p, id)
	default:
		if r == nil {
			r = &Rumour{ID: id}
		}
		r.received, r.From, r.Hops, r.Stray = o, p, hops, hops == 0
		if admitted {
			t.spread(r, e)
			t.processAdmitted()
		} else {
			r.waited = true
			t.await(r)
			t.notify(Buffered, p, id)
		}
	}
}

// processAdmitted spreads the operations whose parents have now arrived, and stops waiting for those that came by
// another path.
func (t *Topic) processAdmitted() {
	for ; t.next < t.log.Count(); t.next++ {
		e := t.log.Entries[t.next]
		if r := t.rumours[shortID(e.Op.ID)]; r != nil && r.received != nil {
			t.spread(r, e)
		} else if r != nil {
			t.forget(r)
		}
	}
}

func (t *Topic) wasSpread(e *journal.Entry) bool { return t.done.has(e.Index) }

func (t *Topic) spread(r *Rumour, e *journal.Entry) {
	t.done.add(e.Index)
	t.forget(r)
	r.Entry, r.Offers = e, slices.DeleteFunc(r.Offers, func(o Offer) bool { return o.Peer.gone })
	if r.From != nil && r.From.gone {
		r.From = nil
	}
	t.strategy.Spread(t, r)
}

// await keeps a rumour until one timeout from now.
func (t *Topic) await(r *Rumour) {
	if due := t.Now() + t.Timeout(); due != r.due {
		r.due, t.rumours[r.ID] = due, r
		t.deadlines = append(t.deadlines, deadline{due, r})
		t.node.hasDeadlines = true
	}
}

func (t *Topic) forget(r *Rumour) {
	for _, o := range r.Offers {
		o.Peer.awaited--
	}
	r.due = 0
	delete(t.rumours, r.ID)
}

// expire handles overdue rumours and returns the delay until the next deadline, or 0 if there is none.
func (t *Topic) expire() time.Duration {
	for ; len(t.deadlines) > 0; t.deadlines = t.deadlines[1:] {
		switch d := t.deadlines[0]; {
		case d.rumour.due != d.at:
		case d.at > t.Now():
			return d.at - t.Now()
		case d.rumour.received == nil:
			t.onOverdue(d.rumour)
		case t.log.Waiting(d.rumour.received.ID):
			t.await(d.rumour)
		default:
			t.forget(d.rumour)
		}
	}
	return 0
}

// onOverdue lets the strategy ask the next peer that announced a rumour. After the last one, the operation is left to
// reconciliation.
func (t *Topic) onOverdue(r *Rumour) {
	failed := r.asked
	if r.asked = nil; failed != nil {
		t.suspect(failed)
		t.notify(Withheld, failed, r.ID)
	}
	for ; r.asked == nil && r.tried < len(r.Offers); r.tried++ {
		if p := r.Offers[r.tried].Peer; p != failed {
			t.notify(Overdue, p, r.ID)
		}
	}
	if r.asked == nil {
		t.forget(r)
	}
}

func (t *Topic) suspect(p *Peer) {
	others := slices.DeleteFunc(t.suspicions, func(d suspicion) bool { return d.peer == p.Link.Peer || d.until <= t.Now() })
	t.suspicions = append(others[max(0, len(others)+1-maxRetained):], suspicion{p.Link.Peer, t.Now() + suspicionPeriod})
}

func (t *Topic) suspected(p *Peer) bool {
	return slices.ContainsFunc(t.suspicions, func(d suspicion) bool { return d.peer == p.Link.Peer && t.Now() < d.until })
}
