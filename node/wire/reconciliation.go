package wire

import (
	"encoding/binary"
	"math/bits"
)

// Classes of the frames of reconciliation. An asker sends Pull, Cells, Fingerprints and Resume; its supplier answers each with
// Ranges or Progress, and sends operations in a Push before that. All but Frontier go over the reliable channel.
const (
	ClassFrontier = iota + 24
	ClassPull
	ClassCells
	ClassRanges
	ClassFingerprints
	ClassProgress
	ClassResume
)

// Limits of their lists.
const (
	MaxNamed     = 4    // heads in a Frontier
	MaxPullHeads = 32   // heads in a Pull
	MaxCells     = 8192 // of a frame, and of a whole session
	MaxRanges    = 1024
	MaxListed    = 16 // short ids of one range
)

// Frontier tells how far this end is.
type Frontier struct {
	Space   [32]byte
	Count   uint32   // admitted operations
	Digest  [16]byte // first half of SHA-256 of all heads, ascending
	Settled bool     // all of them are so old that no broadcast is under way
	Heads   IDs      // some of them; none where the receiver is known to have them
	Pulled  IDs      // the oldest of operations that were just pulled, and will not be broadcast; or none
}

// Session names one pull over a connection.
type Session struct {
	Space  [32]byte
	Number uint32 // counted by the asker
}

// Pull asks for what the asker lacks of the first Upto operations that the supplier admitted.
type Pull struct {
	Session
	Upto  uint32
	Count uint32 // operations of the asker; the whole session is about these
	Salt  uint64 // of short ids
	Heads IDs    // all of the asker's, or none where they are too many

	Gently bool // begin with small frames
}

// Cells are the next ones of the asker's sketch.
type Cells struct {
	Session
	Cells []Cell
}

// Cell is one of a rateless IBLT; it takes 13 bytes.
type Cell struct {
	Sum   uint64 // XOR of short ids
	Check uint32 // XOR of their checksums
	Count uint8  // how many, modulo 256
}

// Ranges asks what the asker has in each.
type Ranges struct {
	Session
	Ranges []Range
}

// Range is the operations between two keys, and at them.
type Range struct{ First, Last Key }

// Key orders operations by clock, then by short id.
type Key struct{ Clock, Short uint64 }

// Fingerprints answers Ranges, one for each.
type Fingerprints struct {
	Session
	Prints []Fingerprint
}

// Fingerprint tells the operations of a range: up to MaxListed by their short ids, more by the sum of these.
type Fingerprint struct {
	Count  uint32
	Shorts []uint64
}

// Progress tells an asker how its pull stands.
type Progress struct {
	Session
	State uint8
	Cells uint32 // how many in all, with NeedCells
}

// States of a pull.
const (
	NeedCells = iota
	More      // operations were sent, and Resume brings more
	Done      // all were sent
	Refused   // the asker asks too often, or makes no sense
)

// Resume asks for more of what was found.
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
	number(c, &f.Count)
	c.fixed(f.Digest[:])
	c.flag(&f.Settled)
	packed(c, &f.Heads, 32, MaxNamed)
	packed(c, &f.Pulled, 32, 1)
}

func (s *Session) fields(c *coder) {
	c.fixed(s.Space[:])
	number(c, &s.Number)
}

func (f *Pull) fields(c *coder) {
	f.Session.fields(c)
	number(c, &f.Upto)
	number(c, &f.Count)
	dense(c, &f.Salt)
	packed(c, &f.Heads, 32, MaxPullHeads)
	c.flag(&f.Gently)
}

func (f *Cells) fields(c *coder) {
	f.Session.fields(c)
	list(c, &f.Cells, MaxCells, func(c *coder, x *Cell) {
		dense(c, &x.Sum)
		dense(c, &x.Check)
		dense(c, &x.Count)
	})
}

func (f *Ranges) fields(c *coder) {
	f.Session.fields(c)
	list(c, &f.Ranges, MaxRanges, func(c *coder, r *Range) {
		for _, k := range [...]*Key{&r.First, &r.Last} {
			number(c, &k.Clock)
			dense(c, &k.Short)
		}
	})
}

func (f *Fingerprints) fields(c *coder) {
	f.Session.fields(c)
	list(c, &f.Prints, MaxRanges, func(c *coder, p *Fingerprint) {
		number(c, &p.Count)
		list(c, &p.Shorts, MaxListed, dense)
	})
}

func (f *Progress) fields(c *coder) {
	f.Session.fields(c)
	number(c, &f.State)
	number(c, &f.Cells)
}

// dense is an integer of which all bits are used: as many bytes as its type has, little endian.
func dense[T uint8 | uint32 | uint64](c *coder, n *T) {
	var b [8]byte
	binary.LittleEndian.PutUint64(b[:], uint64(*n))
	c.fixed(b[:bits.Len64(uint64(^T(0)))/8])
	*n = T(binary.LittleEndian.Uint64(b[:]))
}
