package wire

import "github.com/lifegraph-os/lgos-sim/node/step"

// Broadcast frame classes, named as in Plumtree and GossipSub.
const (
	ClassGossip = iota + 16
	ClassIHave
	ClassIWant
	ClassIDontWant
	ClassGraft
	ClassPrune
	ClassSurvey
	ClassSounding
)

// ShortID is the first half of an operation's id.
type ShortID = [16]byte

// Mention announces an operation by id. Hops is the number of links it will have crossed after this one, or 0 if
// unknown.
type Mention struct {
	ID   ShortID
	Hops uint16
}

// Payload is a full operation or a reference to one, with Hops as in Mention.
type Payload struct {
	Hops uint16
	Op   []byte
}

// IsReference reports whether Op is only the id of an operation that the link has carried before. No operation is so short.
func (p Payload) IsReference() bool { return len(p.Op) == 32 }

// Gossip carries up to MaxIDs operations that are being broadcast.
type Gossip struct {
	Space [32]byte
	Ops   []Payload
}

// IHave announces up to MaxIDs operations. An empty one says that its sender resolves references.
type IHave struct {
	Space [32]byte
	Ops   []Mention
}

// IWant requests operations that were announced.
type IWant IHave

// IDontWant reports that the sender has an operation and needs no further copy.
type IDontWant struct {
	Space [32]byte
	ID    ShortID
}

// Graft asks the receiver to send full operations from now on instead of announcements (eager push).
type Graft struct{ Space [32]byte }

// Prune asks the receiver to send announcements from now on instead of full operations (lazy push).
type Prune struct {
	Space [32]byte
	ID    ShortID     // the operation that triggered the prune, if any
	Peers []step.Addr // up to MaxPeers alternative peers for the receiver
}

// Survey is flooded to rebuild the broadcast tree from the fastest links.
type Survey struct {
	Space [32]byte
	ID    ShortID // chosen at random by the initiator
}

// Sounding measures round-trip times: before a Survey, or as a numbered probe of one link.
type Sounding struct {
	Space [32]byte
	Stage uint8
	Value uint32 // microseconds in the stage Radius, and a probe's number in the stages after it
}

// Stages of a Sounding.
const (
	Ping      = iota // flooded
	Echo             // the immediate response to a Ping
	Radius           // reports the mean round-trip time of the sender's fastest links
	Probe            // of one link; releases up to v0.7 ignore it
	ProbeEcho        // the immediate response to a Probe
)

func (*Sounding) class() uint8  { return ClassSounding }
func (*Survey) class() uint8    { return ClassSurvey }
func (*Gossip) class() uint8    { return ClassGossip }
func (*IHave) class() uint8     { return ClassIHave }
func (*IWant) class() uint8     { return ClassIWant }
func (*IDontWant) class() uint8 { return ClassIDontWant }
func (*Graft) class() uint8     { return ClassGraft }
func (*Prune) class() uint8     { return ClassPrune }

func (f *Gossip) fields(c *coder) {
	c.fixed(f.Space[:])
	list(c, &f.Ops, MaxIDs, func(c *coder, p *Payload) {
		varUint(c, &p.Hops)
		byteList(c, &p.Op, 1, MaxFrame)
	})
}

func (f *IHave) fields(c *coder) {
	c.fixed(f.Space[:])
	list(c, &f.Ops, MaxIDs, func(c *coder, m *Mention) {
		c.fixed(m.ID[:])
		varUint(c, &m.Hops)
	})
}

func (f *Sounding) fields(c *coder) {
	c.fixed(f.Space[:])
	varUint(c, &f.Stage)
	varUint(c, &f.Value)
}

func (f *Prune) fields(c *coder) {
	c.fixed(f.Space[:])
	c.fixed(f.ID[:])
	list(c, &f.Peers, MaxPeers, varUint)
}

func (f *Survey) fields(c *coder) {
	c.fixed(f.Space[:])
	c.fixed(f.ID[:])
}

func (f *IWant) fields(c *coder)     { (*IHave)(f).fields(c) }
func (f *IDontWant) fields(c *coder) { (*Survey)(f).fields(c) }
func (f *Graft) fields(c *coder)     { c.fixed(f.Space[:]) }
