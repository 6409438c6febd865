package journal

import (
	"encoding/binary"
	"iter"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// parentTable stores the parents of all entries consecutively. Each parent is its distance back from the entry, as an
// unsigned varint, and a zero ends an entry's list. Most parents are recent and take one byte.
type parentTable struct {
	bytes  []byte
	blocks []int // offset of each block of blockEntries entries
}

const (
	blockEntries        = 128
	_            uint16 = blockEntries * ((1+op.MaxDeps)*binary.MaxVarintLen32 + 1) // an offset within a block fits Entry.parentsAt
)

// add appends the parents of the next entry.
func (c *parentTable) add(e *Entry, indices []uint32) {
	if e.Index%blockEntries == 0 {
		c.blocks = append(c.blocks, len(c.bytes))
	}
	e.parentsAt = uint16(len(c.bytes) - c.blocks[e.Index/blockEntries])
	for _, i := range indices {
		c.bytes = binary.AppendUvarint(c.bytes, uint64(e.Index-i))
	}
	c.bytes = append(c.bytes, 0)
}

// Causes iterates over the indices of an admitted entry's parents: prev, if any, and then the deps.
func (l *Log) Causes(e *Entry) iter.Seq[uint32] {
	return func(yield func(uint32) bool) {
		for b := l.parents.bytes[l.parents.blocks[e.Index/blockEntries]+int(e.parentsAt):]; b[0] != 0; {
			back, n := uint64(b[0]), 1
			if back >= 0x80 {
				back, n = binary.Uvarint(b)
			}
			if b = b[n:]; !yield(e.Index - uint32(back)) {
				return
			}
		}
	}
}

// AppendCauses appends the indices of an entry's parents. Unlike Causes, it also accepts the entry being validated.
func (l *Log) AppendCauses(to []uint32, e *Entry) []uint32 {
	if int(e.Index) == len(l.Entries) {
		return append(to, l.nextParents...)
	}
	for c := range l.Causes(e) {
		to = append(to, c)
	}
	return to
}
