package crdt

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Hidden characters still anchor marks, so the places among them differ in the marks that new text gets there. As in
// Peritext, the author chooses the place, and replicas apply the insertion like any other.

// point is a position among all characters, hidden ones included. Each character has four consecutive points.
type point int64

const (
	boundBefore point = iota + 1 // a mark's bound before the character
	onChar                       // the character
	boundAfter                   // a mark's bound after it
	gapAfter                     // text inserted directly after it
)

// point returns one of the points of a character. The start of the text, char 0, has only gapAfter.
func (t *Text) point(c char, which point) point {
	if c == 0 {
		return which - gapAfter
	}
	return gapAfter*point(t.rank(c)) + which
}

// markBound is where a mark begins or ends.
type markBound struct {
	writeRef
	at     point
	anchor char
	ends   bool
}

// bound locates a mark's bound. It returns false if the anchor is not in the version that is checked out.
func (t *Text) bound(m writeRef, a *op.Anchor, ends bool) (markBound, bool) {
	b, arrived := t.borderOf(a, ends)
	if !arrived || b.char != 0 && t.runs[t.runOf[b.char]].flags&isExcluded != 0 {
		return markBound{}, false
	}
	return markBound{m, t.pointAt(b), b.char, ends}, true
}

// marksOfVersion is decidingMarks for the version that is checked out. If that lacks a winner, any write may take its place.
func (t *Text) marksOfVersion(in func(*op.Operation) bool, left, right point) MarkSet {
	isMissing := func(m writeRef) bool {
		e := &m.mutation().Edits[0]
		_, begins := t.bound(m, &e.Left, false)
		_, ends := t.bound(m, &e.Right, true)
		return !begins || !ends || !in(m.op)
	}
	marks := t.decidingMarks(left, right)
	if in != nil && slices.ContainsFunc(marks, isMissing) {
		return t.AllMarks()
	}
	return marks
}

// boundsBetween returns the bounds of a version's marks that decide about the points from left to right, ascending.
func (t *Text) boundsBetween(in func(*op.Operation) bool, left, right point) (bounds []markBound) {
	for _, m := range t.marksOfVersion(in, left, right) {
		e := &m.mutation().Edits[0]
		begin, ok := t.bound(m, &e.Left, false)
		if !ok || begin.at > right {
			continue
		}
		if end, ok := t.bound(m, &e.Right, true); ok && end.at > max(left, begin.at) && (in == nil || in(m.op)) {
			bounds = append(bounds, begin, end)
		}
	}
	slices.SortStableFunc(bounds, func(a, b markBound) int { return cmp.Compare(a.at, b.at) })
	return bounds
}

// openMarks holds the marks that cover a point, by name and ascending.
type openMarks map[string][]writeRef

// pass moves the point over a bound.
func (o openMarks) pass(b markBound) {
	name := b.mutation().Key
	if k, _ := slices.BinarySearchFunc(o[name], b.writeRef, writeRef.compare); b.ends {
		o[name] = slices.Delete(o[name], k, k+1)
	} else {
		o[name] = slices.Insert(o[name], k, b.writeRef)
	}
}

// marksAt returns the marks that cover a point.
func marksAt(bounds []markBound, at point) openMarks {
	o := openMarks{}
	for _, b := range bounds {
		if b.at < at {
			o.pass(b)
		}
	}
	return o
}

// neighbourMarks is marksAt for a neighbour of new text. Outside the text there is none, and so no mark, although one that
// grows at the end of the text covers every later point.
func (t *Text) neighbourMarks(bounds []markBound, at point) openMarks {
	if at < 0 || at > gapAfter*point(t.chars()) {
		return nil
	}
	return marksAt(bounds, at)
}

// value returns the value in effect for a name, or nil, and whether its mark grows.
func (o openMarks) value(name string) (value []byte, grows bool) {
	open := o[name]
	if len(open) == 0 {
		return nil, false
	}
	m := open[len(open)-1].mutation()
	if bytes.Equal(m.Value, []byte{0xf6}) {
		return nil, false
	}
	end := &m.Edits[0].Right
	return m.Value, end.Nil || end.Offset%2 == 0
}

// place returns the character after which to insert text between two neighbours, given as points. first is the
// character that the first possible place follows.
//
// For each name, the text should get the mark of its left neighbour if that mark grows or the right neighbour has the
// same value, and otherwise none. If no place gives all that, extending a mark that does not grow is the worst error.
// Among equals the first place wins.
func (t *Text) place(in func(*op.Operation) bool, first char, left, right point) char {
	start := t.point(first, gapAfter)
	if right <= start+onChar { // no hidden character lies between
		return first
	}
	bounds := t.boundsBetween(in, left, right)
	before, after, open := t.neighbourMarks(bounds, left), t.neighbourMarks(bounds, right), marksAt(bounds, start)
	penalty := func(name string) int64 {
		want, grows := before.value(name)
		if other, _ := after.value(name); !grows && !bytes.Equal(want, other) {
			want = nil
		}
		switch got, grows := open.value(name); {
		case bytes.Equal(got, want):
			return 0
		case got != nil && !grows:
			return 1 << 32
		}
		return 1
	}
	best, least, cost := first, int64(0), int64(0) // costs are relative to the first place
	for i, b := range bounds {
		if b.at < start || b.anchor == 0 || t.point(b.anchor, gapAfter) > right {
			continue
		}
		cost -= penalty(b.mutation().Key)
		open.pass(b)
		cost += penalty(b.mutation().Key)
		if last := i+1 == len(bounds) || bounds[i+1].anchor != b.anchor; last && cost < least {
			best, least = b.anchor, cost
		}
	}
	return best
}

// placeAmongMarks returns where text goes that is inserted at part at, whose first possible place follows the character
// first: the character that it follows, and the index of its part.
func (d *draft) placeAmongMarks(at int, first char) (char, int) {
	t := d.t
	left, right := t.point(first, onChar), gapAfter*point(t.chars())+onChar // as if a character followed the text
	if at > 0 && d.parts[at-1].own {
		left = t.point(first, gapAfter)
	}
	if k := slices.IndexFunc(d.parts[at:], func(x part) bool { return !x.deleted }); k >= 0 {
		if x := d.parts[at+k]; x.own {
			right = t.point(x.after, gapAfter)
		} else {
			right = t.point(t.at(x.from), onChar)
		}
	}
	c := t.place(d.in, first, left, right)
	if c == first {
		return c, at
	}
	passed := t.visibleBefore(c) // of the version's visible characters; the draft deletes those since first
	if t.runs[t.runOf[c]].hidden() == 0 {
		passed++
	}
	for ; at < len(d.parts); at++ {
		x := d.parts[at]
		if x.own && t.point(x.after, gapAfter) >= t.point(c, gapAfter) || !x.own && x.from >= passed {
			break
		}
		if !x.own && x.from+x.n > passed {
			d.splitPart(at, passed-x.from)
		}
	}
	return c, at
}
