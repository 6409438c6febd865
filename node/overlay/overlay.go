// Package overlay maintains a bounded set of neighbours. It dials peers, performs the handshake, negotiates a protocol
// version, runs HyParView for each space, and tracks each link's send credit. It must not know what the frames that it
// carries are for.
package overlay

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Versions is the part of the handshake that depends on the node release.
type Versions interface {
	Hello(spaces []op.SpaceID) *wire.Hello
	Agree(h *wire.Hello) (protocol uint8, ok bool)
}

// Contact is a peer that reportedly replicates some of this node's spaces.
type Contact struct {
	Peer   step.Addr
	Spaces []op.SpaceID
}

// Config sets which peers a node connects to, and how many.
type Config struct {
	Versions Versions
	Spaces   []op.SpaceID // replicated by this node
	Contacts []Contact    // dialled round-robin, in this order
	Dials    int          // contacts of each space to which this node keeps a link
	Least    int          // links that a space needs for operations to become durable
	Degree   int          // maximum number of links
	Dialer   Dialer       // nil dials directly
	Self     step.Addr    // never dialled; 0 if unknown

	// Without membership, as before protocol 3, a node dials its contacts and treats every link as a neighbour's.
	Membership Membership
	Static     bool // the views seek every contact as a neighbour, and no other peer
	Leaf       LeafMode
	Random     *rand.Rand
	Changed    func(l *Link, s op.SpaceID, up bool) // a neighbour was added or removed; may send, but not dial
	Bridged    func(l *Link, s op.SpaceID)          // a leaf has a new bridge; may send, but not dial; may be nil
	HasBeacons func(op.SpaceID) bool                // may be nil if no space has any
	Closed     func(*step.ConnDown)                 // this end closed a link; must not dial
}

// Redial backoff: the delay doubles with each round of dials, and resets when a handshake completes.
const (
	backoffMin = timing.BackoffMin
	backoffMax = timing.BackoffMax
)

// helloTimeout is how long a connection may stay open without a Hello. It outlasts a partition of a few seconds.
const helloTimeout = timing.Handshake

// maxConnsPerPeer limits inbound connections from one peer. It allows for the one extra that a half-open connection or
// a simultaneous dial leaves behind.
const maxConnsPerPeer = 2

// Overlay is a node's set of neighbours.
type Overlay struct {
	cfg         Config
	links       []*Link     // sorted by connection number
	conns       []step.Conn // the links' connection numbers, so that a search need not load the links
	next        int         // the contact to try next
	backoff     time.Duration
	recentDials []recentDial
	access      access
	traffic     traffic
	queue       queueWatch
	leafState
	backlog

	incompatible []incompatiblePeer

	views           []*view // in the order of the spaces
	pinned          []step.Addr
	anchors         []anchor
	retainedBudgets []*budget // of closed links
	now             time.Duration
	ticks           int
}

// New returns an overlay with no neighbours.
func New(cfg Config) *Overlay {
	cfg.Spaces = slices.Clone(cfg.Spaces)
	slices.SortFunc(cfg.Spaces, op.SpaceID.Compare) // Hello uses binary search on it
	cfg.Spaces = slices.Compact(cfg.Spaces)
	if cfg.Dialer == nil {
		cfg.Dialer = direct{}
	}
	o := &Overlay{cfg: cfg, backoff: backoffMin}
	flow.Pair(&o.access.up, &o.access.down)
	if o.hasMembership() {
		o.ticks = cfg.Random.IntN(Ticks)
		for _, s := range cfg.Spaces {
			o.views = append(o.views, newView(o, s))
		}
		o.chooseAnchors()
	}
	return o
}

// Links returns all connections, including those not yet open, sorted by connection number.
func (o *Overlay) Links() []*Link { return o.links }

// Link returns the link of a connection, or nil.
func (o *Overlay) Link(c step.Conn) *Link {
	i, ok := slices.BinarySearch(o.conns, c)
	if !ok {
		return nil
	}
	return o.links[i]
}

// addLink inserts a link at its place among the links.
func (o *Overlay) addLink(l *Link) {
	l.paths.access = &o.access
	i, _ := slices.BinarySearch(o.conns, l.Conn)
	o.links, o.conns = slices.Insert(o.links, i, l), slices.Insert(o.conns, i, l.Conn)
}

