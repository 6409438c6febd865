package journal

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Keep is like Secure for callers that call Sync next. It does not rewrite an entry that is already pinned.
func (j *Journal) Keep(l *Log, e *Entry) {
	if e.record&1 == 0 {
		j.Secure(l, e)
	}
}

// Sync makes all received operations safe from power loss, using group commit (DeWitt et al., SIGMOD 1984): calls made
// while one such transaction is in flight share the next, which is issued when the disk next responds.
func (j *Journal) Sync(out *step.Effects) {
	d := &j.disk
	d.needStrict = true
	if d.grouped = slices.ContainsFunc(d.inFlight, func(c commit) bool { return c.id == d.syncing }); !d.grouped {
		j.Flush(true, out)
		d.syncing = commitTag | d.commits
	}
}

// syncGroup issues the commit that Sync deferred, unless another transaction has covered it.
func (j *Journal) syncGroup(out *step.Effects) {
	d := &j.disk
	if d.grouped && d.needStrict {
		d.syncing = 0
		j.Sync(out)
	}
	d.grouped = false
}
