// Package wire defines the frames that nodes exchange, with a small codec per protocol version. It knows only layouts:
// operations are opaque bytes, and other packages decide who sends what. Ids are plain [32]byte, which are assignable
// to and from the id types of package op.
package wire

import "iter"

// MaxFrame is the maximum length of a frame in bytes.
const MaxFrame = 1 << 20

// Maximum list lengths. Frames with longer lists are rejected.
const (
	MaxSpaces = 1024
	MaxHeads  = 16
	MaxIDs    = 256 // in a Want or a Receipt
	MaxOps    = 4096
	MaxChains = 16384
)

// Protocol versions. Version 0 consists of the Hello alone, which never changes.
const (
	V1     = 1
	V2     = 2
	V3     = 3
	V4     = 4
	V5     = 5 // has the frames of version 4
	V6     = 6 // likewise, with new topics of Direct
	Newest = V6
)

// Frame is one of *Hello, *Push, *Heads, *Want, *Summary and *Receipt, one of the frames added in version 3,
// or *Direct.
type Frame interface{ class() uint8 }

// Frame classes, which are the same in every version. ClassNone means not a frame.
const (
	ClassNone = iota
	ClassHello
	ClassPush
	ClassHeads
	ClassWant
	ClassSummary
	ClassReceipt

	Classes = 48 // greater than every class
)

// Hello is the handshake that both ends send first: the supported protocol versions and the replicated spaces.
//
// The range of versions is deliberately not copied into the signed session description. That signature already covers
// the channel that carries the Hello, and an offer has no proof of freshness, so a replayed one would bring an old range.
type Hello struct {
	Min, Max uint8
	Spaces   IDs
}

// Push carries operations, individually or, from version 2 on, in packs. A request for receipts may have ids instead; see Receipt.
type Push struct {
	Space   [32]byte
	Receipt bool  // requests a receipt once they are strictly committed
	Hops    uint8 // number of hosts that forwarded them; always 0 in version 1
	Ops     [][]byte
}

// Heads advertises the sender's state of a space.
type Heads struct {
	Space  [32]byte
	Count  uint32   // number of admitted operations
	Digest [16]byte // first half of the SHA-256 of all heads, ascending
	Heads  IDs      // a subset of the heads
}

// Want requests operations by id.
type Want struct {
	Space [32]byte
	IDs   IDs
}

// Summary advertises how much of each chain the sender has, and requests the rest.
type Summary struct {
	Space  [32]byte
	Reply  bool // requests a Summary in return; no node release sets or honours it
	Chains []ChainTip
}

// ChainTip is the highest seq up to which the sender has a chain without gaps.
type ChainTip struct {
	Device      [32]byte
	Incarnation uint64
	Seq         uint64
}

// Receipt confirms that the sender has strictly committed the listed operations. An empty one invites requests by id.
type Receipt struct {
	Space [32]byte
	IDs   IDs
}

func (*Hello) class() uint8   { return ClassHello }
func (*Push) class() uint8    { return ClassPush }
func (*Heads) class() uint8   { return ClassHeads }
func (*Want) class() uint8    { return ClassWant }
func (*Summary) class() uint8 { return ClassSummary }
func (*Receipt) class() uint8 { return ClassReceipt }

// IDs is a list of ids in wire format: 32 bytes each, concatenated.
type IDs []byte

// IDsOf concatenates ids into an IDs.
func IDsOf[T ~[32]byte](list ...T) IDs {
	b := make(IDs, 0, 32*len(list))
	for _, id := range list {
		b = b.Add(id)
	}
	return b
}

// Add appends one id.
func (s IDs) Add(id [32]byte) IDs { return append(s, id[:]...) }

// Len returns the number of ids.
func (s IDs) Len() int { return len(s) / 32 }

// At returns the i-th id.
func (s IDs) At(i int) [32]byte { return [32]byte(s[32*i : 32*i+32]) }

// All iterates over the ids in order.
func (s IDs) All() iter.Seq[[32]byte] {
	return func(yield func([32]byte) bool) {
		for i := range s.Len() {
			if !yield(s.At(i)) {
				return
			}
		}
	}
}
