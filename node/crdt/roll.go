package crdt

import (
	"math/bits"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// roll finds the ids that were loaded, by chaining. It is made in half the time of a Table, where the processor cannot foresee
// whether a slot is free: here each id goes to the front of its bucket, which a Bloom filter spares nearly all searches.
type roll struct {
	ids     []op.ID  // by number
	before  []uint32 // each one's in its bucket, plus one
	buckets []bucket // a power of two of them
}

type bucket struct {
	last   uint32 // plus one
	filter uint32
}

// rollOf numbers ids by their places; false if two are equal, or if they are no hashes, so that a search would be long.
func rollOf(ids []op.ID) (roll, bool) {
	most := 64 + 16*len(ids)
	before, buckets := make([]uint32, len(ids)), make([]bucket, 1<<bits.Len(uint(len(ids)/4)))
	for i := range ids {
		b, sign := bucketOf(buckets, &ids[i])
		if b.filter&sign == sign {
			for k := b.last; k != 0; k = before[k-1] {
				if most--; most < 0 || ids[k-1] == ids[i] {
					return roll{}, false
				}
			}
		}
		before[i], *b = b.last, bucket{uint32(i) + 1, b.filter | sign}
	}
	return roll{ids, before, buckets}, true
}

// number is the place of an id.
func (r *roll) number(id *op.ID) (uint32, bool) {
	if len(r.ids) == 0 {
		return 0, false
	}
	if b, sign := bucketOf(r.buckets, id); b.filter&sign == sign {
		for k := b.last; k != 0; k = r.before[k-1] {
			if r.ids[k-1] == *id {
				return k - 1, true
			}
		}
	}
	return 0, false
}

// bucketOf is an id's bucket, and its bits in the filter.
func bucketOf(all []bucket, id *op.ID) (*bucket, uint32) {
	return &all[Hash(id)&uint64(len(all)-1)], 1<<(id[0]%32) | 1<<(id[1]%32)
}
