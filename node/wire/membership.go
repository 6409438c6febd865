package wire

import "github.com/lifegraph-os/lgos-sim/node/step"

// Classes of the frames of HyParView (Leitão, Pereira, Rodrigues, DSN 2007).
const (
	ClassJoin = iota + 8
	ClassForwardJoin
	ClassNeighbour
	ClassDisconnect
	ClassShuffle
)

// MaxPeers is the longest list of peers in a frame.
const MaxPeers = 32

// Join asks a contact to take the sender for a neighbour, and to make it known.
type Join struct{ Space [32]byte }

// ForwardJoin walks the overlay with a newcomer's address.
type ForwardJoin struct {
	Space [32]byte
	Peer  step.Addr
	TTL   uint8
}

// Neighbour asks for a place in the active view, or grants one.
type Neighbour struct{ Space [32]byte }

// Disconnect says that the receiver has no place in the sender's active view.
type Disconnect struct{ Space [32]byte }

// Shuffle walks the overlay with a sample of its origin's views.
type Shuffle struct {
	Space [32]byte
	Peers []step.Addr
}

func (*Join) class() uint8        { return ClassJoin }
func (*ForwardJoin) class() uint8 { return ClassForwardJoin }
func (*Neighbour) class() uint8   { return ClassNeighbour }
func (*Disconnect) class() uint8  { return ClassDisconnect }
func (*Shuffle) class() uint8     { return ClassShuffle }

func (f *Join) fields(c *coder)       { c.fixed(f.Space[:]) }
func (f *Neighbour) fields(c *coder)  { c.fixed(f.Space[:]) }
func (f *Disconnect) fields(c *coder) { c.fixed(f.Space[:]) }

func (f *ForwardJoin) fields(c *coder) {
	c.fixed(f.Space[:])
	number(c, &f.Peer)
	number(c, &f.TTL)
}

func (f *Shuffle) fields(c *coder) {
	c.fixed(f.Space[:])
	list(c, &f.Peers, MaxPeers, number)
}
