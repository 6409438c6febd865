package wire

import "github.com/lifegraph-os/lgos-sim/node/step"

// Classes of the frames of HyParView (Leitão, Pereira, Rodrigues, DSN 2007).
const (
	ClassNeighbour = iota + 8
	ClassWelcome
	ClassForwardJoin
	ClassDisconnect
	ClassShuffle
)

// MaxPeers is the longest list of peers in a frame.
const MaxPeers = 32

// Neighbour asks for a place in the active view, or whether the sender still has it. Welcome or Disconnect answers.
type Neighbour struct {
	Space  [32]byte
	Urgent bool   // even if another has to go
	Join   bool   // the sender is new, and is to be made known
	Lot    uint32 // where two ask each other at once over two links, the lower lot's link is taken
}

// Welcome grants a place in the active view.
type Welcome struct{ Space [32]byte }

// ForwardJoin walks the overlay with the address of a peer that seeks neighbours.
type ForwardJoin struct {
	Space   [32]byte
	Peer    step.Addr // 0 is the sender
	TTL     uint8
	Vacancy bool // it ends where a place is free, and nobody has to go for it
}

// Disconnect says that the receiver has no place in the sender's active view, and whom else it might ask.
type Disconnect struct {
	Space [32]byte
	Peers []step.Addr
}

// Shuffle walks the overlay with a sample of its origin's views, and back with one of the passive view where it ended.
type Shuffle struct {
	Space [32]byte
	Reply bool
	Path  []step.Addr // from the origin on, without the two ends of this link
	Peers []step.Addr
}

func (*Neighbour) class() uint8   { return ClassNeighbour }
func (*Welcome) class() uint8     { return ClassWelcome }
func (*ForwardJoin) class() uint8 { return ClassForwardJoin }
func (*Disconnect) class() uint8  { return ClassDisconnect }
func (*Shuffle) class() uint8     { return ClassShuffle }

func (f *Neighbour) fields(c *coder) {
	c.fixed(f.Space[:])
	c.flag(&f.Urgent)
	c.flag(&f.Join)
	number(c, &f.Lot)
}

func (f *Welcome) fields(c *coder) { c.fixed(f.Space[:]) }

func (f *ForwardJoin) fields(c *coder) {
	c.fixed(f.Space[:])
	number(c, &f.Peer)
	number(c, &f.TTL)
	c.flag(&f.Vacancy)
}

func (f *Disconnect) fields(c *coder) {
	c.fixed(f.Space[:])
	list(c, &f.Peers, MaxPeers, number)
}

func (f *Shuffle) fields(c *coder) {
	c.fixed(f.Space[:])
	c.flag(&f.Reply)
	list(c, &f.Path, MaxPeers, number)
	list(c, &f.Peers, MaxPeers, number)
}
