package device

import (
	"encoding/binary"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// components uses union-find with path halving. The lower root becomes the parent, so a root is the lowest node of
// its tree.
func (c cpu) components(input []byte) ([]byte, error) {
	g, err := gpu.DecodeComponents(input)
	if err != nil {
		return nil, err
	}
	parent := make([]uint32, g.Nodes)
	for i := range parent {
		parent[i] = uint32(i)
	}
	root := func(v uint32) uint32 {
		for parent[v] != v {
			parent[v] = parent[parent[v]]
			v = parent[v]
		}
		return v
	}
	for e, from := range g.From {
		a, b := root(from), root(g.To[e])
		parent[max(a, b)] = min(a, b)
	}
	out := make([]byte, 4*g.Nodes)
	for i, p := range parent {
		parent[i] = parent[p] // p is not above i, so it already points to its root
		binary.LittleEndian.PutUint32(out[4*i:], parent[i])
	}
	return out, nil
}
