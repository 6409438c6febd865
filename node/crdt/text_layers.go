package crdt

import (
	"strings"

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
	t.without(hidden, hide, use)
}

// Hiding is like Without for distinct operations. Its cost does not depend on the number of other operations.
func (t *Text) Hiding(ids []op.ID, use func()) {
	var hidden []uint32
	set := make(map[op.ID]bool, len(ids))
	for k := range ids {
		set[ids[k]] = true
		i, found := t.find(&ids[k])
		if found {
			hidden = append(hidden, i)
		}
	}
	t.without(hidden, func(id op.ID) bool { return set[id] }, use)
}

// without hides the operations with some numbers, and the marks of those that hidesMarks accepts.
func (t *Text) without(hidden []uint32, hidesMarks func(op.ID) bool, use func()) {
	conceal, reveal := func(r *run) { r.deletions++ }, func(r *run) { r.deletions-- }
	for _, i := range hidden {
		t.loaded.unchanged = false
		t.updateOpRuns(i, conceal, reveal)
	}
	outer := t.hidesMarks
	t.hidesMarks = func(id op.ID) bool { return hidesMarks(id) || outer != nil && outer(id) }
	use()
	t.hidesMarks = outer
	for _, i := range hidden {
		t.updateOpRuns(i, reveal, conceal)
	}
}

// Concealing calls use while the text is as if some deletions were applied. use must not apply anything.
func (t *Text) Concealing(deletions []op.TextEdit, use func()) {
	type stretch struct {
		first char
		n     uint32
	}
	var all []stretch
	for _, e := range deletions {
		for k := range e.N {
			c := t.charOf(&op.Anchor{Op: e.At.Op, Offset: e.At.Offset + k})
			switch last := len(all) - 1; {
			case c == 0:
			case last >= 0 && c == all[last].first+char(all[last].n):
				all[last].n++
			default:
				all = append(all, stretch{c, 1})
			}
		}
	}
	for _, x := range all {
		t.loaded.unchanged = false
		t.updateChars(x.first, x.n, func(r *run) { r.deletions++ })
	}
	use()
	for _, x := range all {
		t.updateChars(x.first, x.n, func(r *run) { r.deletions-- })
	}
}

// Revealing calls use while the characters before some cursors are visible, whoever deleted them. Those of invalidated
// operations stay hidden. use must not apply anything.
func (t *Text) Revealing(cursors []Cursor, use func()) {
	type revealed struct {
		char      char
		deletions uint32
	}
	var all []revealed
	for _, cursor := range cursors {
		c := t.charOf(cursor.anchor())
		if c == 0 || t.runs[t.runOf[c]].deletions == 0 {
			continue
		}
		t.loaded.unchanged = false
		all = append(all, revealed{c, t.runs[t.runOf[c]].deletions})
		t.updateChars(c, 1, func(r *run) { r.deletions = 0 })
	}
	use()
	for _, x := range all {
		t.updateChars(x.char, 1, func(r *run) { r.deletions = x.deletions })
	}
}

// Slice returns the visible characters from one position up to another. Beside O(log n), it costs their number and
// that of the hidden runs between them.
func (t *Text) Slice(from, to int) string {
	var b strings.Builder
	b.Grow(max(0, to-from))
	t.eachVisible(from, to, func(c char, n uint32) { t.read(c, n, func(s string) { b.WriteString(s) }) })
	return b.String()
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
