package tasks

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
)

// The output of a graph job, and the input and output of an agent's job, may quote any text that the requester had. So it forgets
// such a task when its space has erased more text. An open one goes when it ends, or at a restart.

// erasureLimit is the number of its space's erased payloads from which on a task is forgotten. It is 0 if the task is always kept.
type erasureLimit uint64

// nextErasure returns the limit of a task that is derived from a space now.
func (ts *Tasks) nextErasure(l *journal.Log) erasureLimit {
	if l.Charter().Voters.IsZero() {
		return 0
	}
	return erasureLimit(ts.cfg.Host.CountErased(l) + 1)
}

// mayQuoteErased reports whether a space has reached the limit of one of its tasks.
func (ts *Tasks) mayQuoteErased(l *journal.Log, limit erasureLimit) bool {
	return limit != 0 && erasureLimit(ts.cfg.Host.CountErased(l)) >= limit
}

// Erased must be called when a space has erased payloads. It forgets the finished tasks and the known answers that may quote them.
// Open ones may need a newer version.
func (ts *Tasks) Erased(l *journal.Log) {
	for _, t := range ts.open {
		if t.space.log == l && t.pin.outdatedAt != 0 {
			ts.touch(t)
		}
	}
	isOutdated := func(t *task) bool { return t.space.log == l && ts.mayQuoteErased(l, t.forgetAt) }
	ts.kept = slices.DeleteFunc(ts.kept, func(t *task) bool {
		if !isOutdated(t) {
			return false
		}
		ts.keptBytes -= t.bytes()
		ts.forgetTask(t)
		return true
	})
	ts.lockedRecords = slices.DeleteFunc(ts.lockedRecords, func(r lockedRecord) bool {
		if r.Space != l.ID || !ts.mayQuoteErased(l, r.ForgetAt) {
			return false
		}
		ts.deletes = append(ts.deletes, sealedPrefix+r.key)
		ts.dirty = true
		return true
	})
	for _, s := range ts.spaces {
		if s.directory != nil {
			s.known = slices.DeleteFunc(s.known, func(k *knownAnswer) bool { return isOutdated(k.ruling.task) })
		}
	}
}
