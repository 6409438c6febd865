package gpu

import (
	_ "embed"
	"math/rand/v2"
	"slices"
)

// The limit of pagerank.u32 on rounds, and its fixed-point scale. The ranks add up to at most RankOne = 2^30, so no sum overflows.
const (
	maxRounds = 64
	RankOne   = 1 << 30
)

//go:embed pagerank.wgsl
var pageRankSource string

// Graph is the decoded input of pagerank.u32. Edge i leads from From[i] to To[i].
type Graph struct {
	Nodes, Rounds uint32
	From, To      []uint32
}

// DecodeGraph parses nodes (u32, 1 to 2^17), edges (u32, 0 to 2^19), rounds (u32, 1 to 64), then from[edges] and
// to[edges]. A repeated edge counts each time.
func DecodeGraph(input []byte) (g Graph, err error) {
	h, rest, err := readGraphHeader(PageRank, input, 3)
	if err != nil {
		return g, err
	}
	if err := checkRange(PageRank, "rounds", h[2], 1, maxRounds); err != nil {
		return g, err
	}
	list, err := readEdges(PageRank, rest, h[0], h[1])
	if err != nil {
		return g, err
	}
	return Graph{list.Nodes, h[2], list.From, list.To}, nil
}

func (g Graph) edgeList() EdgeList { return EdgeList{g.Nodes, g.From, g.To} }

func (g Graph) work() uint64 { return uint64(g.Rounds) * g.edgeList().size() }

// Damp applies the damping factor: it returns 17/20 of rank, rounded down, without overflow.
func Damp(rank uint32) uint32 { return rank/20*17 + rank%20*17/20 }

// evenRanks returns the ranks before the first round.
func evenRanks(nodes uint32) []uint32 { return slices.Repeat([]uint32{RankOne / nodes}, int(nodes)) }

// nextRanks defines one round of PageRank.
func nextRanks(g EdgeList, rank []uint32) []uint32 {
	outDegree := g.outDegrees()
	var dangling uint32
	for i, r := range rank {
		if outDegree[i] == 0 {
			dangling += Damp(r)
		}
	}
	next := make([]uint32, g.Nodes)
	for i := range next {
		next[i] = (RankOne - Damp(RankOne) + dangling) / g.Nodes
	}
	for e, from := range g.From {
		next[g.To[e]] += Damp(rank[from]) / outDegree[from]
	}
	return next
}

func pageRank() Kernel {
	return Kernel{
		Name: PageRank,
		About: "PageRank in u32 fixed point (1 = 2^30, damping 17/20, every division rounded down, the rank of dangling nodes is spread evenly); " +
			"in: u32 nodes, edges, rounds, u32 from[edges], to[edges]; out: u32 rank[nodes]",
		Unit: "nodes and edges visited",
		Work: func(input []byte) (uint64, error) {
			g, err := DecodeGraph(input)
			return g.work(), err
		},
		Reference: func(input []byte) ([]byte, uint64, error) {
			g, err := DecodeGraph(input)
			if err != nil {
				return nil, 0, err
			}
			rank := evenRanks(g.Nodes)
			for range g.Rounds {
				rank = nextRanks(g.edgeList(), rank)
			}
			return encodeWords(rank), g.work(), nil
		},
		Lower: lowerPageRank,
		Random: func(r *rand.Rand, size int) []byte {
			g := randomGraph(r, size/2, 8)
			return encodeWords([]uint32{g.Nodes, g.edges(), uint32(1 + r.IntN(20))}, g.From, g.To)
		},
		Compare: Exact(),
	}
}

// lowerPageRank sorts the edges by target, so that each invocation of the second pass sums one node's incoming rank.
func lowerPageRank(input []byte) (*Program, error) {
	g, err := DecodeGraph(input)
	if err != nil {
		return nil, err
	}
	n := g.Nodes
	outDegree, first := make([]uint32, n), make([]uint32, n+1)
	for i := range g.From {
		outDegree[g.From[i]]++
		first[g.To[i]+1]++
	}
	for i := range n {
		first[i+1] += first[i]
	}
	sources, free := make([]uint32, max(len(g.From), 1)), append([]uint32(nil), first[:n]...)
	for i, to := range g.To {
		sources[free[to]] = g.From[i]
		free[to]++
	}
	start := make([]uint32, n)
	for i := range start {
		start[i] = RankOne / n
	}
	p := &Program{
		Source: pageRankSource,
		Buffers: []Buffer{
			{Data: encodeWords(start)}, {Data: encodeWords(outDegree)}, {Data: encodeWords(first)}, {Data: encodeWords(sources)}, {Size: 4 * int(n)}, {Size: 4 * maxRounds},
		},
		Output: 0, Size: 4 * int(n),
	}
	for round := range g.Rounds {
		p.Buffers = append(p.Buffers, Buffer{Data: encodeWords([]uint32{n, round})})
		step := len(p.Buffers) - 1
		all := [3]uint32{workgroups(n, 256), 1, 1}
		p.Passes = append(p.Passes,
			Pass{"share", []int{step, 0, 1, None, None, 4, 5}, all},
			Pass{"gather", []int{step, 0, None, 2, 3, 4, 5}, all})
	}
	return p, nil
}
