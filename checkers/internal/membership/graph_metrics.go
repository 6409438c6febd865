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
	edges [][]int // adjacency lists of indexes into hosts
}

// Path lengths are measured from pathSources evenly spaced hosts, and minimum cuts between cutPairs pairs. Measuring
// all of either would take quadratic time.
const (
	pathSources = 16
	cutPairs    = 3
)

// largestComponent returns the size of the largest connected component, a host in it, and a host outside it or 0. It
// runs at every sample, where building a gonum graph would take many times as long.
func (g topology) largestComponent() (size int, inside, outside sim.HostID) {
	seen := make([]bool, len(g.hosts))
	for first, h := range g.hosts {
		if seen[first] {
			continue
		}
		seen[first] = true
		component := []int{first}
		for i := 0; i < len(component); i++ {
			for _, k := range g.edges[component[i]] {
				if !seen[k] {
					seen[k], component = true, append(component, k)
				}
			}
		}
		if outside = h; len(component) > size {
			size, inside, outside = len(component), h, inside
		}
	}
	return size, inside, outside
}

// addMetrics adds the metrics of Table 1 of the HyParView paper, and the number of links that must be cut to separate
// two hosts (Menger's theorem).
func (g topology) addMetrics(b *report.Builder) {
	n := len(g.hosts)
	if n < 2 {
		return
	}
	digraph, degrees, clustering := simple.NewWeightedDirectedGraph(0, 0), 0, 0.0
	for i := range n {
		digraph.AddNode(simple.Node(i))
	}
	for i, neighbours := range g.edges {
		linked := 0
		for _, k := range neighbours {
			digraph.SetWeightedEdge(simple.WeightedEdge{F: simple.Node(i), T: simple.Node(k), W: 1})
			for _, m := range g.edges[k] {
				if slices.Contains(neighbours, m) {
					linked++
				}
			}
		}
		degrees += len(neighbours)
		clustering += float64(linked) / float64(max(1, len(neighbours)*(len(neighbours)-1)))
	}
	sources, paths, hops, eccentricities := min(n, pathSources), 0, 0, 0
	for i := range sources {
		depth := 0
		new(traverse.BreadthFirst).Walk(digraph, simple.Node(i*n/sources), func(_ graph.Node, d int) bool {
			paths, hops, depth = paths+1, hops+d, d
			return false
		})
		eccentricities += depth
	}
	cut := float64(n)
	for i := range min(cutPairs, n/2) {
		cut = min(cut, network.MaxFlowDinic(digraph, simple.Node(i), simple.Node(n-1-i), -1))
	}
	b.Metric("mean degree", float64(degrees)/float64(n), "")
	b.Metric("clustering coefficient", clustering/float64(n), "")
	b.Metric("mean shortest path", float64(hops)/float64(max(1, paths-sources)), "")
	b.Metric("mean eccentricity", float64(eccentricities)/float64(sources), "")
	b.Metric("least cut of three pairs", cut, "")
}
