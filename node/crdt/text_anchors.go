package crdt

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// span maps the chars from base on to the insertion that created them.
type span struct {
	base char
	editRef
	offset, n uint32
}

// stride is the distance between the chars that Text.spanAt indexes.
const stride = 8

// charOf returns the char of an anchor, or 0 if it has not arrived.
func (t *Text) charOf(a *op.Anchor) char {
	i, ok := t.find(&a.Op)
	if !ok {
		return 0
	}
	return t.op(i).char(a.Offset)
}

// char returns the char at an offset, or 0 if it has not arrived.
func (o *textOp) char(offset uint32) char {
	if p := o.first; offset-p.offset < p.n {
		return p.base + char(offset-p.offset)
	}
	more := o.rest()
	k, ok := slices.BinarySearchFunc(more, offset, func(p piece, offset uint32) int {
		if p.offset > offset {
			return 1
		}
		if offset-p.offset < p.n {
			return 0
		}
		return -1
	})
	if !ok {
		return 0
	}
	return more[k].base + char(offset-more[k].offset)
}

// spanOf returns the span of a char that was not loaded from a saved state.
func (t *Text) spanOf(c char) *span {
	k := t.spanAt[(c-t.loaded.chars-1)/stride]
	for uint32(c-t.spans[k].base) >= t.spans[k].n {
		k++
	}
	return &t.spans[k]
}

func (t *Text) edit(s editRef) *op.TextEdit {
	return &t.op(s.op).op.Mutations[s.mutation].Edits[s.edit]
}

// origin returns the operation that inserted c, the offset of c in it, and the number of chars from c on that have
// consecutive offsets there.
func (t *Text) origin(c char) (i, offset, n uint32) {
	if c <= t.loaded.chars {
		return t.loaded.origin(c)
	}
	s := t.spanOf(c)
	return s.op, s.offset + uint32(c-s.base), s.n - uint32(c-s.base)
}

// anchorOf returns the replica-independent id of a char.
func (t *Text) anchorOf(c char) op.Anchor {
	i, offset, _ := t.origin(c)
	return op.Anchor{Op: *t.id(i), Offset: offset}
}
