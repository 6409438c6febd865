package device

import "github.com/lifegraph-os/lgos-sim/gpu"

// components builds a forest for each range of the edges, and joins the forests.
func (c cpu) components(in gpu.Input) []byte {
	g := graphOf(in)
	forests := make([]forest, c.split(len(g.From), max(int(g.Nodes), 1<<15)))
	parallel(len(g.From), len(forests), func(p, low, high int) {
		f := make(forest, g.Nodes)
		for i := range f {
			f[i] = uint32(i)
		}
		for e := low; e < high; e++ {
			f.join(g.From[e], g.To[e])
		}
		f.flatten()
		forests[p] = f
	})
	all := forests[0]
	for _, f := range forests[1:] {
		for v, root := range f {
			all.join(uint32(v), root)
		}
		all.flatten()
	}
	return asBytes([]uint32(all))
}

// forest is a union-find structure that holds each node's parent. No parent is above its child, so a root is the lowest
// node of its tree.
type forest []uint32

// join unites two trees by Rem's algorithm: it climbs from whichever node has the higher parent, moves that node under the
// lower parent, and stops as soon as the two paths meet.
func (f forest) join(a, b uint32) {
	for f[a] != f[b] {
		if f[a] < f[b] {
			a, b = b, a
		}
		a, f[a] = f[a], f[b]
	}
}

// flatten makes each node's root its parent.
func (f forest) flatten() {
	for v, parent := range f {
		f[v] = f[parent] // parent is not above v, so it already points to its root
	}
}
