package device

import (
	"encoding/binary"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// bfs groups the edges by source and expands one level at a time.
func (c cpu) bfs(input []byte) ([]byte, error) {
	in, err := gpu.DecodeBFS(input)
	if err != nil {
		return nil, err
	}
	first := make([]uint32, in.Nodes+1) // first the end of each node's edges, then their start
	for _, from := range in.From {
		first[from]++
	}
	for i := range in.Nodes {
		first[i+1] += first[i]
	}
	targets := make([]uint32, len(in.To))
	for e, from := range in.From {
		first[from]--
		targets[first[from]] = in.To[e]
	}
	distance := slices.Repeat([]uint32{gpu.Unreached}, int(in.Nodes))
	distance[in.Source] = 0
	frontier, next := []uint32{in.Source}, []uint32(nil)
	for level := uint32(1); level <= in.Depth && len(frontier) > 0; level++ {
		for _, from := range frontier {
			for _, to := range targets[first[from]:first[from+1]] {
				if distance[to] == gpu.Unreached {
					distance[to] = level
					next = append(next, to)
				}
			}
		}
		frontier, next = next, frontier[:0]
	}
	out := make([]byte, 4*in.Nodes)
	for i, d := range distance {
		binary.LittleEndian.PutUint32(out[4*i:], d)
	}
	return out, nil
}
