package kit

import "slices"

// suspendCycles suspends each arc that closes a cycle with older arcs, which come earlier in the list.
//
// It finds, for every arc, the first moment from its own on at which its ends are strongly connected. Bisecting the moments for
// all arcs at once (offline incremental strongly connected components) takes O(m log m) for m arcs. A search for each arc
// would let a Byzantine author make every view quadratic.
func suspendCycles(vertices int, arcs []Arc) {
	c := contraction{arcs: arcs, parent: make([]int, vertices), numbers: make([]int, vertices)}
	for v := range c.parent {
		c.parent[v] = v
	}
	all := make([]int, len(arcs))
	for i := range all {
		all[i] = i
	}
	cyclic, _ := c.split(all, len(arcs))
	c.bisect(cyclic, 0, len(arcs)-1)
}

// contraction is a union-find of the vertices that are strongly connected so far.
type contraction struct {
	arcs    []Arc
	parent  []int
	numbers []int // during split, 1 more than the number that it has given to a root; otherwise 0
}

func (c *contraction) root(v int) int {
	for c.parent[v] != v {
		c.parent[v] = c.parent[c.parent[v]]
		v = c.parent[v]
	}
	return v
}

// bisect settles the arcs that first lie on a cycle at a moment from lo to hi.
func (c *contraction) bisect(some []int, lo, hi int) {
	switch {
	case len(some) == 0:
	case lo == hi:
		for _, i := range some {
			c.parent[c.root(c.arcs[i].From)] = c.root(c.arcs[i].To)
			c.arcs[i].Suspended = i == lo
		}
	default:
		mid := (lo + hi) / 2
		early, late := c.split(some, mid)
		c.bisect(early, lo, mid)
		c.bisect(late, mid+1, hi)
	}
}

// split separates the arcs that lie on a cycle at a moment from the others, by Kosaraju's algorithm.
func (c *contraction) split(some []int, moment int) (cyclic, rest []int) {
	var out, in [][]int
	var roots []int
	number := func(v int) int {
		root := c.root(v)
		if c.numbers[root] == 0 {
			roots = append(roots, root)
			out, in = append(out, nil), append(in, nil)
			c.numbers[root] = len(roots)
		}
		return c.numbers[root] - 1
	}
	for _, i := range some {
		if from, to := number(c.arcs[i].From), number(c.arcs[i].To); i <= moment {
			out[from], in[to] = append(out[from], to), append(in[to], from)
		}
	}
	component, seen := make([]int, len(out)), make([]bool, len(out))
	for _, leader := range slices.Backward(postorder(out)) {
		for _, v := range descend(in, leader, seen, nil) {
			component[v] = leader
		}
	}
	for _, i := range some {
		if i <= moment && component[number(c.arcs[i].From)] == component[number(c.arcs[i].To)] {
			cyclic = append(cyclic, i)
		} else {
			rest = append(rest, i)
		}
	}
	for _, root := range roots {
		c.numbers[root] = 0
	}
	return cyclic, rest
}

// postorder returns all vertices in the order in which a depth-first search leaves them.
func postorder(out [][]int) (order []int) {
	seen := make([]bool, len(out))
	order = make([]int, 0, len(out))
	for v := range out {
		order = descend(out, v, seen, order)
	}
	return order
}

// descend marks the vertices that are reachable from one and not yet seen, and appends them to order in postorder. It does
// not recurse, since a chain can be as long as the space is large.
func descend(out [][]int, from int, seen []bool, order []int) []int {
	if seen[from] {
		return order
	}
	type frame struct{ vertex, next int }
	seen[from] = true
	for stack := []frame{{from, 0}}; len(stack) > 0; {
		top := &stack[len(stack)-1]
		if top.next == len(out[top.vertex]) {
			order, stack = append(order, top.vertex), stack[:len(stack)-1]
			continue
		}
		v := out[top.vertex][top.next]
		if top.next++; !seen[v] {
			seen[v], stack = true, append(stack, frame{v, 0})
		}
	}
	return order
}
