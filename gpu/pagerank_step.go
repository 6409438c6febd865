package gpu

import (
	"math/rand/v2"
)

// RankState is the decoded input or output of pagerank.step.
type RankState struct {
	EdgeList
	Step uint32 // counts modulo 2^32, so that states differ even after the ranks have converged
	Rank []uint32
}

// DecodeRankState parses nodes (u32, 1 to 2^17), edges (u32, 0 to 2^19), step (u32), then rank[nodes], from[edges] and
// to[edges]. The ranks must add up to at most RankOne, which a step preserves.
func DecodeRankState(input []byte) (s RankState, err error) {
	h, rest, err := rankStateHeader(input)
	if err != nil {
		return s, err
	}
	rank := decodeWords(rest[:4*h[0]])
	var sum uint64
	for _, r := range rank {
		sum += uint64(r)
	}
	if sum > RankOne {
		return s, inputErrorf(PageRankStep, "the ranks add up to %d; at most 2^30 is allowed", sum)
	}
	g, err := readEdges(PageRankStep, rest[4*h[0]:], h[0], h[1])
	return RankState{g, h[2], rank}, err
}

func rankStateHeader(input []byte) (h []uint32, rest []byte, err error) {
	if h, rest, err = readGraphHeader(PageRankStep, input, 3); err != nil {
		return nil, nil, err
	}
	return h, rest, checkLength(PageRankStep, rest, 4*uint64(h[0])+8*uint64(h[1]))
}

func (s RankState) encode() []byte {
	return encodeWords([]uint32{s.Nodes, s.edges(), s.Step}, s.Rank, s.From, s.To)
}

func pageRankStep() Kernel {
	return Kernel{
		Name: PageRankStep,
		About: "one round of pagerank.u32, which can be iterated; in: u32 nodes, edges, step, u32 rank[nodes], from[edges], to[edges]; " +
			"out: the same, with step + 1 and the new ranks",
		Unit: "nodes and edges visited",
		Work: func(input []byte) (uint64, error) {
			s, err := DecodeRankState(input)
			return s.size(), err
		},
		Reference: func(input []byte) ([]byte, uint64, error) {
			s, err := DecodeRankState(input)
			if err != nil {
				return nil, 0, err
			}
			return RankState{s.EdgeList, s.Step + 1, nextRanks(s.EdgeList, s.Rank)}.encode(), s.size(), nil
		},
		Lower: func(input []byte) (*Program, error) {
			s, err := DecodeRankState(input)
			if err != nil {
				return nil, err
			}
			s.Step++
			return lowerRounds(s.EdgeList, 1, s.encode(), 3), nil
		},
		Random: func(r *rand.Rand, size int) []byte {
			g := randomGraph(r, size/3, 4)
			rank := make([]uint32, g.Nodes) // uneven, so that even tiny inputs differ from each other
			for i := range rank {
				rank[i] = r.Uint32N(RankOne/g.Nodes + 1)
			}
			return RankState{g, 0, rank}.encode()
		},
		Compare: Exact(),
	}
}
