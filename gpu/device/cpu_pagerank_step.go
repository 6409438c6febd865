package device

import (
	"bytes"
	"encoding/binary"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// pageRankStep divides once for each node and then adds along the edges. For a single round, sorting the edges would
// cost more than it saves. It uses one core, because a second would need counters of its own, and adding them up takes
// back the gain.
func (c cpu) pageRankStep(in gpu.Input, input []byte) []byte {
	g := graphOf(in)
	n, step := int(g.Nodes), in.Fields[2]
	rank := asWords(in.Arrays[:4*n])
	given, next := make([]uint32, n), countEnds(g.From, n)
	base := baseRank(g.Nodes, shareRanks(given, rank, next))
	for i := range next { // the counts of links are no longer needed
		next[i] = base
	}
	for e, to := range g.To {
		next[to] += given[g.From[e]]
	}
	out := bytes.Clone(input)
	binary.LittleEndian.PutUint32(out[8:], step+1)
	copy(out[12:], asBytes(next))
	return out
}
