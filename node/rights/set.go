package rights

import (
	"encoding/binary"
	"math/bits"
	"slices"
)

// bitset is a set of rights operations, or of any, of one space, by their number. It has no trailing zero word.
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

// unset takes out a member that is there, in place. It may leave a trailing zero word: such a set is not to be interned.
func (s bitset) unset(i uint32) { s[i/64] &^= 1 << (i % 64) }

// sets interns bitsets: equal sets have one handle, so that a verdict is remembered for a set. Handle 0 is the empty set.
type sets struct {
	all   []bitset
	index map[string]uint32
	key   []byte
	union bitset // of the last join
}

func newSets() sets { return sets{all: []bitset{nil}, index: map[string]uint32{"": 0}} }

// name is the key of a set in the index; it is valid until the next call.
func (t *sets) name(s bitset) []byte {
	t.key = t.key[:0]
	for _, w := range s {
		t.key = binary.LittleEndian.AppendUint64(t.key, w)
	}
	return t.key
}

// intern gives the handle of a set, of which it keeps a copy.
func (t *sets) intern(s bitset) uint32 {
	name := t.name(s)
	if h, ok := t.index[string(name)]; ok {
		return h
	}
	h := uint32(len(t.all))
	t.all = append(t.all, slices.Clone(s))
	t.index[string(name)] = h
	return h
}

func (t *sets) add(h, i uint32) uint32 { return t.intern(t.all[h].with(i)) }

// join is the union of the sets that some operations have. Where many differ, none of those in between is kept.
func (t *sets) join(r runs, at []uint32) uint32 {
	one, alike := uint32(0), true
	for _, c := range at {
		h := r.of(c).set
		alike = alike && (h == 0 || one == 0 || h == one)
		one = max(one, h)
	}
	if alike {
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

// forget drops the sets that were interned last, down to so many.
func (t *sets) forget(n int) {
	for _, s := range t.all[n:] {
		delete(t.index, string(t.name(s)))
	}
	clear(t.all[n:])
	t.all = t.all[:n]
}
