package overlay

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Link is one connection to a neighbour.
type Link struct {
	Conn    step.Conn
	Peer    step.Addr
	Version uint8        // agreed protocol; 0 before the neighbour's Hello
	Shared  []op.SpaceID // spaces that both ends hold, ascending
	Turn    uint64       // which turn it had last; it is its user's to set

	promised []op.SpaceID // what the contact said that the peer holds, until its Hello says so itself
	dialed   bool         // this end asked for it
	up       bool
	since    time.Duration // when it came up
	spare    bool          // another open link leads to the same peer
	credit   int           // bytes that may still be handed over before the next Drained

	// Under membership:
	chosen      bool          // it is a neighbour's only in the spaces of active
	spoke       bool          // a frame came beyond the greeting
	active      []op.SpaceID  // in whose active views it is
	heard, used time.Duration // when a packet came last, and when either end last had a use for it: bytes that are no frame show none
	probed      time.Duration // when the peer was asked whether it is there; 0 once it was heard
	*budget                   // nil until it is up
}

// idle is for how long neither end had a use for the link.
func (l *Link) idle(now time.Duration) time.Duration { return now - max(l.since, l.used) }

// waste ranks links for shedding. One that never brought more than a greeting ages faster, or squatters would push out
// those whose anchor this node is.
func (l *Link) waste(now time.Duration) time.Duration {
	if l.spoke {
		return l.idle(now)
	}
	return 8 * l.idle(now)
}

// Open tells whether the link may carry frames about a space. What comes over a spare link is taken: the other end may
// hold it for its first.
func (l *Link) Open(s op.SpaceID) bool { return l.Version != 0 && slices.Contains(l.Shared, s) }

// First tells whether the link is a neighbour's in a space: it is in the active view or, where one end has none, is open for
// the space, and no other link to the same peer is used before it.
func (l *Link) First(s op.SpaceID) bool {
	if l.chosen {
		return slices.Contains(l.active, s)
	}
	return l.Open(s) && !l.spare
}

// Roomy tells whether frames that can wait, or be dropped, may be sent.
func (l *Link) Roomy() bool { return l.credit > 0 }

// Send hands one frame to a link in its protocol version.
func (o *Overlay) Send(l *Link, ch step.Channel, f wire.Frame, out *step.Effects) {
	o.put(l, ch, wire.Append(out.Scratch[:0], l.Version, f), out)
}

// Broadcast hands one frame to several links: the bytes are made once a protocol version and shared.
func (o *Overlay) Broadcast(links []*Link, ch step.Channel, f wire.Frame, out *step.Effects) {
	var bytesOf [wire.Newest + 1][]byte
	for _, l := range links {
		b := bytesOf[l.Version]
		if b == nil {
			out.Scratch = wire.Append(out.Scratch[:0], l.Version, f)
			b = bytes.Clone(out.Scratch)
			bytesOf[l.Version] = b
		}
		l.credit -= len(b)
		out.Send(l.Conn, ch, b)
	}
}

func (o *Overlay) put(l *Link, ch step.Channel, frame []byte, out *step.Effects) {
	out.Scratch = frame
	l.credit -= len(frame)
	out.Send(l.Conn, ch, bytes.Clone(frame))
}
