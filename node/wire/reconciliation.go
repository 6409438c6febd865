package wire

import (
	"encoding/binary"
	"math/bits"
)

// Reconciliation frame classes. The requester sends Pull, Cells, Fingerprints and Resume. The supplier responds to each
// with Ranges or Progress, preceded by a Push of any operations. All but Frontier use the reliable channel.
const (
	ClassFrontier = iota + 24
	ClassPull
	ClassCells
	ClassRanges
	ClassFingerprints
	ClassProgress
	ClassResume
)

// Maximum list lengths in reconciliation frames.
const (
	MaxNamed     = 4    // heads in a Frontier
	MaxPullHeads = 32   // heads in a Pull
	MaxCells     = 8192 // per frame, and per session
	MaxRanges    = 1024
	MaxListed    = 16 // short ids per range
)

// Frontier advertises the sender's state of a space.
type Frontier struct {
	Space   [32]byte
	Count   uint32   // number of admitted operations
	Digest  [16]byte // first half of the SHA-256 of all heads, ascending
	Settled bool     // all operations are old enough that no broadcast is in progress
	Heads   IDs      // a subset of the heads; empty if the receiver is known to have them
	Pulled  IDs      // the oldest operation that was just pulled and will not be broadcast, if any
}

// Session identifies one pull on a connection.
type Session struct {
	Space  [32]byte
	Number uint32 // assigned by the requester
}

// Pull requests whatever the requester lacks of the first Upto operations that the supplier admitted.
type Pull struct {
	Session
	Upto  uint32
	Count uint32 // the requester's operation count, fixed for the whole session
	Salt  uint64 // salt for short ids
	Heads IDs    // all of the requester's heads, or none if there are too many

	Gently bool // start with small frames
}

// Cells carries the next cells of the requester's sketch.
type Cells struct {
	Session
	Cells []Cell
}

// Cell is one cell of a rateless IBLT. It takes 13 bytes on the wire.
type Cell struct {
	Sum   uint64 // XOR of short ids
	Check uint32 // XOR of their checksums
	Count uint8  // number of ids, modulo 256
}

// Ranges asks for the requester's fingerprint of each range.
type Ranges struct {
	Session
	Ranges []Range
}

// Range is the operations between two keys, inclusive.
type Range struct{ First, Last Key }

// Key orders operations by clock, then by short id.
type Key struct{ Clock, Short uint64 }

// Fingerprints is the response to Ranges, with one fingerprint per range.
type Fingerprints struct {
	Session
	Prints []Fingerprint
}

// Fingerprint summarizes the operations in a range: by their short ids if there are at most MaxListed, and otherwise by
// the sum of the short ids.
type Fingerprint struct {
	Count  uint32
	Shorts []uint64
}

// Progress reports the state of a pull to the requester.
type Progress struct {
	Session
	State uint8
	Cells uint32 // with NeedCells: the total number of cells wanted
}

// States of a pull.
const (
	NeedCells = iota
	More      // operations were sent, and Resume fetches more
	Done      // all operations were sent
	Refused   // the requests are too frequent or invalid
)

// Resume requests the next batch of the operations found missing.
type Resume struct{ Session }

func (*Frontier) class() uint8     { return ClassFrontier }
func (*Pull) class() uint8         { return ClassPull }
func (*Cells) class() uint8        { return ClassCells }
func (*Ranges) class() uint8       { return ClassRanges }
func (*Fingerprints) class() uint8 { return ClassFingerprints }
func (*Progress) class() uint8     { return ClassProgress }
func (*Resume) class() uint8       { return ClassResume }

func (f *Frontier) fields(c *coder) {
	c.fixed(f.Space[:])
	varUint(c, &f.Count)
	c.fixed(f.Digest[:])
	c.flag(&f.Settled)
	byteList(c, &f.Heads, 32, MaxNamed)
	byteList(c, &f.Pulled, 32, 1)
}

func (s *Session) fields(c *coder) {
	c.fixed(s.Space[:])
	varUint(c, &s.Number)
}

func (f *Pull) fields(c *coder) {
	f.Session.fields(c)
	varUint(c, &f.Upto)
	varUint(c, &f.Count)
	fixedUint(c, &f.Salt)
	byteList(c, &f.Heads, 32, MaxPullHeads)
	c.flag(&f.Gently)
}

func (f *Cells) fields(c *coder) {
	f.Session.fields(c)
	list(c, &f.Cells, MaxCells, func(c *coder, x *Cell) {
		fixedUint(c, &x.Sum)
		fixedUint(c, &x.Check)
		fixedUint(c, &x.Count)
	})
}

func (f *Ranges) fields(c *coder) {
	f.Session.fields(c)
	list(c, &f.Ranges, MaxRanges, func(c *coder, r *Range) {
		for _, k := range [...]*Key{&r.First, &r.Last} {
			varUint(c, &k.Clock)
			fixedUint(c, &k.Short)
		}
	})
}

func (f *Fingerprints) fields(c *coder) {
	f.Session.fields(c)
	list(c, &f.Prints, MaxRanges, func(c *coder, p *Fingerprint) {
		varUint(c, &p.Count)
		list(c, &p.Shorts, MaxListed, fixedUint)
	})
}

func (f *Progress) fields(c *coder) {
	f.Session.fields(c)
	varUint(c, &f.State)
	varUint(c, &f.Cells)
}

// fixedUint codes an integer in the full width of its type, little-endian. It suits values that use all their bits.
func fixedUint[T uint8 | uint32 | uint64](c *coder, n *T) {
	var b [8]byte
	binary.LittleEndian.PutUint64(b[:], uint64(*n))
	c.fixed(b[:bits.Len64(uint64(^T(0)))/8])
	*n = T(binary.LittleEndian.Uint64(b[:]))
}
