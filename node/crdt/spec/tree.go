package spec

import (
	"bytes"
	"maps"
	"slices"
)

// foldTree applies the effective moves in the order of compareStamps. Each puts an element under a
// parent, unless the element is that parent or its ancestor (Kleppmann et al., "A highly-available move operation for
// replicated trees", 2021). The tree consists of the descendants of the root, which is the element that has the
// property. The value lists [element, parent, value] for each, ascending by element.
func foldTree(writes []write) (any, bool) {
	tree := []any{}
	for _, m := range branches(writes) {
		tree = append(tree, []any{m.from[:], m.to[:], m.value})
	}
	return tree, len(effective(writes)) > 0
}

// branches returns the move that placed each element of the tree, ascending by element.
func branches(writes []write) (tree []*mutation) {
	writes = effective(writes)
	slices.SortFunc(writes, compareStamps)
	lastMove := map[elementID]*mutation{} // the move that placed each element
	isAncestor := func(a, e elementID) bool {
		for ; e != a; e = lastMove[e].to {
			if lastMove[e] == nil {
				return false
			}
		}
		return true
	}
	for _, w := range writes {
		switch m := w.mutation; {
		case m.from == m.ref:
		case m.code == removeBranch:
			delete(lastMove, m.from)
		case !isAncestor(m.from, m.to):
			lastMove[m.from] = m
		}
	}
	for _, e := range slices.SortedFunc(maps.Keys(lastMove), func(a, b elementID) int { return bytes.Compare(a[:], b[:]) }) {
		if m := lastMove[e]; isAncestor(m.ref, e) {
			tree = append(tree, m)
		}
	}
	return tree
}

// Tree returns the parent of each element in a tree after a set of operations of known kinds.
func Tree(ops []Op, element [33]byte, prop string) (parents map[[33]byte][33]byte, err error) {
	writes, err := writesTo(ops, element, prop, moveBranch)
	parents = map[[33]byte][33]byte{}
	for _, m := range branches(writes) {
		parents[m.from] = m.to
	}
	return parents, err
}
