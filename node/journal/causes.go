package journal

import (
	"encoding/binary"
	"iter"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// causes are those of all entries, one after the other: for each cause how many entries before it came, as an unsigned varint, and
// a zero behind the last of an entry. Most came shortly before, and take a byte.
type causes struct {
	bytes  []byte
	blocks []int // where those of each blockEntries entries begin
}

const (
	blockEntries        = 128
	_            uint16 = blockEntries * ((1+op.MaxDeps)*binary.MaxVarintLen32 + 1) // a place in a block fits Entry.causes
)

// add takes in those of the next entry.
func (c *causes) add(e *Entry, indices []uint32) {
	if e.Index%blockEntries == 0 {
		c.blocks = append(c.blocks, len(c.bytes))
	}
	e.causes = uint16(len(c.bytes) - c.blocks[e.Index/blockEntries])
	for _, i := range indices {
		c.bytes = binary.AppendUvarint(c.bytes, uint64(e.Index-i))
	}
	c.bytes = append(c.bytes, 0)
}

// Causes are the indices of the prev of an admitted entry, if there is one, then of its deps.
func (l *Log) Causes(e *Entry) iter.Seq[uint32] {
	return func(yield func(uint32) bool) {
		for b := l.causes.bytes[l.causes.blocks[e.Index/blockEntries]+int(e.causes):]; b[0] != 0; {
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

// AppendCauses appends the Causes of an entry, which may also be the one that is being judged.
func (l *Log) AppendCauses(to []uint32, e *Entry) []uint32 {
	if int(e.Index) == len(l.Entries) {
		return append(to, l.trial...)
	}
	for c := range l.Causes(e) {
		to = append(to, c)
	}
	return to
}
