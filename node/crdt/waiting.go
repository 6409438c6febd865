package crdt

import (
	"cmp"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// waiting holds insertions by the character that each waits for: a list of them for each such character. Nothing is ever removed
// from it but all at once, when nobody waits any more.
type waiting struct {
	gaps    []gap // characters that are not here, or were not
	at      Table // of gaps
	waiters []waiter
	gone    int // waiters that wait no more
}

type gap struct {
	hash   uint64 // of id and offset
	id     *op.ID // inside an operation
	offset uint32
	last   uint32 // waiter, plus one
}

// insertion is a pending one with what it says at hand. Operations that came shuffled lie all over memory, and the way from a
// number to its operation, its mutation and its edit would miss the cache at each step.
type insertion struct {
	pending
	id   *op.ID
	says *op.TextEdit
}

type waiter struct {
	insertion
	before uint32 // that waits for the same, plus one
}

func (w *waiting) idle() bool { return len(w.waiters) == 0 }

// all lists the insertions that wait.
func (w *waiting) all() (list []pending) {
	for i := range w.gaps {
		for last := w.gaps[i].last; last != 0; last = w.waiters[last-1].before {
			list = append(list, w.waiters[last-1].pending)
		}
	}
	return list
}

func (p pending) compare(q pending) int {
	return cmp.Or(cmp.Compare(p.op, q.op), cmp.Compare(p.mutation, q.mutation), cmp.Compare(p.edit, q.edit))
}

func hashOfName(id *op.ID, offset uint32) uint64 { return Hash(id) + uint64(offset)*0x9e3779b97f4a7c15 }

func (w *waiting) find(id *op.ID, offset uint32) (uint32, bool) {
	return w.at.Find(hashOfName(id, offset), func(i uint32) bool { return w.gaps[i].offset == offset && *w.gaps[i].id == *id })
}

// wait lets an insertion wait for a character. The anchor must stay as it is.
func (w *waiting) wait(p insertion, a *op.Anchor) {
	i, known := w.find(&a.Op, a.Offset)
	if !known {
		i = uint32(len(w.gaps))
		w.gaps = push(w.gaps, gap{hash: hashOfName(&a.Op, a.Offset), id: &a.Op, offset: a.Offset})
		w.at.Add(w.gaps[i].hash, func(i uint32) uint64 { return w.gaps[i].hash })
	}
	w.waiters = push(w.waiters, waiter{p, w.gaps[i].last})
	w.gaps[i].last = uint32(len(w.waiters))
}

// come appends those that waited for a character that is here now: they wait no more.
func (w *waiting) come(list []insertion, id *op.ID, offset uint32) []insertion {
	i, known := w.find(id, offset)
	if !known {
		return list
	}
	last := w.gaps[i].last
	for w.gaps[i].last = 0; last != 0; last = w.waiters[last-1].before {
		list = append(list, w.waiters[last-1].insertion)
		w.gone++
	}
	if w.gone == len(w.waiters) {
		*w = waiting{}
	}
	return list
}
