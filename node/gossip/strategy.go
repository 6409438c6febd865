package gossip

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Strategy decides who is sent an operation and who is only told of it, in one space of one node (VM-6, SIM-8). It acts through
// the Topic, which does what all strategies share: batches, priorities, back-pressure, and waiting for what was announced.
// Like all of a node it has no clock and no randomness but the Topic's.
type Strategy interface {
	// Spread passes on an operation: once, when it is admitted and broadcast has brought it, or it begins here.
	Spread(t *Topic, r *Rumour)
	// Hear is told all else that happens.
	Hear(t *Topic, e Event)
}

// Event is something that a strategy may act on.
type Event struct {
	Kind  EventKind
	Peer  *Peer        // nil in a Heartbeat
	ID    wire.ShortID // of the operation that it concerns, if any
	Frame wire.Frame   // with Pruned and Sounded; valid during the call
}

// EventKind says what the peer of an event did.
type EventKind uint8

const (
	Heartbeat EventKind = iota // nothing: one of the node's periods has passed
	Joined                     // it entered the active view
	Left                       // it left it, and is to be sent nothing more
	Duplicate                  // it sent what broadcast had brought before
	Invalid                    // it sent what was refused
	Announced                  // it was the first to announce what is missing here
	Overdue                    // it announced what has not come within the timeout, and is the next that may be asked
	Withheld                   // it was asked for what it had announced, and did not send it within the timeout
	Unwanted                   // it sent IDontWant
	Grafted                    // it sent Graft
	Pruned                     // it sent Prune
	Surveyed                   // it sent Survey
	Sounded                    // it sent Sounding
)

// Peer is a neighbour in the active view of a space.
type Peer struct {
	Link  *overlay.Link
	Eager bool // it is in the tree or the mesh; this is the strategy's to set

	outbox
	gone    bool
	awaited int // rumours that it announced
}

// Rumour is an operation on its way through this node.
type Rumour struct {
	ID     wire.ShortID
	Entry  *journal.Entry
	From   *Peer   // who brought it; nil where no peer did
	Hops   uint16  // links that it crossed since its author
	Stray  bool    // it came by way of an older kernel: it may have entered the broadcast in many places, and has no Hops
	Offers []Offer // in the order in which they came

	brought *op.Operation // nil while it is only announced
	asked   *Peer         // last
	tried   int           // offers that had their turn
	due     time.Duration
}

// Offer is a peer's announcement.
type Offer struct {
	Peer *Peer
	Hops uint16
}

// Mention is what the next host is told of it.
func (r *Rumour) Mention() wire.Mention {
	if r.Stray {
		return wire.Mention{ID: r.ID}
	}
	return wire.Mention{ID: r.ID, Hops: max(r.Hops, r.Hops+1)}
}

// offer is the place of a peer's announcement, or -1.
func (r *Rumour) offer(p *Peer) int {
	for i := range r.Offers {
		if r.Offers[i].Peer == p {
			return i
		}
	}
	return -1
}

// Flood sends every operation to all neighbours but the one that brought it: sum(degree) - (n-1) copies (I10).
type Flood struct{}

// Spread implements Strategy.
func (Flood) Spread(t *Topic, r *Rumour) {
	for _, p := range t.Peers {
		if p != r.From {
			t.Push(p, r)
		}
	}
}

// Hear implements Strategy. Only a neighbour whose link was full announces anything.
func (Flood) Hear(t *Topic, e Event) {
	if e.Kind == Overdue {
		t.Ask(e.Peer, e.ID)
	}
}
