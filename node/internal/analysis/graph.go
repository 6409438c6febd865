package analysis

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Graph is a directed graph of elements. Loops and repeated edges are allowed.
type Graph struct {
	Vertices []op.Element // in order of creation
	From, To []uint32     // the ends of each edge: len(From) == len(To), and each < len(Vertices)
}

// AddEdge adds an edge between the vertices with two indices.
func (g *Graph) AddEdge(from, to int) {
	g.From = append(g.From, uint32(from))
	g.To = append(g.To, uint32(to))
}

// Shared returns the live vertices of some types, and the live relations of some types between them. An empty list stands for
// all types. It leaves out what was written in a private scope, since even its shape is not for workers.
func Shared(state *graph.Graph, types, relations []string) *Graph {
	g := &Graph{}
	index := map[op.Element]int{}
	var ends [][2]op.Element
	for _, e := range state.All() {
		v, _ := state.Get(e)
		switch {
		case !v.Created.Scope.IsZero():
		case v.Relation && isAmong(v.Type, relations):
			ends = append(ends, [2]op.Element{v.From, v.To})
		case !v.Relation && isAmong(v.Type, types):
			index[e] = len(g.Vertices)
			g.Vertices = append(g.Vertices, e)
		}
	}
	for _, edge := range ends {
		from, hasFrom := index[edge[0]]
		to, hasTo := index[edge[1]]
		if hasFrom && hasTo {
			g.AddEdge(from, to)
		}
	}
	return g
}

func isAmong(name string, some []string) bool { return len(some) == 0 || slices.Contains(some, name) }
