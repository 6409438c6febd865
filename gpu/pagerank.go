package gpu

import (
	"cmp"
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
	h, rest, err := pageRankHeader(input)
	if err != nil {
		return g, err
	}
	list, err := readEdges(PageRank, rest, h[0], h[1])
	if err != nil {
		return g, err
	}
	return Graph{list.Nodes, h[2], list.From, list.To}, nil
}

func pageRankHeader(input []byte) (h []uint32, rest []byte, err error) {
	if h, rest, err = readGraphHeader(PageRank, input, 3); err != nil {
		return nil, nil, err
	}
	return h, rest, cmp.Or(checkRange(PageRank, "rounds", h[2], 1, maxRounds), checkLength(PageRank, rest, 8*uint64(h[1])))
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
		Lower: func(input []byte) (*Program, error) {
			g, err := DecodeGraph(input)
			if err != nil {
				return nil, err
			}
			return lowerRounds(g.edgeList(), g.Rounds, encodeWords(evenRanks(g.Nodes)), 0), nil
		},
		Random: func(r *rand.Rand, size int) []byte {
			g := randomGraph(r, size/2, 8)
			return encodeWords([]uint32{g.Nodes, g.edges(), uint32(1 + r.IntN(20))}, g.From, g.To)
		},
		Compare: Exact(),
	}
}

// lowerRounds returns a program that runs rounds of PageRank on the ranks in result, which start at word offset.
func lowerRounds(g EdgeList, rounds uint32, result []byte, offset uint32) *Program {
	ends := make([]uint32, 2*len(g.From))
	for e, from := range g.From {
		ends[2*e], ends[2*e+1] = from, g.To[e]
	}
	p := &Program{
		Source: pageRankSource,
		Buffers: []Buffer{
			{Data: result}, {Size: 4 * int(g.Nodes)}, {Size: 4 * int(g.Nodes)}, {Data: encodeWords(ends), Size: 8},
			{Data: encodeWords(g.outDegrees())}, {Size: 4 * int(rounds+1)},
		},
		Size: len(result),
	}
	for round := range rounds + 1 {
		p.Buffers = append(p.Buffers, Buffer{Data: encodeWords([]uint32{g.Nodes, g.edges(), round, offset})})
		params := len(p.Buffers) - 1
		p.Passes = append(p.Passes, Pass{"share", []int{params, 1, 2, None, 0, 4, 5}, oneEach(g.Nodes)})
		if round < rounds {
			p.Passes = append(p.Passes, Pass{"send", []int{params, 1, 2, 3}, oneEach(g.edges())})
		}
	}
	return p
}
