package overlay

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Link is one connection to a neighbour.
type Link struct {
	Conn    step.Conn
	Peer    step.Addr
	Version uint8        // negotiated protocol; 0 before the neighbour's Hello
	Shared  []op.SpaceID // spaces that both ends replicate, sorted
	Turn    uint64       // its last round-robin turn; maintained by the caller

	// ClockOffset is how far the neighbour's wall clock is ahead, if KnowsClock. The caller maintains both.
	ClockOffset time.Duration
	KnowsClock  bool

	StreamedAt time.Duration // when it last carried a large pull, a chunk or a call's media; maintained by the caller

	TakesReferences bool // the neighbour resolves references in a broadcast; maintained by the caller

	// The neighbour has invited requests for receipts by id, and this node has. The caller maintains both.
	TakesRequestsByID, MayRequestByID bool

	expectedSpaces []op.SpaceID // the peer's spaces according to the contact list, until its Hello arrives
	dialed         bool         // this end opened it
	up             bool
	since          time.Duration // when it came up
	duplicate      bool          // another open link leads to the same peer
	isBulk         bool          // this end has dialled it for chunks; see BulkLink
	credit         int           // bytes that may still be sent before the next Drained
	paths          paths

	// Used from protocol 4 on:
	reassembler     wire.Reassembler
	reassemblySince time.Duration // when the unfinished frame began

	// Used only with membership:
	usesViews           bool          // the peer is a neighbour only in the spaces in active
	sentFrames          bool          // a frame other than Hello has arrived, or this node awaits one
	active              []op.SpaceID  // spaces whose active views contain it, oldest first
	activeSet           spaceSet      // the same
	bridged             spaceSet      // spaces in which it is a bridge
	sampledBy           []*view       // at least those that keep it as a sampled anchor; see isSampled
	lastHeard, lastUsed time.Duration // last packet; last use by either end (undecodable bytes are no use)
	probedAt            time.Duration // when the peer was sent a liveness probe; 0 once it is heard from
	probeLead           time.Duration // by which that probe was early; see probeIfQuiet
	refusesUntil        time.Duration // it has refused an urgent neighbour request; it may be a leaf, whose link repeats would fill
	helloDelay          time.Duration // from coming up until the peer's Hello
	firstFrameDelay     time.Duration // until its next frame, which it sends only once it has this end's Hello
	heartbeats          heartbeats    // only to a very distant peer
	*budget                           // nil until it is up
}

// idle returns how long neither end has used the link.
func (l *Link) idle(now time.Duration) time.Duration { return now - max(l.since, l.lastUsed) }

// roundTrip estimates the link's round trip. The end that has requested nothing yet knows only how long it waited for the Hello.
func (l *Link) roundTrip() time.Duration {
	if l.paths.up != nil && l.paths.up.LeastDelay() > 0 {
		return l.paths.up.LeastDelay()
	}
	return l.helloDelay
}

// roundTripBound returns the least time that any exchange on the link has taken. It errs on the long side, whereas the end that
// accepts a connection may get the Hello at once.
func (l *Link) roundTripBound() time.Duration {
	if l.paths.up != nil && l.paths.up.LeastDelay() > 0 {
		return min(l.paths.up.LeastDelay(), l.firstFrameDelay)
	}
	return l.firstFrameDelay
}

// outranks reports whether a link is a better way to its peer than another. A bulk link comes last.
func (l *Link) outranks(other *Link) bool {
	return other.isBulk || !l.isBulk && l.lastHeard > other.lastHeard
}

// evictionScore ranks links for eviction. A link that has delivered only a Hello ages faster; otherwise connection
// squatters would push out the peers that use this node as an anchor.
func (l *Link) evictionScore(now time.Duration) time.Duration {
	if l.sentFrames {
		return l.idle(now)
	}
	return 8 * l.idle(now)
}

// Open reports whether the link may carry frames about a space. Frames are accepted on a duplicate link too, because
// the other end may regard it as the primary one.
func (l *Link) Open(s op.SpaceID) bool { return l.Version != 0 && spaceSet(l.Shared).has(s) }

// First reports whether the link leads to a neighbour in a space. That means that it is in the active view or, if
// either end has no membership, that it is open for the space and is the primary link to its peer.
func (l *Link) First(s op.SpaceID) bool {
	if l.usesViews {
		return l.activeSet.has(s)
	}
	return l.Open(s) && !l.duplicate
}

// UsesViews reports whether both ends have membership. Otherwise neither is a leaf, and every peer is a neighbour.
func (l *Link) UsesViews() bool { return l.usesViews }

// Roomy reports whether the link has send credit, which frames that can be delayed or dropped require.
func (l *Link) Roomy() bool { return l.credit > 0 }

// Send sends one frame on a link, in the link's protocol version.
func (o *Overlay) Send(l *Link, ch step.Channel, f wire.Frame, out *step.Effects) {
	o.sendBytes(l, ch, wire.Append(out.Scratch[:0], l.Version, f), out)
}

// Broadcast sends one frame on several links. It encodes the frame once per protocol version and shares the bytes.
func (o *Overlay) Broadcast(links []*Link, ch step.Channel, f wire.Frame, out *step.Effects) {
	var bytesOf [wire.Newest + 1][]byte
	var fragmentsOf [wire.Newest + 1][][]byte
	for _, l := range links {
		b := bytesOf[l.Version]
		if b == nil {
			out.Scratch = wire.Append(out.Scratch[:0], l.Version, f)
			b = out.Copy(out.Scratch)
			bytesOf[l.Version] = b
		}
		o.noteSent(len(b))
		if l.mustFragment(b) {
			if fragmentsOf[l.Version] == nil {
				fragmentsOf[l.Version] = wire.Fragments(b)
			}
			l.sendFragments(fragmentsOf[l.Version], out)
			continue
		}
		l.credit -= len(b)
		out.Send(l.Conn, ch, b)
	}
}

func (o *Overlay) sendBytes(l *Link, ch step.Channel, frame []byte, out *step.Effects) {
	o.noteSent(len(frame))
	out.Scratch = frame
	if l.mustFragment(frame) {
		l.sendFragments(wire.Fragments(frame), out)
		return
	}
	l.credit -= len(frame)
	out.Send(l.Conn, ch, out.Copy(frame))
}
