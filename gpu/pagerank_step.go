package gpu

import (
	"bytes"
	"cmp"
	"encoding/binary"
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
	in, err := parseRankState(input)
	if err == nil {
		err = checkRanks(in)
	}
	if err != nil {
		return s, err
	}
	g, err := readEdges(PageRankStep, in)
	return RankState{g, in.Fields[2], decodeWords(ranksOf(in))}, err
}

func parseRankState(input []byte) (Input, error) {
	in, err := parseGraph(PageRankStep, input, 3)
	if err != nil {
		return Input{}, err
	}
	return in, checkLength(PageRankStep, len(in.Arrays), 4*uint64(in.Fields[0])+8*uint64(in.Fields[1]))
}

func ranksOf(in Input) []byte { return in.Arrays[:4*in.Fields[0]] }

// checkRanks checks that the ranks in an input of pagerank.step add up to at most RankOne.
func checkRanks(in Input) error {
	var sum uint64
	for b := ranksOf(in); len(b) >= 4; b = b[4:] {
		sum += uint64(binary.LittleEndian.Uint32(b))
	}
	if sum > RankOne {
		return inputErrorf(PageRankStep, "the ranks add up to %d; at most 2^30 is allowed", sum)
	}
	return nil
}

func (s RankState) encode() []byte {
	return encodeWords([]uint32{s.Nodes, s.edges(), s.Step}, s.Rank, s.From, s.To)
}

func pageRankStep() Kernel {
	return Kernel{
		Name: PageRankStep,
		About: "one round of pagerank.u32, which can be iterated; in: u32 nodes, edges, step, u32 rank[nodes], from[edges], to[edges]; " +
			"out: the same, with step + 1 and the new ranks",
		Unit:  "nodes and edges visited",
		Parse: parseRankState,
		Check: func(in Input) error { return cmp.Or(checkRanks(in), checkEnds(PageRankStep, in)) },
		Reference: func(input []byte) ([]byte, uint64, error) {
			s, err := DecodeRankState(input)
			if err != nil {
				return nil, 0, err
			}
			return RankState{s.EdgeList, s.Step + 1, nextRanks(s.EdgeList, s.Rank)}.encode(), s.size(), nil
		},
		Variants: []Variant{form(Direct, graphTile, pageRankSource, lowerPageRankStep)},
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

// lowerPageRankStep reads back only the ranks, since the edges do not change.
func lowerPageRankStep(in Input) *Program {
	p := lowerRounds(in, 1, ranksOf(in))
	p.Finish = func(ranks []byte) []byte {
		header := encodeWords([]uint32{in.Fields[0], in.Fields[1], in.Fields[2] + 1})
		return bytes.Join([][]byte{header, ranks, in.Ends()}, nil)
	}
	return p
}
