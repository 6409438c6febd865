package gpu

import "math/rand/v2"

// Limits of the graph kernels.
const (
	maxNodes = 1 << 17
	maxEdges = 1 << 19
)

// EdgeList is a graph on the nodes 0 to Nodes-1. Edge i leads from From[i] to To[i]. Loops and repeated edges are
// allowed.
type EdgeList struct {
	Nodes    uint32
	From, To []uint32
}

// readGraphHeader reads count leading integers, of which the first two are the numbers of nodes and edges.
func readGraphHeader(kernel string, input []byte, count int) (h []uint32, rest []byte, err error) {
	if h, rest, err = readHeader(kernel, input, count); err != nil {
		return nil, nil, err
	}
	if err := checkRange(kernel, "nodes", h[0], 1, maxNodes); err != nil {
		return nil, nil, err
	}
	return h, rest, checkRange(kernel, "edges", h[1], 0, maxEdges)
}

// readEdges parses from[edges] and to[edges]. The caller has checked that they are all of rest.
func readEdges(kernel string, rest []byte, nodes, edges uint32) (EdgeList, error) {
	all := decodeWords(rest)
	for i, v := range all {
		if v >= nodes {
			return EdgeList{}, inputErrorf(kernel, "end %d of the edges is node %d; there are %d nodes", i, v, nodes)
		}
	}
	return EdgeList{nodes, all[:edges], all[edges:]}, nil
}

// size returns the number of nodes and edges.
func (g EdgeList) size() uint64 { return uint64(g.Nodes) + uint64(len(g.From)) }

func (g EdgeList) edges() uint32 { return uint32(len(g.From)) }

func (g EdgeList) outDegrees() []uint32 {
	degree := make([]uint32, g.Nodes)
	for _, v := range g.From {
		degree[v]++
	}
	return degree
}

// randomGraph generates a graph with the given number of edges, within the limits, and a mean out-degree of about 1
// to maxDegree.
func randomGraph(r *rand.Rand, edges, maxDegree int) EdgeList {
	edges = min(max(edges, 0), maxEdges)
	nodes := min(max(edges/(1+r.IntN(maxDegree)), 1), maxNodes)
	ends := make([]uint32, 2*edges)
	for i := range ends {
		ends[i] = uint32(r.IntN(1 + r.IntN(nodes))) // low-numbered nodes get more edges, for a realistic skew
	}
	return EdgeList{uint32(nodes), ends[:edges], ends[edges:]}
}

// oneEach returns a dispatch with an invocation for each of n items, for an entry point with 256 to a workgroup.
func oneEach(n uint32) [3]uint32 { return [3]uint32{max(workgroups(n, 256), 1), 1, 1} }
