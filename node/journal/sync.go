package journal

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Keep is Secure for those who call Sync next: what is written so that others may rest on it is not written again.
func (j *Journal) Keep(l *Log, e *Entry) {
	if e.record&1 == 0 {
		j.Secure(l, e)
	}
}

// Sync has all that was received made safe from a loss of power, by group commit (DeWitt et al., SIGMOD 1984): all who call
// while one such transaction is on its way share the next, which is issued with the disk's next answer.
func (j *Journal) Sync(out *step.Effects) {
	d := &j.disk
	d.strict = true
	if d.grouped = slices.ContainsFunc(d.flying, func(c commit) bool { return c.id == d.syncing }); !d.grouped {
		j.Flush(true, out)
		d.syncing = commitTag | d.commits
	}
}

// syncGroup issues what Sync held back, unless another transaction has taken it along.
func (j *Journal) syncGroup(out *step.Effects) {
	d := &j.disk
	if d.grouped && d.strict {
		d.syncing = 0
		j.Sync(out)
	}
	d.grouped = false
}
