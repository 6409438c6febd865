package crdt

import (
	"cmp"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// waiting holds insertions by the character that each waits for: a list of them for each such character. Nothing is ever removed
// from it but all at once, when nobody waits any more.
//
// Operations that came shuffled lie all over memory, and to let one follow the other would miss the cache at each look into them.
// So a waiter has all that it takes to join, and the list for an operation's first character, which is the only one of a
// keystroke, begins at the operation as soon as that is here.
type waiting struct {
	gaps    []gap // other characters that are not here, or were not
	at      Table // of gaps
	waiters []insertion
	gone    int // waiters that wait no more
}

type gap struct {
	id     op.ID
	offset uint32
	last   uint32 // waiter, plus one
}

// pending names an edit that inserts.
type pending struct {
	op       uint32
	mutation uint8
	edit     uint16
}

// insertion is one on its way into the text.
type insertion struct {
	pending
	offset, n   uint32 // none once it waits no more
	left, right char   // it waits for the first that is missing
	before      uint32 // that waits for the same, plus one
}

// missing stands for an origin that was not found yet.
const missing = ^char(0)

func (p pending) insertion(e *op.TextEdit) insertion {
	return insertion{pending: p, offset: e.Offset, n: e.N, left: missing, right: missing}
}

func (w *waiting) idle() bool { return len(w.waiters) == 0 }

// all lists the insertions that wait.
func (w *waiting) all() (list []pending) {
	for _, x := range w.waiters {
		if x.n > 0 {
			list = append(list, x.pending)
		}
	}
	return list
}

func (p pending) compare(q pending) int {
	return cmp.Or(cmp.Compare(p.op, q.op), cmp.Compare(p.mutation, q.mutation), cmp.Compare(p.edit, q.edit))
}

func hashOfName(id *op.ID, offset uint32) uint64 { return Hash(id) + uint64(offset)*0x9e3779b97f4a7c15 }

// list is where the list of a gap begins; nil if there is no such gap.
func (w *waiting) list(id *op.ID, offset uint32) *uint32 {
	if i, ok := w.at.Find(hashOfName(id, offset), func(i uint32) bool { return w.gaps[i].offset == offset && w.gaps[i].id == *id }); ok {
		return &w.gaps[i].last
	}
	return nil
}

// wait lets an insertion wait for a character of an operation, which is nil if it is not here.
func (w *waiting) wait(p *insertion, a *op.Anchor, of *textOp) {
	var last *uint32
	if of != nil && a.Offset == 0 {
		last = &of.waiter
	} else if last = w.list(&a.Op, a.Offset); last == nil {
		w.gaps = push(w.gaps, gap{id: a.Op, offset: a.Offset})
		w.at.Add(hashOfName(&a.Op, a.Offset), func(i uint32) uint64 { return hashOfName(&w.gaps[i].id, w.gaps[i].offset) })
		last = &w.gaps[len(w.gaps)-1].last
	}
	p.before = *last
	w.waiters = push(w.waiters, *p)
	*last = uint32(len(w.waiters))
}

// come empties the list of those that waited for c, if there is one, and appends them to the ready ones.
func (w *waiting) come(ready []insertion, last *uint32, c char) []insertion {
	for ; last != nil && *last != 0; w.gone++ {
		x := &w.waiters[*last-1]
		if x.left == missing {
			x.left = c
		} else {
			x.right = c
		}
		ready = append(ready, *x)
		*last, x.n = x.before, 0
	}
	if w.gone == len(w.waiters) {
		*w = waiting{}
	}
	return ready
}
