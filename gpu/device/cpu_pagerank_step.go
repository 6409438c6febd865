package device

import (
	"bytes"
	"encoding/binary"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// pageRankStep divides once for each node and then adds along the edges. For a single round, sorting the edges would
// cost more than it saves.
func (c cpu) pageRankStep(input []byte) ([]byte, error) {
	s, err := gpu.DecodeRankState(input)
	if err != nil {
		return nil, err
	}
	links, received := make([]uint32, s.Nodes), make([]uint32, s.Nodes)
	for _, from := range s.From {
		links[from]++
	}
	given, everyone := s.Rank, gpu.RankOne-gpu.Damp(gpu.RankOne)
	for i, n := range links {
		if d := gpu.Damp(s.Rank[i]); n == 0 {
			everyone += d
		} else {
			given[i] = d / n
		}
	}
	for e, from := range s.From {
		received[s.To[e]] += given[from]
	}
	out, base := bytes.Clone(input), everyone/s.Nodes
	binary.LittleEndian.PutUint32(out[8:], s.Step+1)
	for i, r := range received {
		binary.LittleEndian.PutUint32(out[12+4*i:], base+r)
	}
	return out, nil
}
