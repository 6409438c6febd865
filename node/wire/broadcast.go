package wire

import "github.com/lifegraph-os/lgos-sim/node/step"

// Classes of the frames of broadcast, named as Plumtree and GossipSub name them.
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

// Mention names an operation, and tells how many links it has crossed when it comes over this one; 0 where that is not known.
type Mention struct {
	ID   ShortID
	Hops uint16
}

// Payload is a whole operation, with its hops as in a Mention.
type Payload struct {
	Hops uint16
	Op   []byte
}

// Gossip carries up to MaxIDs operations that are being broadcast.
type Gossip struct {
	Space [32]byte
	Ops   []Payload
}

// IHave announces up to MaxIDs operations.
type IHave struct {
	Space [32]byte
	Ops   []Mention
}

// IWant asks for operations as they were announced.
type IWant IHave

// IDontWant says that the sender has an operation, and needs no other copy.
type IDontWant struct {
	Space [32]byte
	ID    ShortID
}

// Graft asks to be sent operations from now on, instead of announcements.
type Graft struct{ Space [32]byte }

// Prune asks for announcements from now on, instead of operations.
type Prune struct {
	Space [32]byte
	ID    ShortID     // of the operation that gave the reason, if one did
	Peers []step.Addr // up to MaxPeers whom the receiver might ask instead
}

// Survey is flooded to find the quickest links.
type Survey struct {
	Space [32]byte
	ID    ShortID // drawn by who began it
}

// Sounding measures links before a Survey.
type Sounding struct {
	Space  [32]byte
	Stage  uint8
	Micros uint32 // with Radius
}

// Stages of a sounding.
const (
	Ping   = iota // is flooded
	Echo          // answers it at once
	Radius        // tells the mean round trip of the sender's quickest links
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
		number(c, &p.Hops)
		packed(c, &p.Op, 1, MaxFrame)
	})
}

func (f *IHave) fields(c *coder) {
	c.fixed(f.Space[:])
	list(c, &f.Ops, MaxIDs, func(c *coder, m *Mention) {
		c.fixed(m.ID[:])
		number(c, &m.Hops)
	})
}

func (f *Sounding) fields(c *coder) {
	c.fixed(f.Space[:])
	number(c, &f.Stage)
	number(c, &f.Micros)
}

func (f *Prune) fields(c *coder) {
	c.fixed(f.Space[:])
	c.fixed(f.ID[:])
	list(c, &f.Peers, MaxPeers, number)
}

func (f *Survey) fields(c *coder) {
	c.fixed(f.Space[:])
	c.fixed(f.ID[:])
}

func (f *IWant) fields(c *coder)     { (*IHave)(f).fields(c) }
func (f *IDontWant) fields(c *coder) { (*Survey)(f).fields(c) }
func (f *Graft) fields(c *coder)     { c.fixed(f.Space[:]) }
