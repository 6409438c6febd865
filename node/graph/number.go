package graph

import (
	"iter"
	"math/bits"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// An element is one node or relation, or what was said of it before it was made. There are as many of them as operations, at every
// node, and most are touched by nobody after the operation that makes them. Such a plain one is told by its mutations alone, and is no
// more than its number: that of the operation times maxPlain, plus the index of the creating mutation. It keeps the number when it
// is opened and gets a body. One that has a body from the start has the number bodied, plus its place in Graph.bodies.
const (
	maxPlain = 16 // mutations of an operation that tells its elements: for each of them all are read
	bodied   = 1 << 31
	maxTold  = bodied / maxPlain // operations from this number on make no plain elements
)

// find is the number of an element of which anything was said.
func (g *Graph) find(id *op.Element) (uint32, bool) {
	if e, ok := g.findBodied(id); ok {
		return e, true
	}
	n, ok := g.log.Number(id.Op())
	if !ok || !g.telling.has(n) {
		return 0, false
	}
	return n*maxPlain + uint32(id.Index()), creates(g.log.Op(n), int(id.Index()))
}

func (g *Graph) findBodied(id *op.Element) (uint32, bool) {
	at, ok := g.at.Find(hash(id), func(at uint32) bool { return *g.bodies[at].id == *id })
	return bodied + at, ok
}

// element is the number of an element, which is made empty if nothing was said of it yet.
func (g *Graph) element(id *op.Element) uint32 {
	if e, ok := g.find(id); ok {
		return e
	}
	e := bodied + uint32(len(g.bodies))
	if e+1 < bodied {
		panic("graph: more elements than numbers")
	}
	g.at.Add(hash(id), func(at uint32) uint64 { return hash(g.bodies[at].id) })
	g.bodies = append(g.bodies, &body{id: id})
	return e
}

// elements are the numbers of all, ascending.
func (g *Graph) elements() iter.Seq[uint32] {
	return func(yield func(uint32) bool) {
		for n := range g.telling.all() {
			o := g.log.Op(n)
			for i := range o.Mutations {
				if creates(o, i) && !yield(n*maxPlain+uint32(i)) {
					return
				}
			}
		}
		for at := range g.bodies {
			if !yield(bodied + uint32(at)) {
				return
			}
		}
	}
}

// creates tells whether an operation has a mutation of this index that makes an element.
func creates(o *op.Operation, i int) bool {
	return i < len(o.Mutations) && o.Mutations[i].Code <= op.CreateRelation
}

func hash(id *op.Element) uint64 { return crdt.Hash((*[32]byte)(id[:32])) + uint64(id[32]) }

// numbers is a set of elements or of operations, a bit each: of those below bodied, and of the others.
type numbers [2][]uint64

func (s *numbers) has(n uint32) bool {
	words, at := s[n/bodied], int(n%bodied/64)
	return at < len(words) && words[at]&(1<<(n%64)) != 0
}

// add tells whether the number is new.
func (s *numbers) add(n uint32) bool {
	words, at := &s[n/bodied], int(n%bodied/64)
	for len(*words) <= at {
		*words = append(*words, 0)
	}
	was := (*words)[at]
	(*words)[at] |= 1 << (n % 64)
	return (*words)[at] != was
}

// remove takes out a number that is there.
func (s *numbers) remove(n uint32) { s[n/bodied][n%bodied/64] &^= 1 << (n % 64) }

// all are the numbers, ascending.
func (s *numbers) all() iter.Seq[uint32] {
	return func(yield func(uint32) bool) {
		for half, words := range s {
			for at, w := range words {
				for ; w != 0; w &= w - 1 {
					if !yield(uint32(half)*bodied + uint32(64*at+bits.TrailingZeros64(w))) {
						return
					}
				}
			}
		}
	}
}
