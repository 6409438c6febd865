package gossip

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Policy configures a node's broadcast.
type Policy struct {
	Strategy func() Strategy // creates the strategy of one space
	Timeout  time.Duration   // wait for an announced or requested operation
	Batch    time.Duration   // batching delay for announcements; 0 sends them at once
}

// DefaultPolicy returns the policy of release 3. The timeout must exceed the delay along a good tree, which is up to
// about 1.5 s for a thousand personal devices.
func DefaultPolicy() Policy {
	plumtree := func() Strategy { return &Plumtree{Survey: timing.TreeRebuild} }
	return Policy{Strategy: plumtree, Timeout: timing.AnnounceTimeout, Batch: timing.AnnounceBatch}
}

// Broadcast spreads new operations over the protocol 3 links of the active views, on the reliable channel. It counts
// only its own deliveries as duplicates. An operation that arrived earlier through a receipt request or reconciliation
// is still forwarded when its broadcast copy arrives; otherwise those paths would look like cycles.
type Broadcast struct {
	policy     Policy
	limits     *limits.Lowered
	store      *op.Store
	journal    *journal.Journal
	overlay    *overlay.Overlay
	random     *rand.Rand
	topics     []*Topic
	bySpace    map[op.SpaceID]*Topic // the same
	busy       []*Peer               // peers with a non-empty outbox
	announceAt time.Duration         // when the batched announcements are sent; 0 if there are none
	carried    []carriedOp           // empty between steps
	copies     copyRecords

	// Most steps concern no topic, and then Flush need not visit them all.
	flushedRevision uint64 // of the journal
	hasDeadlines    bool   // some topic may have one

	now time.Duration
	out *step.Effects

	gossip wire.Gossip
	ihave  wire.IHave
}

// NewBroadcast returns the Broadcast of a node with no neighbours.
func NewBroadcast(p Policy, store *op.Store, j *journal.Journal, o *overlay.Overlay, random *rand.Rand) *Broadcast {
	return &Broadcast{policy: p, store: store, journal: j, overlay: o, random: random, copies: copyRecords{}, bySpace: map[op.SpaceID]*Topic{}}
}

// Begin starts a step of the node, and Flush ends it. All other methods must be called between the two.
func (b *Broadcast) Begin(now time.Duration, out *step.Effects) { b.now, b.out = now, out }

// Flush forwards what the step admitted, requests what is overdue, and sends as much as credit allows. It returns the
// delays after which it needs another step, for announcements and for awaited operations; 0 means never. Neither
// deadline moves earlier before it has passed.
func (b *Broadcast) Flush() (announce, overdue time.Duration) {
	if b.hasDeadlines || b.flushedRevision != b.journal.Revision() {
		overdue = b.advanceTopics()
	}
	b.referToCarried()
	b.send()
	b.out = nil // the simulator owns and reuses it
	return max(0, b.announceAt-b.now), overdue
}

// advanceTopics returns the delay until the next deadline of any topic, or 0 if there is none.
func (b *Broadcast) advanceTopics() (overdue time.Duration) {
	b.flushedRevision, b.hasDeadlines = b.journal.Revision(), false
	for _, t := range b.topics {
		t.processAdmitted()
		if wait := t.expire(); wait > 0 && (overdue == 0 || wait < overdue) {
			overdue = wait
		}
	}
	b.hasDeadlines = b.hasDeadlines || overdue > 0
	return overdue
}

// topic returns the topic of a space, or nil if the space never had a peer.
func (b *Broadcast) topic(space op.SpaceID) *Topic { return b.bySpace[space] }

