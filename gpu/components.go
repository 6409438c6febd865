package gpu

import (
	_ "embed"
	"math/bits"
	"math/rand/v2"
)

// jumpHops is the number of parents that the shader's `jump` follows, and so the factor by which it flattens a tree.
const jumpHops = 64

//go:embed components.wgsl
var componentsSource string

// DecodeComponents parses nodes (u32, 1 to 2^17), edges (u32, 0 to 2^19), then from[edges] and to[edges].
func DecodeComponents(input []byte) (EdgeList, error) {
	h, rest, err := componentsHeader(input)
	if err != nil {
		return EdgeList{}, err
	}
	return readEdges(Components, rest, h[0], h[1])
}

func componentsHeader(input []byte) (h []uint32, rest []byte, err error) {
	if h, rest, err = readGraphHeader(Components, input, 2); err != nil {
		return nil, nil, err
	}
	return h, rest, checkLength(Components, rest, 8*uint64(h[1]))
}

func components() Kernel {
	return Kernel{
		Name: Components,
		About: "connected components, with edges in both directions, each labelled with its lowest node; " +
			"in: u32 nodes, edges, u32 from[edges], to[edges]; out: u32 label[nodes]",
		Unit: "nodes and edges visited",
		Work: func(input []byte) (uint64, error) {
			g, err := DecodeComponents(input)
			return g.size(), err
		},
		Reference: func(input []byte) ([]byte, uint64, error) {
			g, err := DecodeComponents(input)
			if err != nil {
				return nil, 0, err
			}
			neighbours := make([][]uint32, g.Nodes)
			for e, from := range g.From {
				neighbours[from] = append(neighbours[from], g.To[e])
				neighbours[g.To[e]] = append(neighbours[g.To[e]], from)
			}
			label, seen := make([]uint32, g.Nodes), make([]bool, g.Nodes)
			for lowest := range g.Nodes {
				for queue := []uint32{lowest}; len(queue) > 0; queue = queue[1:] {
					if v := queue[0]; !seen[v] {
						label[v], seen[v] = lowest, true
						queue = append(queue, neighbours[v]...)
					}
				}
			}
			return encodeWords(label), g.size(), nil
		},
		Lower: lowerComponents,
		Random: func(r *rand.Rand, size int) []byte {
			g := randomGraph(r, size/2, 2)
			return encodeWords([]uint32{g.Nodes, g.edges()}, g.From, g.To)
		},
		Compare: Exact(),
	}
}

// lowerComponents repeats two steps: hook each root under its lowest neighbouring root, and flatten the trees.
//
// A root that neither hooks nor is hooked onto in one round has only neighbours that joined lower roots, so it hooks in
// the next. Two rounds therefore at least halve the number of trees in an unfinished component.
func lowerComponents(input []byte) (*Program, error) {
	g, err := DecodeComponents(input)
	if err != nil {
		return nil, err
	}
	nodes := make([]uint32, g.Nodes)
	for i := range nodes {
		nodes[i] = uint32(i)
	}
	own := encodeWords(nodes)
	p := &Program{
		Source:  componentsSource,
		Buffers: []Buffer{{Data: own}, {Data: own}, {Data: input[8:]}, {Size: 4}},
		Size:    len(own),
	}
	for round := range uint32(2 * (bits.Len32(g.Nodes) - 1)) {
		p.Buffers = append(p.Buffers, Buffer{Data: encodeWords([]uint32{g.Nodes, g.edges(), round})})
		params := len(p.Buffers) - 1
		p.Passes = append(p.Passes, Pass{"hook", []int{params, 0, 1, 3, 2}, oneEach(g.edges())})
		for reach := uint32(1); reach < g.Nodes; reach *= jumpHops {
			p.Passes = append(p.Passes, Pass{"jump", []int{params, 0, 1, 3}, oneEach(g.Nodes)})
		}
	}
	return p, nil
}
