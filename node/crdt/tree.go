package crdt

import (
	"slices"

	"github.com/fxamacker/cbor/v2"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Tree is a movable tree (Kleppmann et al., "A highly-available move operation for replicated trees", 2021): whoever moves
// what at once, every element has one parent and none is under itself. Moves take effect in the order of (clock, operation
// id, mutation index), and one that would put an element under itself has none. The root is the element whose property the
// tree is. What is taken out, or put under an element that is nowhere, is not in the tree, and comes back with all that is
// under it when it is put somewhere again.
//
// A move costs as many steps as its parent is deep, and one that comes late costs all that follow it again.
type Tree struct {
	log    []treeMove    // effective writes, in order
	done   int           // so many of them are in places; the rest waits until somebody looks
	places []place       // by element
	ids    []*op.Element // by element, inside operations; the first is the root
	at     Table
}

// treeMove is one write, 40 bytes.
type treeMove struct {
	mark
	child, parent uint32
	before        uint32 // the move that had put child where it was, plus one
	idle          bool   // it had no effect: it would have put an element under itself
}

// place is the move that put an element where it is, plus one; 0 for none.
type place uint32

// nowhere is the parent of what was taken out.
const nowhere = ^uint32(0)

// Apply takes a move. What came late costs a search and its place in the order; the moves after it are done anew when
// somebody looks.
func (t *Tree) Apply(w Write) {
	if w.Void {
		return
	}
	m := w.Mutation()
	if len(t.ids) == 0 {
		t.element(&m.Element)
	}
	x := treeMove{mark: mark{w.Op, w.Index}, child: t.element(&m.From), parent: nowhere}
	if m.Code == op.TreeMove {
		x.parent = t.element(&m.To)
	}
	i := len(t.log)
	if i > 0 && t.log[i-1].compare(x.mark) > 0 {
		i, _ = t.search(x.mark)
	}
	t.undo(i)
	t.log = slices.Insert(t.log, i, x)
}

// Void takes a move back.
func (t *Tree) Void(w Write) {
	if i, ok := t.search(mark{w.Op, w.Index}); ok {
		t.undo(i)
		t.log = slices.Delete(t.log, i, i+1)
	}
}

func (t *Tree) search(m mark) (int, bool) {
	return slices.BinarySearchFunc(t.log, m, func(x treeMove, m mark) int { return x.compare(m) })
}

// undo takes back what was done from a move on.
func (t *Tree) undo(from int) {
	for t.done > from {
		t.done--
		if x := &t.log[t.done]; !x.idle {
			t.places[x.child] = place(x.before)
		}
	}
}

// settle does what waits.
func (t *Tree) settle() {
	for ; t.done < len(t.log); t.done++ {
		x := &t.log[t.done]
		if x.idle = x.child == 0 || t.under(x.parent, x.child); !x.idle {
			x.before = uint32(t.places[x.child])
			t.places[x.child] = place(t.done + 1)
		}
	}
}

// under tells whether an element is another, or somewhere under it.
func (t *Tree) under(e, other uint32) bool {
	for depth := 0; e != other; depth++ {
		t.acyclic(depth)
		if e == nowhere {
			return false
		}
		e = t.parent(e)
	}
	return true
}

// acyclic asserts of a way up that it is no longer than the tree is large: on a cycle it would never end.
func (t *Tree) acyclic(steps int) {
	if steps > len(t.ids) {
		panic("crdt: a tree has a cycle")
	}
}

// Under tells whether an element is somewhere under another.
func (t *Tree) Under(e, other op.Element) bool {
	t.settle()
	a, here := t.find(e)
	b, there := t.find(other)
	return here && there && a != b && t.under(a, b)
}

func (t *Tree) parent(e uint32) uint32 {
	if t.places[e] == 0 {
		return nowhere
	}
	return t.log[t.places[e]-1].parent
}

// element is the number of an element.
func (t *Tree) element(id *op.Element) uint32 {
	if e, ok := t.find(*id); ok {
		return e
	}
	e := uint32(len(t.ids))
	t.ids, t.places = append(t.ids, id), append(t.places, 0)
	t.at.Add(hashOf(id), func(e uint32) uint64 { return hashOf(t.ids[e]) })
	return e
}

func (t *Tree) find(id op.Element) (uint32, bool) {
	return t.at.Find(hashOf(&id), func(e uint32) bool { return *t.ids[e] == id })
}

func hashOf(id *op.Element) uint64 { return Hash((*[32]byte)(id[:32])) + uint64(id[32]) }

// Branch is an element in the tree, with its parent and what it was put there with.
type Branch struct {
	Element, Parent op.Element
	Value           cbor.RawMessage
}

// Branches are the elements in the tree but the root, ascending by element.
func (t *Tree) Branches() []Branch {
	t.settle()
	const yes, no = 1, 2
	known := make([]byte, len(t.ids)) // whether an element is under the root
	var all []Branch
	var path []uint32
	for e := 1; e < len(t.ids); e++ {
		known[0] = yes
		up := uint32(e)
		for path = path[:0]; up != nowhere && known[up] == 0; up = t.parent(up) {
			t.acyclic(len(path))
			path = append(path, up)
		}
		is := byte(no)
		if up != nowhere {
			is = known[up]
		}
		for _, p := range path {
			known[p] = is
		}
		if known[e] == yes {
			m := &t.log[t.places[e]-1]
			all = append(all, Branch{*t.ids[e], *t.ids[m.parent], m.mutation().Value})
		}
	}
	slices.SortFunc(all, func(a, b Branch) int { return a.Element.Compare(b.Element) })
	return all
}

// Present tells whether anything effective was moved or taken out.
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

// randomTree moves few elements, so that they meet.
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
