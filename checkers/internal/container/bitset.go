// Package container holds the generic data structures that the checkers share.
package container

import (
	"encoding/binary"
	"math/bits"
)

// Bitset is a set of small numbers. It has no trailing zero word.
type Bitset []uint64

func (s Bitset) Has(i int) bool { return i>>6 < len(s) && s[i>>6]>>(i&63)&1 == 1 }

// Add sets a bit in place where there is room.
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

func (s Bitset) Count() int {
	n := 0
	for _, w := range s {
		n += bits.OnesCount64(w)
	}
	return n
}

// Covers tells whether all of o is in s.
func (s Bitset) Covers(o Bitset) bool {
	for i, w := range o {
		if i >= len(s) && w != 0 || i < len(s) && w&^s[i] != 0 {
			return false
		}
	}
	return true
}

// Union is s where it covers o, o where it covers s, and a new set otherwise.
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

// With is a copy of s with one bit more.
func (s Bitset) With(i int) Bitset {
	u := make(Bitset, max(len(s), i>>6+1))
	copy(u, s)
	u[i>>6] |= 1 << (i & 63)
	return u
}

// Members are the numbers in s, ascending.
func (s Bitset) Members() []int {
	var m []int
	for i, w := range s {
		for ; w != 0; w &= w - 1 {
			m = append(m, i<<6+bits.TrailingZeros64(w))
		}
	}
	return m
}

// key is equal for equal sets.
func (s Bitset) AppendKey(b []byte) []byte {
	for _, w := range s {
		b = binary.BigEndian.AppendUint64(b, w)
	}
	return b
}
