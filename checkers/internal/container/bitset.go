// Package container holds the generic data structures that the checkers share.
package container

import (
	"encoding/binary"
	"math/bits"
)

// Bitset is a set of small numbers. It has no trailing zero word.
type Bitset []uint64

// Has reports whether i is in s.
func (s Bitset) Has(i int) bool { return i>>6 < len(s) && s[i>>6]>>(i&63)&1 == 1 }

// Add sets a bit, in place if there is room.
func (s *Bitset) Add(i int) {
	for len(*s) <= i>>6 {
		*s = append(*s, 0)
	}
	(*s)[i>>6] |= 1 << (i & 63)
}

// Remove clears a bit in place.
func (s *Bitset) Remove(i int) {
	if !s.Has(i) {
		return
	}
	(*s)[i>>6] &^= 1 << (i & 63)
	for n := len(*s); n > 0 && (*s)[n-1] == 0; n-- {
		*s = (*s)[:n-1]
	}
}

// Count returns the size of s.
func (s Bitset) Count() int {
	n := 0
	for _, w := range s {
		n += bits.OnesCount64(w)
	}
	return n
}

// Covers reports whether s is a superset of o.
func (s Bitset) Covers(o Bitset) bool {
	for i, w := range o {
		if i >= len(s) && w != 0 || i < len(s) && w&^s[i] != 0 {
			return false
		}
	}
	return true
}

// Union returns the union, which is s or o itself if one covers the other.
func (s Bitset) Union(o Bitset) Bitset {
	if s.Covers(o) {
		return s
	}
	if o.Covers(s) {
		return o
	}
	u := make(Bitset, max(len(s), len(o)))
	copy(u, s)
	for i, w := range o {
		u[i] |= w
	}
	return u
}

// With returns a copy of s with one more bit set.
func (s Bitset) With(i int) Bitset {
	u := make(Bitset, max(len(s), i>>6+1))
	copy(u, s)
	u[i>>6] |= 1 << (i & 63)
	return u
}

// Members returns the numbers in s, ascending.
func (s Bitset) Members() []int { return s.MembersNotIn(nil) }

// MembersNotIn returns the numbers in s that o lacks, ascending.
func (s Bitset) MembersNotIn(o Bitset) []int {
	var m []int
	for i, w := range s {
		if i < len(o) {
			w &^= o[i]
		}
		for ; w != 0; w &= w - 1 {
			m = append(m, i<<6+bits.TrailingZeros64(w))
		}
	}
	return m
}

// NextMissing returns the lowest number from i on that s lacks.
func (s Bitset) NextMissing(i int) int {
	for ; i>>6 < len(s); i = i&^63 + 64 {
		if missing := ^s[i>>6] >> (i & 63); missing != 0 {
			return i + bits.TrailingZeros64(missing)
		}
	}
	return i
}

// AddRange adds the numbers from first to last.
func (s *Bitset) AddRange(first, last int) {
	s.Add(last)
	for i := first; i <= last; i = i&^63 + 64 {
		(*s)[i>>6] |= (1<<min(last-i+1, 64) - 1) << (i & 63)
	}
}

// AppendKey appends bytes that are equal exactly for equal sets, for use as a map key.
func (s Bitset) AppendKey(b []byte) []byte {
	for _, w := range s {
		b = binary.BigEndian.AppendUint64(b, w)
	}
	return b
}

// Intersection returns the numbers that are in both s and o.
func (s Bitset) Intersection(o Bitset) Bitset {
	both := make(Bitset, min(len(s), len(o)))
	for i := range both {
		both[i] = s[i] & o[i]
	}
	for len(both) > 0 && both[len(both)-1] == 0 {
		both = both[:len(both)-1]
	}
	return both
}

// CountShared returns the size of the intersection of s and o.
func (s Bitset) CountShared(o Bitset) int {
	n := 0
	for i := range min(len(s), len(o)) {
		n += bits.OnesCount64(s[i] & o[i])
	}
	return n
}
