package gossip

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

const (
	maxAwaited = 1024        // announcements of one peer that are waited for at once (I16); reconciliation finds the rest
	doubtFor   = time.Minute // after a peer withheld what it had announced
)

// Topic is the broadcast in one space, as its strategy sees it.
type Topic struct {
	Space op.SpaceID
	Peers []*Peer // oldest first; not to be changed

	node      *Broadcast
	log       *journal.Log
	strategy  Strategy
	next      int                      // the first entry that was not looked at
	done      []uint64                 // a bit for each entry: it was spread
	rumours   map[wire.ShortID]*Rumour // announced, or brought and waiting for their causes
	deadlines []deadline               // ascending
	doubts    []doubt                  // likewise; maxRetained at most
}

// doubt says until when a peer's announcements, over any link, keep nobody from asking others.
type doubt struct {
	peer  step.Addr
	until time.Duration
}

// deadline is void once its rumour has another, or none.
type deadline struct {
	at     time.Duration
	rumour *Rumour
}

// Now is the node's monotonic time.
func (t *Topic) Now() time.Duration { return t.node.now }

// Timeout is that of the node's Policy.
func (t *Topic) Timeout() time.Duration { return t.node.policy.Timeout }

// Rand is the node's randomness.
func (t *Topic) Rand() *rand.Rand { return t.node.random }

// Send sends a frame, such as a Graft or a Prune, ahead of all that waits.
func (t *Topic) Send(p *Peer, f wire.Frame) {
	t.node.overlay.Send(p.Link, step.Reliable, f, t.node.out)
}

// Pinned tells whether a peer is a beacon or an anchor of this node.
func (t *Topic) Pinned(p *Peer) bool { return t.node.overlay.Pinned(p.Link) }

// Outbound tells whether this node chose a peer itself.
func (t *Topic) Outbound(p *Peer) bool { return t.node.overlay.Chose(p.Link, t.Space) }

// Learn adds some of the peers whom another named to the passive view, from which the overlay fills free places.
func (t *Topic) Learn(peers ...step.Addr) { t.node.overlay.Hearsay(t.Space, peers...) }

// Offered lists the missing operations that a peer announced and for which no answer is still hoped, oldest first.
func (t *Topic) Offered(p *Peer) (ids []wire.ShortID) {
	for _, d := range t.deadlines {
		if r := d.rumour; r.due == d.at && r.brought == nil && (r.asked == nil || r.due <= t.Now()) && r.offer(p) >= 0 {
			ids = append(ids, r.ID)
		}
	}
	return ids
}

// Ask asks a peer for operations, as far as it announced them and they are missing. They are waited for anew.
func (t *Topic) Ask(p *Peer, ids ...wire.ShortID) {
	for _, id := range ids {
		r := t.rumours[id]
		if r == nil || r.brought != nil || r.offer(p) < 0 {
			continue
		}
		r.asked = p
		t.await(r)
		p.wants = append(p.wants, wire.Mention{ID: id, Hops: r.Offers[r.offer(p)].Hops})
		t.node.wake(p)
	}
}

func (t *Topic) peer(l *overlay.Link) *Peer {
	if i := slices.IndexFunc(t.Peers, func(p *Peer) bool { return p.Link == l }); i >= 0 {
		return t.Peers[i]
	}
	return nil
}

// inherit charges a peer that comes back with what it announced before it left, or it could renew its share at will (I16).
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

// tell tells the strategy of a peer, if it is one.
func (t *Topic) tell(kind EventKind, p *Peer, id wire.ShortID) {
	if p != nil && !p.gone {
		t.strategy.Hear(t, Event{Kind: kind, Peer: p, ID: id})
	}
}

// announced begins to wait for an operation that is missing, or notes one more who has it.
func (t *Topic) announced(p *Peer, m wire.Mention) {
	if _, has := t.log.Find(m.ID); has {
		p.cancel(m.ID)
		return
	}
	r, known := t.rumours[m.ID]
	if p.awaited >= maxAwaited || known && r.offer(p) >= 0 {
		return
	}
	if !known {
		r = &Rumour{ID: m.ID}
	}
	p.awaited++
	if r.Offers = append(r.Offers, Offer{p, m.Hops}); !known {
		t.await(r)
		t.tell(Announced, p, m.ID)
	}
}