// Maintain dials until every space has enough links. It returns the delay until the next call; 0 means that no timer is
// needed.
func (o *Overlay) Maintain(out *step.Effects) time.Duration {
	if o.hasMembership() {
		return o.fill(out)
	}
	if !o.Lacks() {
		return 0
	}
	wait := o.backoff
	o.backoff = min(2*o.backoff, backoffMax)
	first := o.next
	for i := range o.cfg.Contacts {
		if !o.Lacks() {
			return 0
		}
		at := (first + i) % len(o.cfg.Contacts)
		if c := &o.cfg.Contacts[at]; o.hasRoomFor(c) && !o.hasLinkTo(c.Peer) && !o.avoids(c.Peer) && slices.ContainsFunc(c.Spaces, o.needsLinkFor) {
			o.addLink(&Link{Conn: o.cfg.Dialer.Dial(c.Peer, out), Peer: c.Peer, dialed: true, expectedSpaces: c.Spaces})
			o.next = at + 1 // if only one slot is free, another contact gets it next time
		}
	}
	if !o.Lacks() {
		return 0
	}
	return wait
}

// Wait returns the current delay before redialling after a failed dial.
func (o *Overlay) Wait() time.Duration { return o.backoff }

// Lacks reports whether any space has fewer links than this node should open.
func (o *Overlay) Lacks() bool { return slices.ContainsFunc(o.cfg.Spaces, o.needsLinkFor) }

// needsLinkFor reports whether this node should dial another replica of a space. Without membership, inbound links do
// not count, so that a Byzantine node cannot eclipse others by dialling them all.
func (o *Overlay) needsLinkFor(s op.SpaceID) bool {
	if v := o.view(s); v != nil {
		return v.size() < v.minActive && !o.isLeaf
	}
	return o.dialed(s) < o.cfg.Dials
}

func (o *Overlay) dialed(s op.SpaceID) int {
	return o.countLinks(s, func(l *Link) bool { return l.dialed })
}

// countLinks counts the matching links that serve a space or are expected to.
func (o *Overlay) countLinks(s op.SpaceID, kind func(*Link) bool) (n int) {
	for _, l := range o.links {
		if kind(l) && slices.Contains(l.expectedSpaces, s) {
			n++
		}
	}
	return n
}

// missingLinks returns how many more links, summed over all spaces, are needed for operations to become durable.
func (o *Overlay) missingLinks() (n int) {
	for _, s := range o.cfg.Spaces {
		n += max(0, o.cfg.Least-o.countLinks(s, func(l *Link) bool { return !l.duplicate }))
	}
	return n
}

// hasRoomFor reports whether there is a slot for a contact. Each space has a reserved share of the slots that inbound
// links have not taken.
func (o *Overlay) hasRoomFor(c *Contact) bool {
	slots := o.cfg.Degree
	for _, l := range o.links {
		if !l.dialed {
			slots--
		}
	}
	share, reserved := min(o.cfg.Dials, max(1, slots/len(o.cfg.Spaces))), 0
	for _, s := range o.cfg.Spaces {
		lacks := max(0, share-o.dialed(s))
		if lacks > 0 && slices.Contains(c.Spaces, s) {
			return len(o.links) < o.cfg.Degree
		}
		reserved += lacks
	}
	return len(o.links)+reserved < o.cfg.Degree
}

func (o *Overlay) hasLinkTo(p step.Addr) bool {
	return slices.ContainsFunc(o.links, func(l *Link) bool { return l.Peer == p })
}

// ConnUp sends Hello on a new connection, or closes the connection if there is no room for it.
func (o *Overlay) ConnUp(in *step.ConnUp, now time.Duration, out *step.Effects) {
	l := o.Link(in.Conn)
	if l == nil {
		if o.hasMembership() {
			o.makeRoom(in.Peer, out)
		}
		if !o.acceptsInbound(in.Peer) {
			o.cfg.Dialer.Close(in.Conn, out)
			return
		}
		l = &Link{Conn: in.Conn, Peer: in.Peer}
		o.addLink(l)
	}
	l.up, l.since, l.credit = true, now, step.SendCredit
	l.budget = o.budgetOf(l.Peer)
	o.sendBytes(l, step.Reliable, wire.Append(out.Scratch[:0], 0, o.cfg.Versions.Hello(o.cfg.Spaces)), out)
}

