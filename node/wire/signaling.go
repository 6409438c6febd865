package wire

import "github.com/lifegraph-os/lgos-sim/node/step"

// Classes of the frames of signaling (NET-2).
const (
	ClassSignal = iota + 40
	ClassRegister
	ClassRegistered
)

// Limits of signaling.
const (
	MaxSDP        = 4 << 10 // bytes of a session description
	MaxRegistered = 1024    // spaces of one client
)

// Signal is a session description with its candidates, on its way to a carrier (a service or a neighbour) or on from there.
// A Rollback comes from a service that does not know whom an offer is for.
type Signal struct {
	Carried bool      // it has passed its carrier
	Peer    step.Addr // for whom it is; once carried, from whom
	Type    step.SDPType
	Session step.Conn
	SDP     []byte
}

// Register tells a service that the sender is there, and which spaces it holds. Only the first list on a connection counts.
type Register struct{ Spaces [][32]byte }

// Registered answers it, for each space, with some others who said that they hold it.
type Registered struct {
	Space [32]byte
	Peers []step.Addr
}

func (*Signal) class() uint8     { return ClassSignal }
func (*Register) class() uint8   { return ClassRegister }
func (*Registered) class() uint8 { return ClassRegistered }

func (f *Signal) fields(c *coder) {
	c.flag(&f.Carried)
	number(c, &f.Peer)
	f.Type = step.SDPType(c.count(uint64(f.Type), uint64(step.Rollback)))
	number(c, &f.Session)
	packed(c, &f.SDP, 1, MaxSDP)
}

func (f *Register) fields(c *coder) {
	list(c, &f.Spaces, MaxRegistered, func(c *coder, s *[32]byte) { c.fixed(s[:]) })
}

func (f *Registered) fields(c *coder) {
	c.fixed(f.Space[:])
	list(c, &f.Peers, MaxPeers, number)
}
