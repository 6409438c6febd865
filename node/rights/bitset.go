package rights

import (
	"encoding/binary"
	"math/bits"
	"slices"
)

// bitset is a set of one space's operations, rights operations or identities, by number. It has no trailing zero word.
type bitset []uint64

func (s bitset) has(i uint32) bool { return int(i/64) < len(s) && s[i/64]>>(i%64)&1 == 1 }

func (s bitset) with(i uint32) bitset {
	t := make(bitset, max(len(s), int(i/64)+1))
	copy(t, s)
	t[i/64] |= 1 << (i % 64)
	return t
}

// each calls f for the members in ascending order.
func (s bitset) each(f func(i uint32)) {
	for w, word := range s {
		for ; word != 0; word &= word - 1 {
			f(uint32(w*64 + bits.TrailingZeros64(word)))
		}
	}
}

// set adds a member, in place.
func (s *bitset) set(i uint32) {
	if n := int(i/64) + 1; n > len(*s) {
		*s = append(*s, make(bitset, n-len(*s))...)
	}
	(*s)[i/64] |= 1 << (i % 64)
}

// unset removes an existing member in place. It may leave a trailing zero word, so the set must not be interned
// afterwards.
func (s bitset) unset(i uint32) { s[i/64] &^= 1 << (i % 64) }

// setTable interns bitsets, each with a stage (see checkpoints.go). Equal sets at one stage share a handle, by which
// results can be cached. Handle 0 is the empty set.
type setTable struct {
	all    []bitset
	stages []uint32 // by handle
	index  map[string]uint32
	key    []byte
	union  bitset // scratch space for join
}

func newSetTable() setTable {
	return setTable{all: []bitset{nil}, stages: []uint32{0}, index: map[string]uint32{"": 0}}
}

// keyOf returns the key of a set in the index. It is valid until the next call.
func (t *setTable) keyOf(s bitset, stage uint32) []byte {
	t.key = t.key[:0]
	for _, w := range s {
		t.key = binary.LittleEndian.AppendUint64(t.key, w)
	}
	if stage != 0 {
		t.key = binary.LittleEndian.AppendUint32(t.key, stage)
	}
	return t.key
}

// intern returns the handle of a set at stage 0.
func (t *setTable) intern(s bitset) uint32 { return t.internAt(s, 0) }

// internAt returns the handle of a set at a stage, copying the set if it is new.
func (t *setTable) internAt(s bitset, stage uint32) uint32 {
	name := t.keyOf(s, stage)
	if h, ok := t.index[string(name)]; ok {
		return h
	}
	h := uint32(len(t.all))
	t.all = append(t.all, slices.Clone(s))
	t.stages = append(t.stages, stage)
	t.index[string(name)] = h
	return h
}

func (t *setTable) add(h, i uint32) uint32 { return t.internAt(t.all[h].with(i), t.stages[h]) }

// atStage returns the handle of the same set at another stage.
func (t *setTable) atStage(h, stage uint32) uint32 {
	if t.stages[h] == stage {
		return h
	}
	return t.internAt(t.all[h], stage)
}

// join returns the union of the sets of the given operations, without interning any intermediate union.
func (t *setTable) join(r runs, at []uint32) uint32 {
	one, same := uint32(0), true
	for _, c := range at {
		h := r.of(c).set
		same = same && (h == 0 || one == 0 || h == one)
		one = max(one, h)
	}
	if same {
		return one
	}
	t.union = t.union[:0]
	for _, c := range at {
		for i, w := range t.all[r.of(c).set] {
			if i == len(t.union) {
				t.union = append(t.union, 0)
			}
			t.union[i] |= w
		}
	}
	return t.intern(t.union)
}

// truncate drops the most recently interned sets, leaving n.
func (t *setTable) truncate(n int) {
	for h := n; h < len(t.all); h++ {
		delete(t.index, string(t.keyOf(t.all[h], t.stages[h])))
	}
	clear(t.all[n:])
	t.all = t.all[:n]
	t.stages = t.stages[:n]
}
