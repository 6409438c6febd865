package journal

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// MissingAncestor returns an ancestor that has not arrived, and for which the causal buffer holds an operation. It reports false if
// the operation is not in the buffer.
func (l *Log) MissingAncestor(id op.ID) (ancestor op.ID, isBuffered bool) {
	isAbsent := func(parent op.ID) bool {
		_, isAdmitted := l.Number(parent)
		return parent != op.ID{} && !isAdmitted
	}
	for ancestor = id; l.Waiting(ancestor); {
		o := l.buffer.waiting[ancestor].op
		parents := append([]op.ID{o.Prev}, o.Deps...)
		i := slices.IndexFunc(parents, isAbsent)
		if i < 0 {
			break
		}
		ancestor = parents[i]
	}
	return ancestor, ancestor != id
}

// LacksRoomToPromise reports whether MayPromise would refuse an entry between two steps.
func (j *Journal) LacksRoomToPromise(l *Log, e *Entry) bool {
	return j.budget.known() && !j.hasRoomToPromise(l, e, new(step.Effects))
}
