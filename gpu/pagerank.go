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
	in, err := parsePageRank(input)
	if err != nil {
		return g, err
	}
	list, err := readEdges(PageRank, in)
	if err != nil {
		return g, err
	}
	return Graph{list.Nodes, in.Fields[2], list.From, list.To}, nil
}

func parsePageRank(input []byte) (Input, error) {
	in, err := parseGraph(PageRank, input, 3)
	if err != nil {
		return Input{}, err
	}
	edges, rounds := in.Fields[1], in.Fields[2]
	in.Work *= uint64(rounds)
	return in, cmp.Or(checkRange(PageRank, "rounds", rounds, 1, maxRounds), checkLength(PageRank, len(in.Arrays), 8*uint64(edges)))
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
		Unit:  "nodes and edges visited",
		Parse: parsePageRank,
		Check: func(in Input) error { return checkEnds(PageRank, in) },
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
		Variants: []Variant{form(Direct, graphTile, pageRankSource, lowerPageRank)},
		Random: func(r *rand.Rand, size int) []byte {
			g := randomGraph(r, size/2, 8)
			return encodeWords([]uint32{g.Nodes, g.edges(), uint32(1 + r.IntN(20))}, g.From, g.To)
		},
		Compare: Exact(),
	}
}

func lowerPageRank(in Input) *Program { return lowerRounds(in, in.Fields[2], nil) }

// lowerRounds returns a program that runs rounds of PageRank, and has the new ranks as its result.
// It starts from the given ranks, or else from even ones.
func lowerRounds(in Input, rounds uint32, ranks []byte) *Program {
	const rank, given, received, ends, links, dangling = 0, 1, 2, 3, 4, 5
	nodes, edges := in.Fields[0], in.Fields[1]
	zeros := Buffer{Size: 4 * int(nodes)}
	var even uint32
	if ranks == nil {
		even = RankOne / nodes
	}
	p := &Program{
		Buffers: []Buffer{
			rank: {Size: zeros.Size, Data: ranks}, given: zeros, received: zeros, ends: holding(in.Ends()), links: zeros, dangling: {Size: 4 * int(rounds+1)},
		},
		Passes: []Pass{{"count", []uint32{nodes, edges}, Whole(None, None, ends, None, links), oneEach(edges)}},
		Size:   zeros.Size,
	}
	share, send := Whole(given, received, None, rank, links, dangling), Whole(given, received, ends)
	for round := range rounds + 1 {
		params := []uint32{nodes, edges, round, even}
		p.Passes = append(p.Passes, Pass{"share", params, share, oneEach(nodes)})
		if round < rounds {
			p.Passes = append(p.Passes, Pass{"send", params, send, oneEach(edges)})
		}
	}
	return p
}
