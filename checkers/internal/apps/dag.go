package apps

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"gonum.org/v1/gonum/graph/simple"
	"gonum.org/v1/gonum/graph/topo"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Arc says that one vertex needs another. It stands for all the relations of a type between the two.
type Arc struct {
	From, To  ID
	Suspended bool
}

// Arcs returns the arcs that a relation forms among some vertices, oldest first. One that closes a cycle with older ones is
// suspended.
func (s *Scene) Arcs(vertices []ID, relation string) (arcs []Arc) {
	var relations []ID
	for _, e := range vertices {
		relations = append(relations, s.Out(e, relation)...)
	}
	slices.SortFunc(relations, s.CompareAge)
	older := newDigraph(nil)
	for _, r := range s.Graph.ByHeight(relations) {
		from, to := s.Graph.Source(r), s.Graph.Target(r)
		if slices.Contains(vertices, to) && !hasArc(arcs, from, to) {
			arcs = append(arcs, Arc{from, to, older.reaches(to, from)})
			older.add(from, to)
		}
	}
	return arcs
}

// CompareAge orders live elements by creation.
func (s *Scene) CompareAge(a, b ID) int {
	return cmp.Or(cmp.Compare(s.Clock(a), s.Clock(b)), bytes.Compare(a[:], b[:]))
}

func hasArc(arcs []Arc, from, to ID) bool {
	return slices.ContainsFunc(arcs, func(x Arc) bool { return x.From == from && x.To == to })
}

// Needs reports whether an arc between two vertices is in force.
func Needs(arcs []Arc, from, to ID) bool { return slices.Contains(arcs, Arc{From: from, To: to}) }

// RefusesArc says why a request for a further arc must be denied, or returns "".
func RefusesArc(arcs []Arc, from, to ID) string {
	switch {
	case hasArc(arcs, from, to):
		return "the relation exists already"
	case newDigraph(arcs).reaches(to, from):
		return "the relation closes a cycle"
	}
	return ""
}

// CheckAcyclic says how the arcs that a view shows fail to be acyclic, or returns "". all has the arcs of the whole space.
func CheckAcyclic(shown, all []Arc) string {
	inForce, whole := newDigraph(nil), newDigraph(all)
	for _, x := range shown {
		switch {
		case x.Suspended && !whole.reaches(x.To, x.From):
			return fmt.Sprintf("suspended the relation from %.6x to %.6x, which lies on no cycle", x.From, x.To)
		case x.Suspended:
		case x.From == x.To:
			return fmt.Sprintf("showed that %.6x needs itself", x.From)
		default:
			inForce.add(x.From, x.To)
		}
	}
	if _, err := topo.Sort(inForce); err != nil { // its text depends on the order of gonum's maps
		return "showed a cycle in which no relation is suspended"
	}
	return ""
}

// digraph is a gonum graph of elements. gonum ranges over maps, so only answers that no order can change are taken from it.
type digraph struct {
	*simple.DirectedGraph
	nodes map[ID]simple.Node
}

func newDigraph(arcs []Arc) digraph {
	g := digraph{simple.NewDirectedGraph(), map[ID]simple.Node{}}
	for _, x := range arcs {
		g.add(x.From, x.To)
	}
	return g
}

func (g digraph) node(e ID) simple.Node {
	if _, known := g.nodes[e]; !known {
		g.nodes[e] = simple.Node(len(g.nodes))
	}
	return g.nodes[e]
}

func (g digraph) add(from, to ID) {
	if from != to { // gonum has no loops
		g.SetEdge(g.NewEdge(g.node(from), g.node(to)))
	}
}

func (g digraph) reaches(from, to ID) bool {
	start, hasStart := g.nodes[from]
	end, hasEnd := g.nodes[to]
	return from == to || hasStart && hasEnd && topo.PathExistsIn(g, start, end)
}

// Between returns the relations of a type from one vertex to another.
func (s *Scene) Between(from ID, relation string, to ID) []ID {
	return slices.DeleteFunc(s.Out(from, relation), func(r ID) bool { return s.Graph.Target(r) != to })
}

// DeletesRelations says how an operation differs from one that deletes some relations, at most the oldest 32, and has some
// further mutations. It returns "" if it does not.
func DeletesRelations(o *model.Operation, relations []ID, further int) string {
	relations = relations[:min(len(relations), 32)]
	if len(o.Changes()) != len(relations)+further {
		return fmt.Sprintf("it has %d mutations, not %d", len(o.Changes()), len(relations)+further)
	}
	for i, r := range relations {
		if x := o.Changes()[i]; x.Code != model.DeleteElement || x.Element != r {
			return fmt.Sprintf("it does not delete relation %.6x", r)
		}
	}
	return ""
}
