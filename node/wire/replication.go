package wire

// Classes of the frames of replication.
const (
	ClassAsk = iota + 32
	ClassAnswer
	ClassFetch
	ClassSupply
)

// Limits of their lists.
const (
	MaxBatch  = 64      // operations of an Ask
	MaxAnswer = 1 << 14 // ids of an Answer; after a full one the rest is asked for
	MaxTypes  = 64      // of a Fetch
	MaxType   = 256     // bytes of each
)

// Topic is what a beacon is asked to name.
type Topic uint8

const (
	TopicOps     Topic = iota // those of the operations brought that it keeps
	TopicElement              // all operations on one element
	TopicHeads                // the heads of the space
)

// Ask brings a beacon operations to keep, and asks what it has then.
type Ask struct {
	Space   [32]byte
	Number  uint64
	Topic   Topic
	Element [33]byte // of TopicElement
	From    uint32   // likewise: so many were named over this connection, and are left out
	Ops     [][]byte
}

// Answer names operations that are strictly on a beacon's disk, with all their causes.
type Answer struct {
	Number  uint64   // of the Ask
	Epoch   [16]byte // stands for the changes of placement that the beacon knew
	Partial bool     // it may have forgotten some that it named before; with heads only
	IDs     IDs
}

// Fetch asks for a page of a space that the sender does not hold: of what follows the tips of its copy.
type Fetch struct {
	Genesis [32]byte // id of the founding operation; no secret, and no proof of a right to read
	Number  uint64
	From    uint32 // 0, or Next of the Supply before it on this connection
	Chains  []ChainTip
	Types   []string // of a priority subgraph, outside which operations are to come bare; none is the whole space
}

// Supply answers a Fetch, causes first.
type Supply struct {
	Number uint64 // of the Fetch
	Next   uint32 // 0 behind the last page
	Behind bool   // its sender keeps a copy, and has not been able to bring that up to date of late
	Ops    [][]byte
}

func (*Ask) class() uint8    { return ClassAsk }
func (*Answer) class() uint8 { return ClassAnswer }
func (*Fetch) class() uint8  { return ClassFetch }
func (*Supply) class() uint8 { return ClassSupply }

func (f *Ask) fields(c *coder) {
	c.fixed(f.Space[:])
	number(c, &f.Number)
	if f.Topic = Topic(c.count(uint64(f.Topic), uint64(TopicHeads))); f.Topic == TopicElement {
		c.fixed(f.Element[:])
		number(c, &f.From)
	} else {
		f.Element, f.From = [33]byte{}, 0
	}
	list(c, &f.Ops, MaxBatch, wholeOp)
}

func (f *Answer) fields(c *coder) {
	number(c, &f.Number)
	c.fixed(f.Epoch[:])
	c.flag(&f.Partial)
	packed(c, &f.IDs, 32, MaxAnswer)
}

func (f *Fetch) fields(c *coder) {
	c.fixed(f.Genesis[:])
	number(c, &f.Number)
	number(c, &f.From)
	list(c, &f.Chains, MaxChains, func(c *coder, t *ChainTip) {
		c.fixed(t.Device[:])
		number(c, &t.Incarnation)
		number(c, &t.Seq)
	})
	list(c, &f.Types, MaxTypes, func(c *coder, name *string) {
		b := []byte(*name)
		if packed(c, &b, 1, MaxType); string(b) != *name { // who encodes may share the list
			*name = string(b)
		}
	})
}

func (f *Supply) fields(c *coder) {
	number(c, &f.Number)
	number(c, &f.Next)
	c.flag(&f.Behind)
	list(c, &f.Ops, MaxOps, wholeOp)
}

func wholeOp(c *coder, b *[]byte) { packed(c, b, 1, MaxFrame) }