// Changed must be called when a link enters or leaves the active view of a space.
func (b *Broadcast) Changed(l *overlay.Link, space op.SpaceID, up bool) {
	t, log := b.topic(space), b.journal.Log(space)
	if l.Version < wire.V3 || log == nil {
		return
	}
	if t == nil {
		t = &Topic{Space: space, node: b, log: log, strategy: b.policy.Strategy(), next: log.Count(), rumours: map[wire.ShortID]*Rumour{}}
		b.topics = append(b.topics, t)
		b.bySpace[space] = t
	}
	switch p := t.peer(l); {
	case up && p == nil:
		p = &Peer{Link: l, outbox: outbox{topic: t}}
		t.Peers = append(t.Peers, p)
		t.inherit(p)
		t.inviteReferences(p)
		t.notify(Joined, p, wire.ShortID{})
	case !up && p != nil:
		p.gone, p.outbox = true, outbox{}
		t.Peers = slices.DeleteFunc(t.Peers, func(q *Peer) bool { return q == p })
		t.strategy.Hear(t, Event{Kind: Left, Peer: p})
	}
}

// Beat sends a Heartbeat event to every strategy.
func (b *Broadcast) Beat() {
	for _, t := range b.topics {
		t.strategy.Hear(t, Event{Kind: Heartbeat})
	}
}

// Publish starts the broadcast of admitted operations: the node's own, or stray ones that came from a peer on an older
// release.
func (b *Broadcast) Publish(space op.SpaceID, entries []*journal.Entry, stray bool) {
	t := b.topic(space)
	if t == nil {
		return
	}
	t.processAdmitted()
	for _, e := range entries {
		if !t.wasSpread(e) {
			t.spread(&Rumour{ID: shortID(e.Op.ID), Stray: stray}, e)
		}
	}
}

// Awaited reports whether an operation was announced and is likely to arrive, so that no other layer needs to request it.
func (b *Broadcast) Awaited(space op.SpaceID, id op.ID) bool {
	t := b.topic(space)
	if t == nil {
		return false
	}
	r := t.rumours[shortID(id)]
	return r != nil && slices.ContainsFunc(r.Offers, func(o Offer) bool { return !o.Peer.gone && !t.suspected(o.Peer) })
}

// Gossip handles operations that a neighbour broadcast in a shared space. It calls receive to offer each to the
// journal.
func (b *Broadcast) Gossip(l *overlay.Link, f *wire.Gossip, receive func(raw []byte)) {
	t, p := b.peer(l, f.Space)
	for _, x := range f.Ops {
		if x.IsReference() && feature.References.InProtocol(l.Version) {
			if t != nil {
				t.onReference(p, x)
			}
			continue
		}
		if receive(x.Op); t != nil {
			t.onArrived(p, x)
		}
	}
}

// Control handles all other broadcast frames. It ignores those from outside the active view, which raced with a view change.
func (b *Broadcast) Control(l *overlay.Link, f wire.Frame) {
	switch f := f.(type) {
	case *wire.IHave:
		if len(f.Ops) == 0 {
			l.TakesReferences = true
		}
		if t, p := b.peer(l, f.Space); p != nil {
			for _, m := range f.Ops {
				t.onAnnounced(p, m)
			}
		}
	case *wire.IWant:
		if t, p := b.peer(l, f.Space); p != nil {
			for _, m := range f.Ops {
				if e, ok := t.log.Find(m.ID); ok && b.overlay.Grants(l, len(e.Op.Bytes)) {
					p.cancel(m.ID)
					t.enqueue(p, queuedOp{op: e.Op, entry: e.Index, hops: m.Hops, isRequested: true})
				}
			}
		}
	case *wire.IDontWant:
		if t, p := b.peer(l, f.Space); p != nil {
			p.cancel(f.ID)
			t.notify(Unwanted, p, f.ID)
		}
	case *wire.Graft:
		if t, p := b.peer(l, f.Space); p != nil {
			t.notify(Grafted, p, wire.ShortID{})
		}
	case *wire.Survey:
		if t, p := b.peer(l, f.Space); p != nil {
			t.notify(Surveyed, p, f.ID)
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

// peer returns a space's topic and the link's peer in it. Either may be nil.
func (b *Broadcast) peer(l *overlay.Link, space op.SpaceID) (*Topic, *Peer) {
	if t := b.topic(space); t != nil {
		return t, t.peer(l)
	}
	return nil, nil
}

func shortID(id op.ID) wire.ShortID { return wire.ShortID(id[:]) }