// acceptsInbound reports whether to accept an inbound connection. Without membership, up to half of the slots are
// reserved for this node's own dials, so that inbound peers cannot eclipse it, and for spaces with too few links.
func (o *Overlay) acceptsInbound(p step.Addr) bool {
	if o.hasMembership() {
		return len(o.links) < o.cfg.Degree && !o.isBanned(p)
	}
	inbound, same := 0, 0
	for _, l := range o.links {
		if l.dialed {
			continue
		}
		inbound++
		if l.Peer == p {
			same++
		}
	}
	own := min(o.cfg.Dials*len(o.cfg.Spaces), o.cfg.Degree/2)
	return same < maxConnsPerPeer && inbound < o.cfg.Degree-own && len(o.links)+min(own, o.missingLinks()) < o.cfg.Degree
}

// Hello handles a neighbour's handshake. It closes the connection and returns false if the two ends share no protocol
// or, before protocol 3, no space.
func (o *Overlay) Hello(l *Link, h *wire.Hello, out *step.Effects) bool {
	v, ok := o.cfg.Versions.Agree(h)
	if l.Version != 0 {
		return false
	}
	l.Shared = l.Shared[:0]
	for id := range h.Spaces.All() {
		if i, held := slices.BinarySearchFunc(o.cfg.Spaces, op.SpaceID(id), op.SpaceID.Compare); held {
			l.Shared = append(l.Shared, o.cfg.Spaces[i])
		}
	}
	slices.SortFunc(l.Shared, op.SpaceID.Compare)
	l.Shared = slices.Compact(l.Shared)
	if ok {
		o.forgetIncompatible(l.Peer)
	} else {
		o.onIncompatible(l.Peer, h, out)
	}
	if !ok || v < wire.V3 && o.refusesLegacyPeer(l) {
		o.closeLink(l, false, out)
		return false
	}
	if len(l.Shared) == len(o.cfg.Spaces) {
		l.Shared = o.cfg.Spaces // most links share one slice, which every packet reads
	}
	l.Version, l.expectedSpaces = v, l.Shared
	l.helloDelay = o.now - l.since
	o.backoff = backoffMin
	l.duplicate = slices.ContainsFunc(o.links, func(k *Link) bool { return k != l && k.Peer == l.Peer && k.Version != 0 && !k.duplicate })
	n := out.Note(step.NoteVersion)
	n.Peer, n.N = l.Peer, int64(v)
	if o.hasMembership() {
		o.onHello(l, out)
	}
	return true
}

// Expire closes the connections on which no Hello arrived within helloTimeout, so that a silent peer cannot hold a
// slot. It reports whether it closed any.
func (o *Overlay) Expire(now time.Duration, out *step.Effects) bool {
	before := len(o.links)
	for _, l := range slices.Clone(o.links) {
		if !o.hasMembership() && l.up && l.Version == 0 && now >= l.since+helloTimeout {
			o.closeLink(l, true, out)
			noteDropped(l, "no greeting", 0, out)
		}
	}
	return len(o.links) < before
}

// ConnDown forgets a connection and reports whether it was open. If it was not, a dial failed or the peer left before
// the handshake.
func (o *Overlay) ConnDown(in *step.ConnDown) (open bool) {
	gone := o.drop(in.Conn)
	if gone == nil {
		return false
	}
	if gone.Version != 0 && !gone.duplicate {
		for _, l := range o.links {
			if l.Peer == gone.Peer && l.duplicate {
				l.duplicate = false
				break
			}
		}
	}
	return gone.Version != 0
}

func (o *Overlay) drop(c step.Conn) *Link {
	i, ok := slices.BinarySearch(o.conns, c)
	if !ok {
		return nil
	}
	l := o.links[i]
	o.links, o.conns = slices.Delete(o.links, i, i+1), slices.Delete(o.conns, i, i+1)
	l.reassembler.Reset() // other layers may still point to the link
	l.paths.up.Close()
	l.paths.down.Close()
	if l.budget != nil {
		o.retain(l.budget)
	}
	return l
}

// Drained restores a link's send credit.
func (o *Overlay) Drained(in *step.Drained) {
	if l := o.Link(in.Conn); l != nil {
		l.credit += step.SendCredit
	}
}
