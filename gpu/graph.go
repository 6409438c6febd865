package gpu

import (
	"encoding/binary"
	"math/rand/v2"
)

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

// parseGraph reads count leading integers, of which the first two are the numbers of nodes and edges. It leaves the other
// fields and the length to its caller.
func parseGraph(kernel string, input []byte, count int) (Input, error) {
	h, rest, err := readHeader(kernel, input, count)
	if err != nil {
		return Input{}, err
	}
	if err := checkRange(kernel, "nodes", h[0], 1, maxNodes); err != nil {
		return Input{}, err
	}
	return Input{Fields: h, Arrays: rest, Work: uint64(h[0]) + uint64(h[1])}, checkRange(kernel, "edges", h[1], 0, maxEdges)
}

// Ends returns from[edges] and to[edges], with which the input of every graph kernel ends.
func (in Input) Ends() []byte { return in.Arrays[len(in.Arrays)-8*int(in.Fields[1]):] }

// checkEnds checks that every edge of a graph kernel's input joins two of its nodes.
func checkEnds(kernel string, in Input) error {
	nodes, ends := in.Fields[0], in.Ends()
	for i := range len(ends) / 4 {
		if v := binary.LittleEndian.Uint32(ends[4*i:]); v >= nodes {
			return inputErrorf(kernel, "end %d of the edges is node %d; there are %d nodes", i, v, nodes)
		}
	}
	return nil
}

// readEdges checks and decodes the graph of a graph kernel's input.
func readEdges(kernel string, in Input) (EdgeList, error) {
	if err := checkEnds(kernel, in); err != nil {
		return EdgeList{}, err
	}
	all, edges := decodeWords(in.Ends()), in.Fields[1]
	return EdgeList{in.Fields[0], all[:edges], all[edges:]}, nil
}

// graphTile is the Variant.Tile of the graph kernels, which have an invocation for each node or edge.
var graphTile = [3]uint32{256, 256}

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