// arrived looks at what became of an operation that the journal was just offered.
func (t *Topic) arrived(p *Peer, x wire.Payload) {
	o, err := t.node.store.Open(x.Op)
	if err != nil {
		t.tell(Invalid, p, wire.ShortID{})
		return
	}
	id := shortID(o.ID)
	e, admitted := t.log.Get(o.ID)
	switch r := t.rumours[id]; {
	case !admitted && !t.log.Waiting(o.ID):
		t.tell(Invalid, p, id)
	case admitted && t.passed(e) || r != nil && r.brought != nil:
		if p != nil {
			p.cancel(id)
		}
		t.tell(Duplicate, p, id)
	default:
		if r == nil {
			r = &Rumour{ID: id}
		}
		r.brought, r.From, r.Hops, r.Stray = o, p, x.Hops, x.Hops == 0
		if admitted {
			t.spread(r, e)
			t.admitted()
		} else {
			t.await(r)
		}
	}
}

// admitted spreads what waited for its causes and has them now, and waits no more for what came in another way.
func (t *Topic) admitted() {
	for ; t.next < t.log.Count(); t.next++ {
		e := t.log.Entries[t.next]
		if r := t.rumours[shortID(e.Op.ID)]; r != nil && r.brought != nil {
			t.spread(r, e)
		} else if r != nil {
			t.forget(r)
		}
	}
}

func (t *Topic) passed(e *journal.Entry) bool {
	return int(e.Index/64) < len(t.done) && t.done[e.Index/64]>>(e.Index%64)&1 == 1
}

func (t *Topic) spread(r *Rumour, e *journal.Entry) {
	for int(e.Index/64) >= len(t.done) {
		t.done = append(t.done, 0)
	}
	t.done[e.Index/64] |= 1 << (e.Index % 64)
	t.forget(r)
	r.Entry, r.Offers = e, slices.DeleteFunc(r.Offers, func(o Offer) bool { return o.Peer.gone })
	if r.From != nil && r.From.gone {
		r.From = nil
	}
	t.strategy.Spread(t, r)
}

// await keeps a rumour for one timeout from now.
func (t *Topic) await(r *Rumour) {
	if due := t.Now() + t.Timeout(); due != r.due {
		r.due, t.rumours[r.ID] = due, r
		t.deadlines = append(t.deadlines, deadline{due, r})
	}
}

func (t *Topic) forget(r *Rumour) {
	for _, o := range r.Offers {
		o.Peer.awaited--
	}
	r.due = 0
	delete(t.rumours, r.ID)
}

// expire attends to what is overdue, and returns after what time the next will be; 0 is never.
func (t *Topic) expire() time.Duration {
	for ; len(t.deadlines) > 0; t.deadlines = t.deadlines[1:] {
		switch d := t.deadlines[0]; {
		case d.rumour.due != d.at:
		case d.at > t.Now():
			return d.at - t.Now()
		case d.rumour.brought == nil:
			t.overdue(d.rumour)
		case t.log.Waiting(d.rumour.brought.ID):
			t.await(d.rumour)
		default:
			t.forget(d.rumour)
		}
	}
	return 0
}

// overdue has the next of those asked who announced a rumour. After the last it is left to reconciliation.
func (t *Topic) overdue(r *Rumour) {
	failed := r.asked
	if r.asked = nil; failed != nil {
		t.doubt(failed)
		t.tell(Withheld, failed, r.ID)
	}
	for ; r.asked == nil && r.tried < len(r.Offers); r.tried++ {
		if p := r.Offers[r.tried].Peer; p != failed {
			t.tell(Overdue, p, r.ID)
		}
	}
	if r.asked == nil {
		t.forget(r)
	}
}

func (t *Topic) doubt(p *Peer) {
	others := slices.DeleteFunc(t.doubts, func(d doubt) bool { return d.peer == p.Link.Peer || d.until <= t.Now() })
	t.doubts = append(others[max(0, len(others)+1-maxRetained):], doubt{p.Link.Peer, t.Now() + doubtFor})
}

func (t *Topic) doubted(p *Peer) bool {
	return slices.ContainsFunc(t.doubts, func(d doubt) bool { return d.peer == p.Link.Peer && t.Now() < d.until })
}
