package device

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// pageRank sorts the edges by target. A round then takes a running sum over the edges, and a node receives the difference
// between the sums at the ends of its edges. Unlike a loop for each node, that has no branch to mispredict.
func (c cpu) pageRank(in gpu.Input) []byte {
	g := graphOf(in)
	n, rounds := int(g.Nodes), in.Fields[2]
	links, first := countEnds(g.From, n), make([]uint32, n+1)
	c.ops.Scan(first[1:], countEnds(g.To, n))
	sources, free := make([]uint32, len(g.From)), slices.Clone(first)
	for i, to := range g.To {
		sources[free[to]] = g.From[i]
		free[to]++
	}
	rank, given := slices.Repeat([]uint32{gpu.RankOne / g.Nodes}, n), make([]uint32, n)
	parts := c.split(n+len(sources), 1<<16)
	dangling, sums := make([]uint32, parts), make([]uint32, len(sources)+parts)
	// Ranges of nodes have equal shares of the edges, and not of the nodes, since degrees are skewed.
	bounds := make([]int, parts+1)
	for p := range parts {
		bounds[p], _ = slices.BinarySearch(first, uint32(len(sources)*p/parts))
	}
	bounds[parts] = n
	for range rounds {
		parallel(n, parts, func(p, low, high int) { dangling[p] = shareRanks(given[low:high], rank[low:high], links[low:high]) })
		base := baseRank(g.Nodes, dangling...)
		parallel(parts, parts, func(p, _, _ int) {
			low, high := bounds[p], bounds[p+1]
			sums := sums[p:] // neighbouring ranges must not share the sum at their common end
			runningSums(sums[first[low]:], sources[first[low]:first[high]], given)
			for i := low; i < high; i++ {
				rank[i] = base + sums[first[i+1]] - sums[first[i]]
			}
		})
	}
	return asBytes(rank)
}

// countEnds returns how often each of n nodes occurs in ends.
func countEnds(ends []uint32, n int) []uint32 {
	count := make([]uint32, n)
	for _, v := range ends {
		count[v]++
	}
	return count
}

// shareRanks sets what each node gives along each of its links, and returns the damped rank of the nodes without links.
func shareRanks(given, rank, links []uint32) (dangling uint32) {
	for i, r := range rank {
		d := gpu.Damp(r)
		given[i] = d / max(links[i], 1)
		if links[i] == 0 {
			dangling += d
		}
	}
	return dangling
}

// baseRank returns what every node receives in a round, whatever links lead to it.
func baseRank(nodes uint32, dangling ...uint32) uint32 {
	total := gpu.RankOne - gpu.Damp(gpu.RankOne)
	for _, d := range dangling {
		total += d
	}
	return total / nodes
}

// runningSums sets sums[i+1] to the total that sources[0] to sources[i] give.
func runningSums(sums, sources, given []uint32) {
	var sum uint32
	sums = sums[1:][:len(sources)]
	for i, s := range sources {
		sum += given[s]
		sums[i] = sum
	}
}
