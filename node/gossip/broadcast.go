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

// Policy says how a node broadcasts.
type Policy struct {
	Strategy func() Strategy // makes that of one space
	Timeout  time.Duration   // what was announced, or asked for, is waited for so long
	Batch    time.Duration   // announcements are gathered for so long; with 0 they leave at once
}

// DefaultPolicy is that of kernel 3. A thousand personal devices are up to about 1.5 s apart along a good tree, which the
// timeout must exceed.
func DefaultPolicy() Policy {
	return Policy{Strategy: func() Strategy { return &Plumtree{Survey: time.Minute} }, Timeout: 2 * time.Second, Batch: 200 * time.Millisecond}
}

// Broadcast spreads new operations over the links of protocol 3 in the active views, on the reliable channel. It goes by what it
// brought itself: an operation that a wish for a receipt or a reconciliation brought sooner is passed on when its copy comes, for
// else these would look like cycles.
type Broadcast struct {
	policy  Policy
	store   *op.Store
	journal *journal.Journal
	overlay *overlay.Overlay
	random  *rand.Rand
	topics  []*Topic
	busy    []*Peer       // those with something in their outbox
	batch   time.Duration // when announcements leave; 0 while none are gathered

	now time.Duration
	out *step.Effects

	gossip wire.Gossip
	ihave  wire.IHave
}

// NewBroadcast makes the broadcast of a node without neighbours.
func NewBroadcast(p Policy, store *op.Store, j *journal.Journal, o *overlay.Overlay, random *rand.Rand) *Broadcast {
	return &Broadcast{policy: p, store: store, journal: j, overlay: o, random: random}
}

// Begin begins a step of the node, which Flush ends. All other methods are called between the two.
func (b *Broadcast) Begin(now time.Duration, out *step.Effects) { b.now, b.out = now, out }

// Flush passes on what the step admitted, asks for what is overdue, and sends what credit allows. It returns after what times
// it wants another step, for announcements and for what is awaited; 0 is never. Neither time moves forward until it has come.
func (b *Broadcast) Flush() (announce, overdue time.Duration) {
	for _, t := range b.topics {
		t.admitted()
		if wait := t.expire(); wait > 0 && (overdue == 0 || wait < overdue) {
			overdue = wait
		}
	}
	b.send()
	b.out = nil // the containers are the world's
	return max(0, b.batch-b.now), overdue
}

// topic is that of a space, or nil where it never had a peer.
func (b *Broadcast) topic(space op.SpaceID) *Topic {
	for _, t := range b.topics {
		if t.Space == space {
			return t
		}
	}
	return nil
}

// Changed is told that a link entered or left the active view of a space.
func (b *Broadcast) Changed(l *overlay.Link, space op.SpaceID, up bool) {
	t, log := b.topic(space), b.journal.Log(space)
	if l.Version < wire.V3 || log == nil {
		return
	}
	if t == nil {
		t = &Topic{Space: space, node: b, log: log, strategy: b.policy.Strategy(), next: log.Count(), rumours: map[wire.ShortID]*Rumour{}}
		b.topics = append(b.topics, t)
	}
	switch p := t.peer(l); {
	case up && p == nil:
		p = &Peer{Link: l, outbox: outbox{topic: t}}
		t.Peers = append(t.Peers, p)
		t.inherit(p)
		t.tell(Joined, p, wire.ShortID{})
	case !up && p != nil:
		p.gone, p.outbox = true, outbox{}
		t.Peers = slices.DeleteFunc(t.Peers, func(q *Peer) bool { return q == p })
		t.strategy.Hear(t, Event{Kind: Left, Peer: p})
	}
}

// Beat tells the strategies that a period has passed.
func (b *Broadcast) Beat() {
	for _, t := range b.topics {
		t.strategy.Hear(t, Event{Kind: Heartbeat})
	}
}

// Publish begins the broadcast of admitted operations: the node's own, or stray ones, which an older kernel brought.
func (b *Broadcast) Publish(space op.SpaceID, entries []*journal.Entry, stray bool) {
	t := b.topic(space)
	if t == nil {
		return
	}
	t.admitted()
	for _, e := range entries {
		if !t.passed(e) {
			t.spread(&Rumour{ID: shortID(e.Op.ID), Stray: stray}, e)
		}
	}
}

// Awaited tells whether an operation was announced and is likely to come, so that nobody else need ask for it.
func (b *Broadcast) Awaited(space op.SpaceID, id op.ID) bool {
	t := b.topic(space)
	if t == nil {
		return false
	}
	r := t.rumours[shortID(id)]
	return r != nil && slices.ContainsFunc(r.Offers, func(o Offer) bool { return !o.Peer.gone && !t.doubted(o.Peer) })
}

// Gossip takes operations that a neighbour sent in a space that it holds. Receive offers one to the journal.
func (b *Broadcast) Gossip(l *overlay.Link, f *wire.Gossip, receive func(raw []byte)) {
	t, p := b.peer(l, f.Space)
	for _, x := range f.Ops {
		if receive(x.Op); t != nil {
			t.arrived(p, x)
		}
	}
}

// Control takes any other frame of broadcast. One from outside the active view has crossed a change of it, and is passed over.
func (b *Broadcast) Control(l *overlay.Link, f wire.Frame) {
	switch f := f.(type) {
	case *wire.IHave:
		if t, p := b.peer(l, f.Space); p != nil {
			for _, m := range f.Ops {
				t.announced(p, m)
			}
		}
	case *wire.IWant:
		if t, p := b.peer(l, f.Space); p != nil {
			for _, m := range f.Ops {
				if e, ok := t.log.Find(m.ID); ok && b.overlay.Grants(l, len(e.Op.Bytes)) {
					p.cancel(m.ID)
					t.enqueue(p, parcel{e.Op, m.Hops})
				}
			}
		}
	case *wire.IDontWant:
		if t, p := b.peer(l, f.Space); p != nil {
			p.cancel(f.ID)
			t.tell(Unwanted, p, f.ID)
		}
	case *wire.Graft:
		if t, p := b.peer(l, f.Space); p != nil {
			t.tell(Grafted, p, wire.ShortID{})
		}
	case *wire.Survey:
		if t, p := b.peer(l, f.Space); p != nil {
			t.tell(Surveyed, p, f.ID)
		}
	case *wire.Sounding:
		if t, p := b.peer(l, f.Space); p != nil {
			t.strategy.Hear(t, Event{Kind: Sounded, Peer: p, Frame: f})
		}
	case *wire.Prune:
		if t, p := b.peer(l, f.Space); p != nil {
			t.strategy.Hear(t, Event{Pruned, p, f.ID, f})
		}
	}
}

// peer finds a space's topic, and a link's peer in it; either may be nil.
func (b *Broadcast) peer(l *overlay.Link, space op.SpaceID) (*Topic, *Peer) {
	if t := b.topic(space); t != nil {
		return t, t.peer(l)
	}
	return nil, nil
}

func shortID(id op.ID) wire.ShortID { return wire.ShortID(id[:]) }
