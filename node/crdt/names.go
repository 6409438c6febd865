package crdt

import (
	"slices"
	"sort"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// span says which insertion the chars from base on come from.
type span struct {
	base char
	pending
}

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
	if last := &t.spans[len(t.spans)-1]; last.base <= c { // where somebody types on
		return last
	}
	return &t.spans[sort.Search(len(t.spans), func(k int) bool { return t.spans[k].base > c })-1]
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
	e := t.edit(s.pending)
	return s.op, e.Offset + uint32(c-s.base), e.N - uint32(c-s.base)
}

// nameOf is what replicas call a char.
func (t *Text) nameOf(c char) op.Anchor {
	i, offset, _ := t.origin(c)
	return op.Anchor{Op: *t.id(i), Offset: offset}
}
