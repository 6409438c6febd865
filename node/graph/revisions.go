package graph

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Effective returns the operation with a number in the graph's log if its mutations are part of the state, or else nil.
func (g *Graph) Effective(number uint32) *op.Operation {
	if !g.applied.has(number) || g.void.has(number) {
		return nil
	}
	return g.log.Op(number)
}

// ApplyLate is Apply for an operation that has become readable after later ones were applied. Revisions reports it.
func (g *Graph) ApplyLate(o *op.Operation, author op.Key, void bool) {
	g.Apply(o, author, void)
	g.revised = append(g.revised, g.number(o))
}

// Revisions lets an index of operations follow invalidation. It keeps a reader's position; the zero value is at the start.
type Revisions struct {
	graph        *Graph
	clears, next int
}

// Take returns the numbers of the applied operations that have lost or regained their effect, or changed their time, since
// the last call, possibly with repetitions. They must not be modified. If the graph is another than in that call, or was cleared
// since, reset is set instead, and the reader must start again.
func (r *Revisions) Take(g *Graph) (revised []uint32, reset bool) {
	if reset = r.graph != g || r.clears != g.clears; !reset {
		revised = g.revised[r.next:]
	}
	*r = Revisions{g, g.clears, len(g.revised)}
	return revised, reset
}

// Removals is a point in the history of a graph, for MayHaveRemoved.
type Removals struct {
	graph                      *Graph
	clears, deletions, revised int
}

// Removals returns the current point.
func (g *Graph) Removals() Removals { return Removals{g, g.clears, len(g.deleted), len(g.revised)} }

// MayHaveRemoved reports whether one of some elements may have been deleted, or ceased to be visible, since a point.
func (g *Graph) MayHaveRemoved(since Removals, elements []op.Element) bool {
	if since.graph != g || since.clears != g.clears || since.revised != len(g.revised) {
		return true
	}
	return slices.ContainsFunc(g.deleted[since.deletions:], func(e *op.Element) bool { return slices.Contains(elements, *e) })
}
