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
	in, err := parseComponents(input)
	if err != nil {
		return EdgeList{}, err
	}
	return readEdges(Components, in)
}

func parseComponents(input []byte) (Input, error) {
	in, err := parseGraph(Components, input, 2)
	if err != nil {
		return Input{}, err
	}
	return in, checkLength(Components, len(in.Arrays), 8*uint64(in.Fields[1]))
}

func components() Kernel {
	return Kernel{
		Name: Components,
		About: "connected components, with edges in both directions, each labelled with its lowest node; " +
			"in: u32 nodes, edges, u32 from[edges], to[edges]; out: u32 label[nodes]",
		Unit:  "nodes and edges visited",
		Parse: parseComponents,
		Check: func(in Input) error { return checkEnds(Components, in) },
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
		Variants: []Variant{form(Direct, graphTile, componentsSource, lowerComponents)},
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
func lowerComponents(in Input) *Program {
	nodes, edges := in.Fields[0], in.Fields[1]
	perNode := Buffer{Size: 4 * int(nodes)}
	p := &Program{
		Buffers: []Buffer{perNode, perNode, holding(in.Ends()), {Size: 4}},
		Passes:  []Pass{{"start", []uint32{nodes, edges, 0}, Whole(0, 1), oneEach(nodes)}},
		Size:    perNode.Size,
	}
	hook, jump := Whole(0, 1, 3, 2), Whole(0, 1, 3)
	for round := range uint32(2 * (bits.Len32(nodes) - 1)) {
		params := []uint32{nodes, edges, round}
		p.Passes = append(p.Passes, Pass{"hook", params, hook, oneEach(edges)})
		for reach := uint32(1); reach < nodes; reach *= jumpHops {
			p.Passes = append(p.Passes, Pass{"jump", params, jump, oneEach(nodes)})
		}
	}
	return p
}
