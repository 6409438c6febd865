package journal

import (
	"encoding/binary"
	"math/bits"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// index maps ids to entries. It is a hash table of entry indices, which takes 5 to 11 bytes per operation where a Go
// map takes 82. The salt is random per boot, so that an attacker cannot grind colliding ids.
type index struct {
	table crdt.Table
	salt  [2]uint64
}

func (x *index) hash(id *op.ID) uint64 {
	hi, lo := bits.Mul64(binary.LittleEndian.Uint64(id[:])^x.salt[0], binary.LittleEndian.Uint64(id[8:])^x.salt[1])
	return hi ^ lo
}

func (x *index) find(id op.ID, entries []*Entry) (uint32, bool) {
	return x.table.Find(x.hash(&id), func(i uint32) bool { return entries[i].Op.ID == id })
}

// Find looks up an entry by the first half of its operation's id.
func (l *Log) Find(half [16]byte) (*Entry, bool) {
	var id op.ID
	copy(id[:], half[:])
	if i, ok := l.index.table.Find(l.index.hash(&id), func(i uint32) bool { return [16]byte(l.Entries[i].Op.ID[:]) == half }); ok {
		return l.Entries[i], true
	}
	return nil, false
}

// add indexes the last entry under its id.
func (x *index) add(id op.ID, entries []*Entry) {
	x.table.Add(x.hash(&id), func(i uint32) uint64 { return x.hash(&entries[i].Op.ID) })
}

// bitset is a set of small integers.
type bitset []uint64

func (b bitset) has(i uint32) bool { return int(i/64) < len(b) && b[i/64]>>(i%64)&1 == 1 }

func (b *bitset) set(i uint32) {
	if n := int(i/64) + 1; n > len(*b) {
		*b = append(*b, make([]uint64, n-len(*b))...)
	}
	(*b)[i/64] |= 1 << (i % 64)
}
