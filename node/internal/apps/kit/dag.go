package kit

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// DAG is the acyclic graph that one type of relation forms among some vertices. No rule can keep concurrent or Byzantine
// authors from closing a cycle, so the newest relation of every cycle is suspended. Vertices are named by their indices.
type DAG struct {
	Vertices []op.Element
	Index    map[op.Element]int
	Arcs     []Arc   // oldest first, as by Space.ByHeight; one for all the relations between the same two vertices
	Needs    [][]int // for each vertex, the targets of its arcs that are in force, ascending
	Order    []int   // every vertex comes after those that it needs

	relation string
}

// Arc says that one vertex needs another.
type Arc struct {
	From, To  int
	Suspended bool
}

// DAG returns the graph of a relation among some distinct vertices.
func (s *Space) DAG(vertices []op.Element, relation string) *DAG {
	g := &DAG{Vertices: vertices, Index: make(map[op.Element]int, len(vertices)), relation: relation}
	type dated struct {
		Edge
		from  int
		clock uint64
	}
	all := make([]dated, 0, len(vertices))
	name := "arcs of " + relation
	for i, e := range vertices {
		g.Index[e] = i
		arcs := Memo(s, name, e, func() []dated {
			return Each(s.Out(e, relation), func(x Edge) dated { return dated{Edge: x, clock: s.Clock(x.Relation)} })
		})
		for _, x := range arcs {
			x.from = i
			all = append(all, x)
		}
	}
	slices.SortFunc(all, func(a, b dated) int { return cmp.Or(cmp.Compare(a.clock, b.clock), a.Relation.Compare(b.Relation)) })
	sortByHeight(s, all, func(x dated) op.Element { return x.Relation })
	seen := make(map[Arc]bool, len(all))
	g.Arcs = make([]Arc, 0, len(all))
	for _, x := range all {
		to, among := g.Index[x.Vertex]
		if arc := (Arc{From: x.from, To: to}); among && !seen[arc] {
			seen[arc], g.Arcs = true, append(g.Arcs, arc)
		}
	}
	suspendCycles(len(vertices), g.Arcs)
	g.Needs = make([][]int, len(vertices))
	for _, arc := range g.Arcs {
		if !arc.Suspended {
			g.Needs[arc.From] = append(g.Needs[arc.From], arc.To)
		}
	}
	for _, needs := range g.Needs {
		slices.Sort(needs)
	}
	g.Order = postorder(g.Needs)
	return g
}

// CheckNew denies a relation between two of the vertices that exists already or closes a cycle. Suspended arcs count too,
// since the new relation would be suspended if it closed a cycle with them.
func (g *DAG) CheckNew(from, to op.Element) error {
	added := Arc{From: g.Index[from], To: g.Index[to]}
	out := make([][]int, len(g.Vertices))
	for _, arc := range g.Arcs {
		out[arc.From] = append(out[arc.From], arc.To)
	}
	if slices.Contains(out[added.From], added.To) {
		return step.DenyNoChange.Errorf("this %s relation exists already", g.relation)
	}
	reached := make([]bool, len(out))
	if descend(out, added.To, reached, nil); reached[added.From] {
		return step.DenyAppRule.Errorf("this %s relation would close a cycle; remove one that leads the other way first", g.relation)
	}
	return nil
}

// maxUnrelated keeps an operation within op.MaxDeps, however many duplicates of a relation other authors have written.
const maxUnrelated = 32

// Unrelate deletes relations, or the oldest of very many.
func (d *Draft) Unrelate(edges []Edge) {
	for _, x := range edges[:min(len(edges), maxUnrelated)] {
		d.Delete(x.Relation)
	}
}

// Detach deletes the relations of a type from one vertex to another. It denies the request if there is none.
func (d *Draft) Detach(from op.Element, relation string, to op.Element) error {
	edges := slices.DeleteFunc(d.space.Out(from, relation), func(x Edge) bool { return x.Vertex != to })
	if len(edges) == 0 {
		return step.DenyNoChange.Errorf("there is no such %s relation to remove", relation)
	}
	d.Unrelate(edges)
	return nil
}
