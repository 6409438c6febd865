package wire

import "github.com/lifegraph-os/lgos-sim/node/step"

// Signaling frame classes (NET-2).
const (
	ClassSignal = iota + 40
	ClassRegister
	ClassRegistered
)

// Limits of signaling frames.
const (
	MaxSDP        = 4 << 10 // bytes in a session description
	MaxRegistered = 1024    // spaces per client
)

// Signal carries a session description with its ICE candidates, to or from an intermediary (a signaling service or a
// neighbour). A service responds with a Rollback if it does not know the recipient of an offer.
type Signal struct {
	Carried bool      // the intermediary has forwarded it
	Peer    step.Addr // the recipient; once forwarded, the origin
	Type    step.SDPType
	Session step.Conn
	SDP     []byte
}

// Register announces the sender and its spaces to a signaling service. Only the first list on a connection counts.
type Register struct{ Spaces [][32]byte }

// Registered is the response to Register. There is one per space, listing some other peers that registered it.
type Registered struct {
	Space [32]byte
	Peers []step.Addr
}

func (*Signal) class() uint8     { return ClassSignal }
func (*Register) class() uint8   { return ClassRegister }
func (*Registered) class() uint8 { return ClassRegistered }

func (f *Signal) fields(c *coder) {
	c.flag(&f.Carried)
	varUint(c, &f.Peer)
	f.Type = step.SDPType(c.count(uint64(f.Type), uint64(step.Rollback)))
	varUint(c, &f.Session)
	byteList(c, &f.SDP, 1, MaxSDP)
}

func (f *Register) fields(c *coder) {
	list(c, &f.Spaces, MaxRegistered, func(c *coder, s *[32]byte) { c.fixed(s[:]) })
}

func (f *Registered) fields(c *coder) {
	c.fixed(f.Space[:])
	list(c, &f.Peers, MaxPeers, varUint)
}
