package wire

// Replication frame classes.
const (
	ClassAsk = iota + 32
	ClassAnswer
	ClassFetch
	ClassSupply
)

// Limits of replication frames.
const (
	MaxBatch  = 64      // operations in an Ask
	MaxAnswer = 1 << 14 // ids in an Answer; after a full one the client requests the rest
	MaxTypes  = 64      // types in a Fetch
	MaxType   = 256     // bytes per type
)

// Topic selects the operations that a beacon lists in its Answer.
type Topic uint8

const (
	TopicOps     Topic = iota // the operations of the Ask that the beacon stores
	TopicElement              // all operations on one element
	TopicHeads                // the heads of the space
)

// Ask sends a beacon operations to store, and asks which operations it then has.
type Ask struct {
	Space   [32]byte
	Number  uint64
	Topic   Topic
	Element [33]byte // with TopicElement
	From    uint32   // with TopicElement: skip this many, already listed on this connection
	Ops     [][]byte
}

// Answer lists operations that a beacon has strictly committed, together with their causal past.
type Answer struct {
	Number  uint64   // the Ask's number
	Epoch   [16]byte // identifies the placement changes that the beacon knew
	Partial bool     // with TopicHeads only: the beacon may have lost operations that it listed earlier
	IDs     IDs
}

// Fetch requests a page of a space that the sender does not replicate: operations after the tips of its cached copy.
type Fetch struct {
	Genesis [32]byte // id of the genesis; not a secret, and no proof of read access
	Number  uint64
	From    uint32 // 0, or Next of the previous Supply on this connection
	Chains  []ChainTip
	Types   []string // a priority subgraph: other operations come without bodies; empty for the whole space
}

// Supply is the response to a Fetch. Parents precede their children.
type Supply struct {
	Number uint64 // the Fetch's number
	Next   uint32 // 0 on the last page
	Behind bool   // the sender serves a cached copy that it has recently been unable to refresh
	Ops    [][]byte
}

func (*Ask) class() uint8    { return ClassAsk }
func (*Answer) class() uint8 { return ClassAnswer }
func (*Fetch) class() uint8  { return ClassFetch }
func (*Supply) class() uint8 { return ClassSupply }

func (f *Ask) fields(c *coder) {
	c.fixed(f.Space[:])
	varUint(c, &f.Number)
	if f.Topic = Topic(c.count(uint64(f.Topic), uint64(TopicHeads))); f.Topic == TopicElement {
		c.fixed(f.Element[:])
		varUint(c, &f.From)
	} else {
		f.Element, f.From = [33]byte{}, 0
	}
	list(c, &f.Ops, MaxBatch, opBytes)
}

func (f *Answer) fields(c *coder) {
	varUint(c, &f.Number)
	c.fixed(f.Epoch[:])
	c.flag(&f.Partial)
	byteList(c, &f.IDs, 32, MaxAnswer)
}

func (f *Fetch) fields(c *coder) {
	c.fixed(f.Genesis[:])
	varUint(c, &f.Number)
	varUint(c, &f.From)
	list(c, &f.Chains, MaxChains, func(c *coder, t *ChainTip) {
		c.fixed(t.Device[:])
		varUint(c, &t.Incarnation)
		varUint(c, &t.Seq)
	})
	list(c, &f.Types, MaxTypes, func(c *coder, name *string) {
		b := []byte(*name)
		if byteList(c, &b, 1, MaxType); string(b) != *name { // an encoder's list may be shared: do not write to it
			*name = string(b)
		}
	})
}

func (f *Supply) fields(c *coder) {
	varUint(c, &f.Number)
	varUint(c, &f.Next)
	c.flag(&f.Behind)
	list(c, &f.Ops, MaxOps, opBytes)
}

func opBytes(c *coder, b *[]byte) { byteList(c, b, 1, MaxFrame) }
