package device

import (
	"encoding/binary"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// pageRank groups the edges by target, so that each node sums its incoming rank and ranges of nodes share no writes.
func (c cpu) pageRank(input []byte) ([]byte, error) {
	g, err := gpu.DecodeGraph(input)
	if err != nil {
		return nil, err
	}
	n := int(g.Nodes)
	links, first := make([]uint32, n), make([]uint32, n+1)
	for i, from := range g.From {
		links[from]++
		first[g.To[i]+1]++
	}
	for i := range n {
		first[i+1] += first[i]
	}
	sources, free := make([]uint32, len(g.From)), append([]uint32(nil), first...)
	for i, to := range g.To {
		sources[free[to]] = g.From[i]
		free[to]++
	}
	rank, given := make([]uint32, n), make([]uint32, n)
	for i := range rank {
		rank[i] = gpu.RankOne / g.Nodes
	}
	parts := c.split(n, 1<<12)
	idle := make([]uint32, parts)
	for range g.Rounds {
		parallel(n, parts, func(p, low, high int) {
			var sum uint32
			for i := low; i < high; i++ {
				d := gpu.Damp(rank[i])
				if links[i] == 0 {
					sum += d
				} else {
					given[i] = d / links[i]
				}
			}
			idle[p] = sum
		})
		var lost uint32
		for _, v := range idle {
			lost += v
		}
		base := (gpu.RankOne - gpu.Damp(gpu.RankOne) + lost) / g.Nodes
		parallel(n, parts, func(_, low, high int) {
			for i := low; i < high; i++ {
				sum := base
				for _, s := range sources[first[i]:first[i+1]] {
					sum += given[s]
				}
				rank[i] = sum
			}
		})
	}
	out := make([]byte, 4*n)
	for i, r := range rank {
		binary.LittleEndian.PutUint32(out[4*i:], r)
	}
	return out, nil
}
