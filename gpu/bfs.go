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
func DecodeBFS(input []byte) (BFSInput, error) {
	in, err := parseBFS(input)
	if err != nil {
		return BFSInput{}, err
	}
	g, err := readEdges(BFS, in)
	return BFSInput{g, in.Fields[2], in.Fields[3]}, err
}

func parseBFS(input []byte) (Input, error) {
	in, err := parseGraph(BFS, input, 4)
	if err != nil {
		return Input{}, err
	}
	h := in.Fields
	return in, cmp.Or(
		checkRange(BFS, "source", h[2], 0, h[0]-1),
		checkRange(BFS, "depth", h[3], 1, maxDepth),
		checkLength(BFS, len(in.Arrays), 8*uint64(h[1])))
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
		Unit:  "nodes and edges visited",
		Parse: parseBFS,
		Check: func(in Input) error { return checkEnds(BFS, in) },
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
		Variants: []Variant{form(Direct, graphTile, bfsSource, lowerBFS)},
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

func lowerBFS(in Input) *Program {
	nodes, edges, source, depth := in.Fields[0], in.Fields[1], in.Fields[2], in.Fields[3]
	p := &Program{
		Buffers: []Buffer{{Size: 4 * int(nodes)}, holding(in.Ends()), {Size: 4}},
		Passes:  []Pass{{"start", []uint32{edges, 0, nodes, source}, Whole(None, 0), oneEach(nodes)}},
		Size:    4 * int(nodes),
	}
	bind := Whole(1, 0, 2)
	for level := range min(depth, nodes-1, edges) {
		p.Passes = append(p.Passes, Pass{"expand", []uint32{edges, level}, bind, oneEach(edges)})
	}
	return p
}
