package apps

import (
	"bytes"
	"cmp"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/graph"
	"gonum.org/v1/gonum/graph/simple"
	"gonum.org/v1/gonum/graph/topo"
	"gonum.org/v1/gonum/graph/traverse"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/gpu"
)

// Analysis describes a request that has workers run a graph kernel. Its result is checked without that kernel: by gonum's
// algorithms, or by PageRank in floating point.
type Analysis struct {
	About              string // see Request for these two
	Meanings           Meanings
	Required, Optional Fields // apart from "limit" and the options of a task

	Kernel string // gpu.BFS, gpu.Components or gpu.PageRank
	Ask    func(s *Scene, f Values) Question
}

// Question is what an analysis asks in a state.
type Question struct {
	NotFound string // why the request must be denied, or ""

	Vertices []ID  // in order of creation
	Arcs     []Arc // between them

	Source    ID     // of a search
	Direction string // of a search: in or both, or else it follows the arcs

	// Weights, unless nil, has the vertices that may be listed. A ranking shows a weight as "activity".
	Weights map[ID]int64
}

// Limits and defaults of analyses.
const (
	MaxAnalysisDepth  = 1024
	MaxAnalysisRounds = 64
	defaultRounds     = 20
)

// Complete fills in the job of a task that the analysis submits. Only a ranking has steps. The bisection of one step is a
// comparison of two workers, with a referee.
func (a *Analysis) Complete(spec *model.TaskSpec, f Values) {
	spec.Name = a.Kernel
	if spec.Verify != model.VerifyBisection {
		return
	}
	if a.Kernel == gpu.PageRank {
		spec.Name = gpu.PageRankStep
		spec.Steps = roundsOf(f)
	}
	if spec.Steps == 1 && spec.Audit == nil && spec.Referee != "none" {
		spec.Verify = model.VerifyAdaptive
		spec.Audit = new(1000)
	}
}

func roundsOf(f Values) int { return int(cmp.Or(f.Int("rounds"), defaultRounds)) }

// SharedGraph returns a question about the live vertices and relations of some types, or of any, that no private operation
// created. They need not be an application's.
func (s *Scene) SharedGraph(types, relations []string) (q Question) {
	g := s.Graph
	included := func(e ID, wantRelation bool, some []string) bool {
		kind, isRelation := g.Type(e)
		return kind != "" && isRelation == wantRelation && !g.Creator(e).Private() && (some == nil || slices.Contains(some, kind))
	}
	for _, el := range g.Elements() {
		e := el.ID()
		if included(e, false, types) {
			q.Vertices = append(q.Vertices, e)
		}
		if included(e, true, relations) && included(g.Source(e), false, types) && included(g.Target(e), false, types) {
			q.Arcs = append(q.Arcs, Arc{From: g.Source(e), To: g.Target(e)})
		}
	}
	return q
}

// Edges returns how many edges the kernel's input has.
func (q *Question) Edges() int {
	if q.Direction == "both" {
		return 2 * len(q.Arcs)
	}
	return len(q.Arcs)
}

// Difference says how a result differs from the answer to a question, or returns "".
func (a *Analysis) Difference(s *Scene, f Values, q *Question, result []byte) string {
	var items []Object
	switch a.Kernel {
	case gpu.BFS:
		items = q.reached(int(cmp.Or(f.Int("depth"), MaxAnalysisDepth)))
	case gpu.Components:
		items = q.groups(s.PageLength(f, "limit"))
	default:
		var why string
		items, why = q.ranked(roundsOf(f), As[Values](result).Maps("items"))
		if why != "" {
			return why
		}
	}
	want, _ := Fit(Object{"vertices": len(q.Vertices), "edges": len(q.Arcs), "count": len(items), "items": Leading(s, f, items)}, result)
	if bytes.Equal(want, result) {
		return ""
	}
	path, wanted, shown := firstDifference("result", want, result)
	return fmt.Sprintf("%s is %s, not %s", path, shown, wanted)
}

func (q *Question) lists(e ID) bool {
	_, weighted := q.Weights[e]
	return weighted || q.Weights == nil
}

func (q *Question) indices() map[ID]int {
	index := map[ID]int{}
	for i, e := range q.Vertices {
		index[e] = i
	}
	return index
}

