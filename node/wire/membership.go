package wire

import "github.com/lifegraph-os/lgos-sim/node/step"

// Frame classes of HyParView (Leitão, Pereira, Rodrigues, DSN 2007).
const (
	ClassNeighbour = iota + 8
	ClassWelcome
	ClassForwardJoin
	ClassDisconnect
	ClassShuffle
)

// MaxPeers is the maximum length of a list of peers in a frame.
const MaxPeers = 32

// Neighbour requests a slot in the receiver's active view, or checks that the sender still has one. The response is
// Welcome or Disconnect.
type Neighbour struct {
	Space  [32]byte
	Urgent bool   // high priority: evict another neighbour if necessary
	Join   bool   // the sender is joining and should be introduced to others
	Lot    uint32 // tie-breaker for simultaneous requests over two links: the lower value's link wins
}

// Welcome grants a slot in the active view.
type Welcome struct{ Space [32]byte }

// ForwardJoin is a random walk through the overlay with the address of a peer that needs neighbours.
type ForwardJoin struct {
	Space   [32]byte
	Peer    step.Addr // 0 means the sender
	TTL     uint8
	Vacancy bool // the walk ends at a free slot and evicts no neighbour
}

// Disconnect reports that the receiver is not in the sender's active view, and suggests other peers.
type Disconnect struct {
	Space [32]byte
	Peers []step.Addr
}

// Shuffle is a random walk with a sample of its origin's views. The reply retraces the path with a sample of the last
// node's passive view.
type Shuffle struct {
	Space [32]byte
	Reply bool
	Path  []step.Addr // starts at the origin and excludes both ends of this link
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
	varUint(c, &f.Lot)
}

func (f *Welcome) fields(c *coder) { c.fixed(f.Space[:]) }

func (f *ForwardJoin) fields(c *coder) {
	c.fixed(f.Space[:])
	varUint(c, &f.Peer)
	varUint(c, &f.TTL)
	c.flag(&f.Vacancy)
}

func (f *Disconnect) fields(c *coder) {
	c.fixed(f.Space[:])
	list(c, &f.Peers, MaxPeers, varUint)
}

func (f *Shuffle) fields(c *coder) {
	c.fixed(f.Space[:])
	c.flag(&f.Reply)
	list(c, &f.Path, MaxPeers, varUint)
	list(c, &f.Peers, MaxPeers, varUint)
}
