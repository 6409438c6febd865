package crdt

import (
	"slices"

	"github.com/fxamacker/cbor/v2"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Tree is a movable tree (Kleppmann et al., "A highly-available move operation for replicated trees", 2021). Under any
// concurrent moves, every element has one parent and there is no cycle. Moves apply in (time, clock, operation id,
// mutation index) order, and a move that would create a cycle is skipped. The root is the element that has the tree as a
// property. An element that is removed, or moved under a detached element, is not in the tree; it returns with its
// subtree when it is moved back in.
//
// A move costs the depth of its new parent. A move that arrives late also costs redoing all later moves.
type Tree struct {
	log      []treeMove    // effective writes, in order
	applied  int           // length of the prefix of log reflected in lastMove; the rest is applied on the next read
	lastMove []moveNumber  // by element
	ids      []*op.Element // by element, pointing into operations; the first is the root
	index    Table
}

// treeMove is one write, in 40 bytes.
type treeMove struct {
	stamped
	child, parent uint32
	prevMove      uint32 // the child's previous move, plus one
	skipped       bool   // it would have created a cycle
}

// moveNumber is an index in Tree.log, plus one. 0 means no move.
type moveNumber uint32

// noParent is the parent of a removed element.
const noParent = ^uint32(0)

// Apply applies a move. A late move is inserted into the log in order, and the moves after it are redone on the next
// read.
func (t *Tree) Apply(w Write) {
	if w.Void {
		return
	}
	m := w.Mutation()
	if len(t.ids) == 0 {
		t.element(&m.Element)
	}
	x := treeMove{stamped: w.stamped(), child: t.element(&m.From), parent: noParent}
	if m.Code == op.TreeMove {
		x.parent = t.element(&m.To)
	}
	i := len(t.log)
	if i > 0 && t.log[i-1].compare(x.stamped) > 0 {
		i, _ = slices.BinarySearchFunc(t.log, x.stamped, func(y treeMove, m stamped) int { return y.compare(m) })
	}
	t.undo(i)
	t.log = slices.Insert(t.log, i, x)
}

// Void undoes a move.
func (t *Tree) Void(w Write) {
	i := len(t.log) - 1
	for i >= 0 && t.log[i].writeRef != w.ref() {
		i--
	}
	if i >= 0 {
		t.undo(i)
		t.log = slices.Delete(t.log, i, i+1)
	}
}

// undo reverts the applied moves from an index on.
func (t *Tree) undo(from int) {
	for t.applied > from {
		t.applied--
		if x := &t.log[t.applied]; !x.skipped {
			t.lastMove[x.child] = moveNumber(x.prevMove)
		}
	}
}

// redo applies the rest of the log.
func (t *Tree) redo() {
	for ; t.applied < len(t.log); t.applied++ {
		x := &t.log[t.applied]
		if x.skipped = x.child == 0 || t.under(x.parent, x.child); !x.skipped {
			x.prevMove = uint32(t.lastMove[x.child])
			t.lastMove[x.child] = moveNumber(t.applied + 1)
		}
	}
}

// under reports whether e is other or one of its descendants.
func (t *Tree) under(e, other uint32) bool {
	for depth := 0; e != other; depth++ {
		t.assertAcyclic(depth)
		if e == noParent {
			return false
		}
		e = t.parent(e)
	}
	return true
}

// assertAcyclic panics if a path to the root is longer than the tree is large, since a walk on a cycle would never end.
func (t *Tree) assertAcyclic(steps int) {
	if steps > len(t.ids) {
		panic("crdt: a tree has a cycle")
	}
}

// Under reports whether e is a proper descendant of other.
func (t *Tree) Under(e, other op.Element) bool {
	t.redo()
	a, here := t.find(e)
	b, there := t.find(other)
	return here && there && a != b && t.under(a, b)
}

func (t *Tree) parent(e uint32) uint32 {
	if t.lastMove[e] == 0 {
		return noParent
	}
	return t.log[t.lastMove[e]-1].parent
}

// element returns an element's number, and assigns one if it is new.
func (t *Tree) element(id *op.Element) uint32 {
	if e, ok := t.find(*id); ok {
		return e
	}
	e := uint32(len(t.ids))
	t.ids, t.lastMove = append(t.ids, id), append(t.lastMove, 0)
	t.index.Add(hashOf(id), func(e uint32) uint64 { return hashOf(t.ids[e]) })
	return e
}

func (t *Tree) find(id op.Element) (uint32, bool) {
	return t.index.Find(hashOf(&id), func(e uint32) bool { return *t.ids[e] == id })
}

func hashOf(id *op.Element) uint64 { return Hash((*[32]byte)(id[:32])) + uint64(id[32]) }

// Branch is an element in the tree, with its parent and the value of the move that placed it.
type Branch struct {
	Element, Parent op.Element
	Value           cbor.RawMessage
}

// Branches returns the elements in the tree except the root, ascending by element.
func (t *Tree) Branches() []Branch {
	t.redo()
	const yes, no = 1, 2
	known := make([]byte, len(t.ids)) // whether an element is under the root
	var all []Branch
	var path []uint32
	for e := 1; e < len(t.ids); e++ {
		known[0] = yes
		up := uint32(e)
		for path = path[:0]; up != noParent && known[up] == 0; up = t.parent(up) {
			t.assertAcyclic(len(path))
			path = append(path, up)
		}
		is := byte(no)
		if up != noParent {
			is = known[up]
		}
		for _, p := range path {
			known[p] = is
		}
		if known[e] == yes {
			m := &t.log[t.lastMove[e]-1]
			all = append(all, Branch{*t.ids[e], *t.ids[m.parent], m.mutation().Value})
		}
	}
	slices.SortFunc(all, func(a, b Branch) int { return a.Element.Compare(b.Element) })
	return all
}

// Present reports whether there is any effective move or removal.
func (t *Tree) Present() bool { return len(t.log) > 0 }

// AppendCBOR appends an array of [element, parent, value], ascending by element.
func (t *Tree) AppendCBOR(dst []byte) []byte {
	all := t.Branches()
	dst = AppendHead(dst, MajorArray, uint64(len(all)))
	for i := range all {
		b := &all[i]
		dst = AppendHead(dst, MajorArray, 3)
		dst = append(AppendHead(dst, MajorBytes, uint64(len(b.Element))), b.Element[:]...)
		dst = append(AppendHead(dst, MajorBytes, uint64(len(b.Parent))), b.Parent[:]...)
		dst = append(dst, b.Value...)
	}
	return dst
}

// randomTree uses only a few elements, so that moves conflict.
func randomTree(v Value, draw func(int) int) op.Mutation {
	e := func() op.Element {
		if t := v.(*Tree); len(t.ids) > 0 && draw(3) == 0 {
			return *t.ids[0]
		}
		return op.ElementOf(op.ID{1 + byte(draw(5))}, 0)
	}
	if draw(6) == 0 {
		return op.Mutation{Code: op.TreeRemove, From: e()}
	}
	return op.Mutation{Code: op.TreeMove, From: e(), To: e(), Value: randomValue(draw)}
}
