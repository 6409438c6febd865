package gpu

import (
	"cmp"
	_ "embed"
	"math/rand/v2"
	"slices"
)

// maxDepth limits a search, since a Program has a fixed number of passes and needs one for each level.
const maxDepth = 1024

// Unreached is the distance that bfs.u32 gives a node to which no path of at most depth edges leads.
const Unreached = 1<<32 - 1

//go:embed bfs.wgsl
var bfsSource string

// BFSInput is the decoded input of bfs.u32.
type BFSInput struct {
	EdgeList
	Source, Depth uint32
}

// DecodeBFS parses nodes (u32, 1 to 2^17), edges (u32, 0 to 2^19), source (u32, a node), depth (u32, 1 to 1024), then
// from[edges] and to[edges].
func DecodeBFS(input []byte) (in BFSInput, err error) {
	h, rest, err := bfsHeader(input)
	if err != nil {
		return in, err
	}
	g, err := readEdges(BFS, rest, h[0], h[1])
	return BFSInput{g, h[2], h[3]}, err
}

func bfsHeader(input []byte) (h []uint32, rest []byte, err error) {
	if h, rest, err = readGraphHeader(BFS, input, 4); err != nil {
		return nil, nil, err
	}
	return h, rest, cmp.Or(
		checkRange(BFS, "source", h[2], 0, h[0]-1),
		checkRange(BFS, "depth", h[3], 1, maxDepth),
		checkLength(BFS, rest, 8*uint64(h[1])))
}

// start returns the distances before the first level.
func (in BFSInput) start() []uint32 {
	distance := slices.Repeat([]uint32{Unreached}, int(in.Nodes))
	distance[in.Source] = 0
	return distance
}

func bfs() Kernel {
	return Kernel{
		Name: BFS,
		About: "breadth-first search along directed edges, 2^32-1 for a node that is not within depth edges of the source; " +
			"in: u32 nodes, edges, source, depth, u32 from[edges], to[edges]; out: u32 distance[nodes]",
		Unit: "nodes and edges visited",
		Work: func(input []byte) (uint64, error) {
			in, err := DecodeBFS(input)
			return in.size(), err
		},
		Reference: func(input []byte) ([]byte, uint64, error) {
			in, err := DecodeBFS(input)
			if err != nil {
				return nil, 0, err
			}
			targets := make([][]uint32, in.Nodes)
			for e, from := range in.From {
				targets[from] = append(targets[from], in.To[e])
			}
			distance := in.start()
			for queue := []uint32{in.Source}; len(queue) > 0 && distance[queue[0]] < in.Depth; queue = queue[1:] {
				for _, to := range targets[queue[0]] {
					if distance[to] == Unreached {
						distance[to] = distance[queue[0]] + 1
						queue = append(queue, to)
					}
				}
			}
			return encodeWords(distance), in.size(), nil
		},
		Lower: lowerBFS,
		Random: func(r *rand.Rand, size int) []byte {
			g := randomGraph(r, size/2, 4)
			source := uint32(0)
			if len(g.From) > 0 {
				source = g.From[0]
			}
			return encodeWords([]uint32{g.Nodes, g.edges(), source, uint32(1 + r.IntN(16))}, g.From, g.To)
		},
		Compare: Exact(),
	}
}

func lowerBFS(input []byte) (*Program, error) {
	in, err := DecodeBFS(input)
	if err != nil {
		return nil, err
	}
	p := &Program{
		Source:  bfsSource,
		Buffers: []Buffer{{Data: encodeWords(in.start())}, {Data: input[16:]}, {Size: 4}},
		Size:    4 * int(in.Nodes),
	}
	for level := range min(in.Depth, in.Nodes-1, in.edges()) {
		p.Buffers = append(p.Buffers, Buffer{Data: encodeWords([]uint32{in.edges(), level})})
		p.Passes = append(p.Passes, Pass{"expand", []int{len(p.Buffers) - 1, 1, 0, 2}, oneEach(in.edges())})
	}
	return p, nil
}
