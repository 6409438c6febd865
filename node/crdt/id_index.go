package crdt

import (
	"math/bits"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// idIndex is a chained hash table of the loaded operation ids. It builds in half the time of a Table, whose probing
// causes branch mispredictions: each id goes to the front of its bucket, and a per-bucket Bloom filter avoids nearly
// all searches.
type idIndex struct {
	ids     []op.ID  // by number
	next    []uint32 // for each id, the next in its bucket, plus one
	buckets []bucket // the length is a power of two
}

type bucket struct {
	last   uint32 // head of the chain, plus one
	filter uint32
}

// newIDIndex indexes ids by their position. It returns false if two are equal, or if they collide so often that they
// cannot be hashes and searches would be slow.
func newIDIndex(ids []op.ID) (idIndex, bool) {
	limit := 64 + 16*len(ids)
	before, buckets := make([]uint32, len(ids)), make([]bucket, 1<<bits.Len(uint(len(ids)/4)))
	for i := range ids {
		b, filterBits := bucketOf(buckets, &ids[i])
		if b.filter&filterBits == filterBits {
			for k := b.last; k != 0; k = before[k-1] {
				if limit--; limit < 0 || ids[k-1] == ids[i] {
					return idIndex{}, false
				}
			}
		}
		before[i], *b = b.last, bucket{uint32(i) + 1, b.filter | filterBits}
	}
	return idIndex{ids, before, buckets}, true
}

// number returns the position of an id.
func (r *idIndex) number(id *op.ID) (uint32, bool) {
	if len(r.ids) == 0 {
		return 0, false
	}
	if b, filterBits := bucketOf(r.buckets, id); b.filter&filterBits == filterBits {
		for k := b.last; k != 0; k = r.next[k-1] {
			if r.ids[k-1] == *id {
				return k - 1, true
			}
		}
	}
	return 0, false
}

// bucketOf returns an id's bucket and its Bloom filter bits.
func bucketOf(all []bucket, id *op.ID) (*bucket, uint32) {
	return &all[Hash(id)&uint64(len(all)-1)], 1<<(id[0]%32) | 1<<(id[1]%32)
}
