package membership

import (
	"slices"

	"gonum.org/v1/gonum/graph"
	"gonum.org/v1/gonum/graph/network"
	"gonum.org/v1/gonum/graph/simple"
	"gonum.org/v1/gonum/graph/traverse"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// topology is an undirected graph of hosts.
type topology struct {
	hosts []sim.HostID
	edges [][]int // by place in hosts
}

// Paths are measured from so many hosts, evenly spaced, and cuts between so many pairs: all of either would be quadratic.
const (
	pathSources = 16
	cutPairs    = 3
)

// largest gives the size of the largest connected part, a host in it, and one that is not, or 0. It runs at each sample, where
// to build one of gonum's graphs would take many times as long.
func (g topology) largest() (size int, inside, outside sim.HostID) {
	seen := make([]bool, len(g.hosts))
	for first, h := range g.hosts {
		if seen[first] {
			continue
		}
		seen[first] = true
		part := []int{first}
		for i := 0; i < len(part); i++ {
			for _, k := range g.edges[part[i]] {
				if !seen[k] {
					seen[k], part = true, append(part, k)
				}
			}
		}
		if outside = h; len(part) > size {
			size, inside, outside = len(part), h, inside
		}
	}
	return size, inside, outside
}

// measure gives the figures of HyParView's Table 1, and how many links must be cut to part two hosts (Menger).
func (g topology) measure(t *report.Builder) {
	n := len(g.hosts)
	if n < 2 {
		return
	}
	both, degrees, clustering := simple.NewWeightedDirectedGraph(0, 0), 0, 0.0
	for i := range n {
		both.AddNode(simple.Node(i))
	}
	for i, near := range g.edges {
		linked := 0
		for _, k := range near {
			both.SetWeightedEdge(simple.WeightedEdge{F: simple.Node(i), T: simple.Node(k), W: 1})
			for _, m := range g.edges[k] {
				if slices.Contains(near, m) {
					linked++
				}
			}
		}
		degrees += len(near)
		clustering += float64(linked) / float64(max(1, len(near)*(len(near)-1)))
	}
	sources, paths, hops, furthest := min(n, pathSources), 0, 0, 0
	for i := range sources {
		depth := 0
		new(traverse.BreadthFirst).Walk(both, simple.Node(i*n/sources), func(_ graph.Node, d int) bool {
			paths, hops, depth = paths+1, hops+d, d
			return false
		})
		furthest += depth
	}
	cut := float64(n)
	for i := range min(cutPairs, n/2) {
		cut = min(cut, network.MaxFlowDinic(both, simple.Node(i), simple.Node(n-1-i), -1))
	}
	t.Metric("mean degree", float64(degrees)/float64(n), "")
	t.Metric("clustering coefficient", clustering/float64(n), "")
	t.Metric("mean shortest path", float64(hops)/float64(max(1, paths-sources)), "")
	t.Metric("mean eccentricity", float64(furthest)/float64(sources), "")
	t.Metric("least cut of three pairs", cut, "")
}
