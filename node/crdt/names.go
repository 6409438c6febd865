package crdt

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// span says which insertion the chars from base on come from.
type span struct {
	base char
	pending
	offset, n uint32
}

// stride is how far apart the chars are whose spans are noted.
const stride = 8

// charOf is the char of a name; 0 if it is not here.
func (t *Text) charOf(a *op.Anchor) char {
	i, ok := t.find(&a.Op)
	if !ok {
		return 0
	}
	return t.op(i).char(a.Offset)
}

// char is the one at an offset; 0 if it is not here.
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

// spanOf is the span of a char that came since the text was loaded.
func (t *Text) spanOf(c char) *span {
	k := t.spanAt[(c-t.past.chars-1)/stride]
	for uint32(c-t.spans[k].base) >= t.spans[k].n {
		k++
	}
	return &t.spans[k]
}

func (t *Text) edit(s pending) *op.TextEdit {
	return &t.op(s.op).op.Mutations[s.mutation].Edits[s.edit]
}

// origin tells where a char comes from: the operation, its offset there, and how many chars from it on are next to each other
// there too.
func (t *Text) origin(c char) (i, offset, n uint32) {
	if c <= t.past.chars {
		return t.past.origin(c)
	}
	s := t.spanOf(c)
	return s.op, s.offset + uint32(c-s.base), s.n - uint32(c-s.base)
}

// nameOf is what replicas call a char.
func (t *Text) nameOf(c char) op.Anchor {
	i, offset, _ := t.origin(c)
	return op.Anchor{Op: *t.id(i), Offset: offset}
}
