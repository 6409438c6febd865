package model

import (
	"math/bits"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
)

// landmarkStride is the distance between the operations whose causal closures a space keeps. For n operations they take
// n²/1024 bytes, which is 10 MB for 100,000.
const landmarkStride = 64

// ancestry computes causal closures without walking the whole history. A walk visits operations in descending order of
// their indexes. At a landmark it adds the stored closure, which usually covers all that is left to visit.
type ancestry struct {
	landmarks []container.Bitset // the closures of the operations 0, landmarkStride, …; computed on demand
	pending   container.Bitset   // empty between walks
	visits    int                // operations that all walks have visited
}

// PastOf returns the indexes of the operations in an operation's causal past.
func (s *Space) PastOf(o *Operation) container.Bitset { return s.Closure(nil, o.Parents) }

// Closure returns the indexes of some of the space's operations and of their ancestors. It ignores roots that are not in
// s.Ops. The result has a word for every 64 operations of the space, and overwrites the buffer, which may be nil.
func (s *Space) Closure(buffer container.Bitset, roots []*Operation) container.Bitset {
	a, words := &s.ancestry, (len(s.Ops)+63)/64
	a.pending = append(a.pending, make(container.Bitset, words-len(a.pending))...)
	for at := len(a.landmarks) * landmarkStride; at < len(s.Ops); at += landmarkStride {
		closure := make(container.Bitset, at/64+1)
		s.walk(closure, s.Ops[at:at+1])
		a.landmarks = append(a.landmarks, closure)
	}
	closure := slices.Grow(buffer[:0], words)[:words]
	clear(closure)
	s.walk(closure, roots)
	return closure
}

// walk fills an empty set, which must have room for the roots, with their causal closure.
func (s *Space) walk(closure container.Bitset, roots []*Operation) {
	a := &s.ancestry
	for _, o := range roots {
		if o.Space == s && o.Index >= 0 {
			a.pending.Add(o.Index)
		}
	}
	for w := len(closure) - 1; w >= 0; {
		if a.pending[w] &^= closure[w]; a.pending[w] == 0 {
			w--
			continue
		}
		i := 64*w + bits.Len64(a.pending[w]) - 1
		if a.visits++; i%landmarkStride == 0 && i/landmarkStride < len(a.landmarks) {
			for k, word := range a.landmarks[i/landmarkStride] {
				closure[k] |= word
			}
			continue
		}
		closure.Add(i)
		for _, parent := range s.Ops[i].Parents { // they have lower indexes
			a.pending.Add(parent.Index)
		}
	}
}