// gonumGraph returns the graph with the arcs forwards, backwards or both. Its nodes are the indices of the vertices.
func (q *Question) gonumGraph(direction string) *simple.DirectedGraph {
	g, index := simple.NewDirectedGraph(), q.indices()
	for i := range q.Vertices {
		g.AddNode(simple.Node(i))
	}
	for _, x := range q.Arcs {
		edge := g.NewEdge(simple.Node(index[x.From]), simple.Node(index[x.To]))
		if x.From != x.To && direction != "in" {
			g.SetEdge(edge)
		}
		if x.From != x.To && (direction == "in" || direction == "both") {
			g.SetEdge(edge.ReversedEdge())
		}
	}
	return g
}

func (q *Question) reached(depth int) (items []Object) {
	distances := make([]int, len(q.Vertices))
	source := simple.Node(slices.Index(q.Vertices, q.Source))
	new(traverse.BreadthFirst).Walk(q.gonumGraph(q.Direction), source, func(n graph.Node, distance int) bool {
		distances[n.ID()] = distance
		return false
	})
	for distance := 1; distance <= min(depth, slices.Max(distances)); distance++ {
		for i, e := range q.Vertices {
			if distances[i] == distance {
				items = append(items, Object{"element": e, "distance": distance})
			}
		}
	}
	return items
}

func (q *Question) groups(limit int) (items []Object) {
	var all [][]int
	for _, component := range topo.ConnectedComponents(graph.Undirect{G: q.gonumGraph("out")}) {
		var members []int
		for _, n := range component {
			if q.lists(q.Vertices[n.ID()]) {
				members = append(members, int(n.ID()))
			}
		}
		slices.Sort(members)
		if len(members) > 0 {
			all = append(all, members)
		}
	}
	slices.SortFunc(all, func(a, b []int) int { return cmp.Or(len(b)-len(a), a[0]-b[0]) })
	for _, members := range all {
		var elements []ID
		for _, i := range members[:min(len(members), limit)] {
			elements = append(elements, q.Vertices[i])
		}
		items = append(items, Object{"size": len(members), "elements": elements})
	}
	return items
}

// pageRank returns the ranks after some rounds of the power method, in units of 2⁻³⁰, and how far below these the ranks of
// fixed-point arithmetic may be. A round loses less than 2 units for each vertex and arc, and later rounds damp that loss.
func (q *Question) pageRank(rounds int) (ranks []float64, tolerance float64) {
	const damping = 0.85
	n, index := float64(len(q.Vertices)), q.indices()
	degrees := make([]float64, len(q.Vertices))
	for _, x := range q.Arcs {
		degrees[index[x.From]]++
	}
	ranks = slices.Repeat([]float64{gpu.RankOne / n}, len(q.Vertices))
	for range rounds {
		spread := (1 - damping) * gpu.RankOne
		for i, rank := range ranks {
			if degrees[i] == 0 {
				spread += float64(damping * rank)
			}
		}
		next := slices.Repeat([]float64{spread / n}, len(ranks))
		for _, x := range q.Arcs {
			from := index[x.From]
			next[index[x.To]] += damping * ranks[from] / degrees[from]
		}
		ranks = next
	}
	return ranks, 2 * (n + float64(len(q.Arcs)) + 1) / (1 - damping)
}

// ranked returns the expected items of a ranking, or says why the shown ranks are wrong. A shown rank within the tolerance
// stands, and any other vertex gets the least rank that it can have, so that near ties may go either way.
func (q *Question) ranked(rounds int, shown []Values) (items []Object, why string) {
	shownRanks := map[ID]int64{}
	for _, item := range shown {
		shownRanks[item.Element("element")] = item.Int("rank")
	}
	ranks, tolerance := q.pageRank(rounds)
	for i, e := range q.Vertices {
		rank, isShown := shownRanks[e]
		switch {
		case !q.lists(e):
			continue
		case !isShown:
			rank = int64(ranks[i] - tolerance)
		case math.Abs(float64(rank)-ranks[i]) > tolerance:
			return nil, fmt.Sprintf("element %.6x has the rank %d, not %.0f ± %.0f", e, rank, ranks[i], tolerance)
		}
		item := Object{"element": e, "rank": rank}
		if q.Weights != nil {
			item["activity"] = q.Weights[e]
			item["score"] = q.Weights[e] * rank
		}
		items = append(items, item)
	}
	number := func(item Object, key string) int64 {
		n, _ := item[key].(int64)
		return n
	}
	slices.SortStableFunc(items, func(a, b Object) int {
		return cmp.Or(cmp.Compare(number(b, "score"), number(a, "score")), cmp.Compare(number(b, "rank"), number(a, "rank")))
	})
	return items, ""
}
