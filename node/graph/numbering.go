package graph

import (
	"iter"
	"math/bits"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// An element is a vertex or a relation, or the writes to one whose creation has not arrived. Every node has about as
// many elements as operations, and most are never touched after their creation. Such an element stays implicit: it has
// no stored state, and is read from its operation's mutations. Its number is the operation's number times maxImplicit,
// plus the index of the creating mutation, and it keeps that number when it is materialized. An element that has a
// state from the start has the number explicitBase plus its index in Graph.states.
const (
	maxImplicit    = 16 // mutations per operation with implicit elements; each access reads them all
	explicitBase   = 1 << 31
	maxImplicitOps = explicitBase / maxImplicit // operations from this number on create no implicit elements
)

// find returns the number of an element, if any applied operation refers to it.
func (g *Graph) find(id *op.Element) (uint32, bool) {
	if e, ok := g.findExplicit(id); ok {
		return e, true
	}
	n, ok := g.log.Number(id.Op())
	if !ok || !g.implicitOps.has(n) {
		return 0, false
	}
	return n*maxImplicit + uint32(id.Index()), creates(g.log.Op(n), int(id.Index()))
}

func (g *Graph) findExplicit(id *op.Element) (uint32, bool) {
	at, ok := g.stateIndex.Find(hash(id), func(at uint32) bool { return *g.states[at].id == *id })
	return explicitBase + at, ok
}

// element returns the number of an element, and creates an empty state if the element is new.
func (g *Graph) element(id *op.Element) uint32 {
	if e, ok := g.find(id); ok {
		return e
	}
	e := explicitBase + uint32(len(g.states))
	if e+1 < explicitBase {
		panic("graph: more elements than numbers")
	}
	g.stateIndex.Add(hash(id), func(at uint32) uint64 { return hash(g.states[at].id) })
	g.states = append(g.states, &elementState{id: id})
	return e
}

// elements iterates over all element numbers, ascending.
func (g *Graph) elements() iter.Seq[uint32] {
	return func(yield func(uint32) bool) {
		for n := range g.implicitOps.all() {
			o := g.log.Op(n)
			for i := range o.Mutations {
				if creates(o, i) && !yield(n*maxImplicit+uint32(i)) {
					return
				}
			}
		}
		for at := range g.states {
			if !yield(explicitBase + uint32(at)) {
				return
			}
		}
	}
}

// creates reports whether o has a mutation at index i that creates an element.
func creates(o *op.Operation, i int) bool {
	return i < len(o.Mutations) && o.Mutations[i].Code <= op.CreateRelation
}

func hash(id *op.Element) uint64 { return crdt.Hash((*[32]byte)(id[:32])) + uint64(id[32]) }

// bitset is a set of element or operation numbers, in two halves: below explicitBase, and from it on.
type bitset [2][]uint64

func (s *bitset) has(n uint32) bool {
	words, at := s[n/explicitBase], int(n%explicitBase/64)
	return at < len(words) && words[at]&(1<<(n%64)) != 0
}

// add adds n and reports whether it is new.
func (s *bitset) add(n uint32) bool {
	words, at := &s[n/explicitBase], int(n%explicitBase/64)
	for len(*words) <= at {
		*words = append(*words, 0)
	}
	was := (*words)[at]
	(*words)[at] |= 1 << (n % 64)
	return (*words)[at] != was
}

// remove removes a number that is in the set.
func (s *bitset) remove(n uint32) { s[n/explicitBase][n%explicitBase/64] &^= 1 << (n % 64) }

// count returns the size of the set.
func (s *bitset) count() (n int) {
	for _, words := range s {
		for _, w := range words {
			n += bits.OnesCount64(w)
		}
	}
	return n
}

// all iterates over the numbers, ascending.
func (s *bitset) all() iter.Seq[uint32] {
	return func(yield func(uint32) bool) {
		for half, words := range s {
			for at, w := range words {
				for ; w != 0; w &= w - 1 {
					if !yield(uint32(half)*explicitBase + uint32(64*at+bits.TrailingZeros64(w))) {
						return
					}
				}
			}
		}
	}
}
