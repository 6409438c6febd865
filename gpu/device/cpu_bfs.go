package device

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// bfs groups the edges by source and expands one level at a time. It uses one core: grouping half of the edges on
// a second one slows the search by as much as it saves.
func (c cpu) bfs(in gpu.Input) []byte {
	g, source, depth := graphOf(in), in.Fields[2], in.Fields[3]
	edges := c.groupBySource(g)
	distance := slices.Repeat([]uint32{gpu.Unreached}, int(g.Nodes))
	distance[source] = 0
	queue := append(make([]uint32, 0, g.Nodes+1), source)
	for level := uint32(1); level <= depth && len(queue) > 0; level++ {
		queue = edges.expand(queue[len(queue):], queue, distance, level)
	}
	return asBytes(distance)
}

// adjacency holds the edges from node v in targets[first[v]:first[v+1]].
type adjacency struct{ first, targets []uint32 }

// expand appends the frontier's unreached neighbours to next, and puts them at the given level. To avoid a branch that
// cannot be predicted it writes every neighbour and keeps only the new ones, so next needs room for one more.
func (a adjacency) expand(next, frontier, distance []uint32, level uint32) []uint32 {
	n, room := len(next), next[:cap(next)]
	for _, from := range frontier {
		for _, to := range a.targets[a.first[from]:a.first[from+1]] {
			d := distance[to]
			room[n], distance[to] = to, min(d, level)
			n += int(d >> 31) // only Unreached has this bit
		}
	}
	return room[:n]
}

func (c cpu) groupBySource(g gpu.EdgeList) adjacency {
	first := countEnds(g.From, int(g.Nodes)+1)
	c.ops.Scan(first, first) // the end of each node's edges, which the loop lowers to their start
	targets := make([]uint32, len(g.To))
	for e, from := range g.From {
		first[from]--
		targets[first[from]] = g.To[e]
	}
	return adjacency{first, targets}
}
