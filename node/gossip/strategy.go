package gossip

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Strategy decides which peers are sent an operation and which only get an announcement, in one space of one node
// (VM-6, SIM-8). It acts through the Topic, which provides what all strategies share: batching, priorities,
// back-pressure and timeouts for announced operations. It must take time and randomness only from the Topic.
type Strategy interface {
	// Spread forwards an operation. It is called once, when the operation is admitted and either came by broadcast or
	// starts here.
	Spread(t *Topic, r *Rumour)
	// Hear receives all other events.
	Hear(t *Topic, e Event)
}

// Event is something that a strategy may act on.
type Event struct {
	Kind  EventKind
	Peer  *Peer        // nil in a Heartbeat
	ID    wire.ShortID // of the operation concerned, if any
	Frame wire.Frame   // with Pruned and Sounded; valid during the call
}

// EventKind says what the peer of an event did.
type EventKind uint8

const (
	Heartbeat EventKind = iota // no peer: the node's heartbeat interval has passed
	Joined                     // it entered the active view
	Left                       // it left the active view and must be sent nothing more
	Duplicate                  // it sent an operation that broadcast had already delivered
	Invalid                    // it sent an operation that was refused
	Announced                  // it was the first to announce a missing operation
	Overdue                    // it is the next peer to ask for an announced operation that has timed out
	Withheld                   // it announced an operation, was asked for it, and did not send it in time
	Unwanted                   // it sent IDontWant
	Grafted                    // it sent Graft
	Pruned                     // it sent Prune
	Surveyed                   // it sent Survey
	Sounded                    // it sent Sounding
	Buffered                   // it sent the first copy of an operation, which must wait for its parents
)

// Peer is a neighbour in the active view of a space.
type Peer struct {
	Link  *overlay.Link
	Eager bool // it is in the tree or mesh; set by the strategy

	outbox
	gone    bool
	awaited int // pending rumours that it announced
}

// Rumour is an operation on its way through this node.
type Rumour struct {
	ID     wire.ShortID
	Entry  *journal.Entry
	From   *Peer   // the peer that delivered it, or nil
	Hops   uint16  // links crossed since its author
	Stray  bool    // it came through an older release, so it has no Hops and may enter the broadcast in many places
	Offers []Offer // in order of arrival

	received *op.Operation // nil while it is only announced
	copies   []*Peer       // peers that sent it again while it waited for its parents
	waited   bool          // it arrived before its parents
	asked    *Peer         // the peer asked last
	tried    int           // number of offers tried
	due      time.Duration
}

// Offer is a peer's announcement.
type Offer struct {
	Peer *Peer
	Hops uint16
}

// Mention returns the announcement for the next hop.
func (r *Rumour) Mention() wire.Mention {
	if r.Stray {
		return wire.Mention{ID: r.ID}
	}
	return wire.Mention{ID: r.ID, Hops: max(r.Hops, r.Hops+1)}
}

// offerIndex returns the index of a peer's announcement, or -1.
func (r *Rumour) offerIndex(p *Peer) int {
	for i := range r.Offers {
		if r.Offers[i].Peer == p {
			return i
		}
	}
	return -1
}

// Flood sends every operation to all neighbours except its sender, which makes sum(degree) - (n-1) copies (I10).
type Flood struct{}

// Spread implements Strategy.
func (Flood) Spread(t *Topic, r *Rumour) {
	for _, p := range t.Peers {
		if p != r.From {
			t.Push(p, r)
		}
	}
}

// Hear implements Strategy. A neighbour announces operations only if its queue overflowed.
func (Flood) Hear(t *Topic, e Event) {
	if e.Kind == Overdue {
		t.Ask(e.Peer, e.ID)
	}
}
