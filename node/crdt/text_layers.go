package crdt

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Without calls use while the text is as if some operations were invalidated: their characters are hidden anchors, and
// their deletions and marks do not count. Unlike a version, the remaining operations need not be causally closed, so an
// edit that use drafts has the same place with or without the hidden ones. use must not apply anything. The cost is one
// call of hide for each operation on the text, and O(log n) for each edit of a hidden one.
func (t *Text) Without(hide func(op.ID) bool, use func()) {
	var hidden []uint32
	for i := range t.count() {
		if hide(*t.id(i)) {
			hidden = append(hidden, i)
		}
	}
	conceal, reveal := func(r *run) { r.deletions++ }, func(r *run) { r.deletions-- }
	for _, i := range hidden {
		t.loaded.unchanged = false
		t.updateOpRuns(i, conceal, reveal)
	}
	marks := t.marks
	t.marks = slices.DeleteFunc(slices.Clone(marks), func(m writeRef) bool { return hide(m.op.ID) })
	use()
	t.marks = marks
	for _, i := range hidden {
		t.updateOpRuns(i, reveal, conceal)
	}
}

// Gap returns the anchors on both sides of the hidden characters at a position. first follows the visible character
// before the position, and last precedes next, the visible character after it. The position must be within the text.
func (t *Text) Gap(position int) (first, last, next op.Anchor) {
	var left char
	if position > 0 {
		left = t.at(uint32(position - 1))
	}
	anchor := func(c char) op.Anchor {
		if c == 0 {
			return op.Anchor{Nil: true}
		}
		return t.anchorOf(c)
	}
	right := t.successor(left)
	first = anchor(right)
	for ; right != 0 && t.runs[t.runOf[right]].hidden() != 0; right = t.successor(left) {
		left = t.runs[t.runOf[right]].end()
	}
	return first, anchor(left), anchor(right)
}
