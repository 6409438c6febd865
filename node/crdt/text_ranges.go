package crdt

import "github.com/lifegraph-os/lgos-sim/node/op"

// A character's rank is the number of characters before it, hidden ones included. Insertions change ranks, but never their
// order. So a reader that keeps parts of a text can find those that an edit has touched, whatever is hidden.

// Rank returns the rank of the character that a cursor names, or 0 if the text lacks it, as that of a deleted element does.
func (t *Text) Rank(c Cursor) uint32 {
	named := t.charOf(c.anchor())
	if named == 0 {
		return 0
	}
	return t.rank(named)
}

// Touched calls f with the first and the last rank of each run of the characters that an operation's edit inserts or deletes,
// as far as they have arrived.
func (t *Text) Touched(by op.ID, e *op.TextEdit, f func(first, last uint32)) {
	from := e.At
	if e.Insert {
		from = op.Anchor{Op: by, Offset: e.Offset}
	}
	t.eachRange(&from.Op, from.Offset, e.N, func(c char, n uint32) {
		for n > 0 {
			took := min(n, uint32(t.runs[t.runOf[c]].end()-c)+1)
			first := t.rank(c)
			f(first, first+took-1)
			c += char(took)
			n -= took
		}
	})
}

// Covered returns the ranks of the characters to which the bounds of a mark are anchored, or false if one has not arrived.
func (t *Text) Covered(bounds *op.TextEdit) (first, last uint32, ok bool) {
	rank := func(a *op.Anchor, none uint32) (uint32, bool) {
		if a.Nil {
			return none, true
		}
		c := t.charOf(&op.Anchor{Op: a.Op, Offset: a.Offset / 2})
		if c == 0 {
			return 0, false
		}
		return t.rank(c), true
	}
	first, here := rank(&bounds.Left, 0)
	last, there := rank(&bounds.Right, uint32(t.chars()))
	return first, last, here && there
}

// Released returns how many insertions have stopped waiting for an origin. Such a one appears when another operation is applied.
func (t *Text) Released() uint32 { return t.released }

// Origins calls f for the visible characters from one position up to another, in groups of n that have consecutive offsets in
// one operation.
func (t *Text) Origins(from, to int, f func(first op.Anchor, n uint32)) {
	t.eachVisible(from, to, func(c char, n uint32) {
		for n > 0 {
			i, offset, took := t.origin(c)
			took = min(took, n)
			f(op.Anchor{Op: *t.id(i), Offset: offset}, took)
			c += char(took)
			n -= took
		}
	})
}

// eachVisible calls f for the part of each visible run that lies from one position up to another.
func (t *Text) eachVisible(from, to int, f func(c char, n uint32)) {
	if from >= to {
		return
	}
	c, n := t.at(uint32(from)), uint32(to-from)
	for r := t.runOf[c]; ; c = t.runs[r].start {
		if t.runs[r].hidden() == 0 {
			took := min(n, uint32(t.runs[r].end()-c)+1)
			f(c, took)
			n -= took
		}
		if n == 0 {
			return
		}
		r = t.next(r)
	}
}
