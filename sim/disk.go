package sim

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// disk is a host's storage, with the semantics of IndexedDB. Transactions are atomic and complete in the order issued.
// A failed transaction aborts those pending behind it. A relaxed transaction survives a tab crash, but survives power
// loss only once it has been flushed.
type disk struct {
	store  store
	broken bool // all commits fail until the next boot
	stall  stall

	quotaRule
	limits       []quotaLimit
	garbage      []garbage // in the order in which it is reclaimed
	garbageBytes int

	idleAt  time.Duration // when all issued transactions will have completed
	pending []transaction
	undo    []undo // undo log of the transactions that power loss would roll back, oldest first
}

type transaction struct {
	step.Commit
	doneAt  time.Duration
	aborted bool
}

// spareUndos is the spare capacity that an undo log may always keep.
const spareUndos = 16

// undo is the state of a record before a transaction that is not yet flushed.
type undo struct {
	at      time.Duration // when the transaction completed
	key     string
	old     []byte
	existed bool
}

// issue queues a transaction and returns its completion time. The Put and Delete lists are copied, because the process
// may reuse them after the step. The bytes are shared.
func (d *disk) issue(now time.Duration, c *step.Commit, p *DiskProfile) time.Duration {
	t := transaction{Commit: *c}
	t.Put, t.Delete = slices.Clone(c.Put), slices.Clone(c.Delete)
	took := p.Relaxed
	if c.Strict {
		took = p.Strict
	}
	for i := range c.Put {
		took += time.Duration(len(c.Put[i].Key)+len(c.Put[i].Value)) * p.PerByte
	}
	d.idleAt = max(d.idleAt, now) + took
	t.doneAt = d.idleAt
	d.pending = append(d.pending, t)
	return d.idleAt
}

// complete applies or fails the oldest pending transaction.
func (d *disk) complete(now time.Duration, flush time.Duration) step.Committed {
	t := d.pending[0]
	d.pending = popFront(d.pending)
	out := step.Committed{ID: t.ID, Strict: t.Strict}
	d.flushUpTo(now - flush)
	switch {
	case d.broken:
		out.Err = step.DiskFailed
	case t.aborted:
		out.Err = step.Aborted
	case d.quota > 0 && d.exceeds(now, &t):
		out.Err = step.QuotaExceeded
	}
	if out.Err != 0 {
		for i := range d.pending {
			d.pending[i].aborted = true
		}
		return out
	}
	d.undo = slices.Grow(d.undo, len(t.Delete)+len(t.Put))
	for _, k := range t.Delete {
		if old, had := d.store.delete(k); had {
			d.undo = append(d.undo, undo{now, k, old, true})
		}
	}
	for _, r := range t.Put {
		old, had := d.store.put(r.Key, r.Value)
		d.undo = append(d.undo, undo{now, r.Key, old, had})
	}
	if t.Strict {
		d.undo = nil
	}
	return out
}

// growth returns the number of bytes by which a transaction would enlarge the store.
func (d *disk) growth(t *transaction) int {
	size := map[string]int{} // size of each affected record after the transaction
	before := 0
	touch := func(k string, n int) {
		if _, seen := size[k]; !seen && len(d.store.blocks) > 0 {
			if i, at, ok := d.store.find(k); ok {
				before += len(k) + len(d.store.blocks[i][at].value)
			}
		}
		size[k] = n
	}
	for _, k := range t.Delete {
		touch(k, 0)
	}
	for _, r := range t.Put {
		touch(r.Key, len(r.Key)+len(r.Value))
	}
	for _, r := range t.Put {
		before -= size[r.Key]
		size[r.Key] = 0
	}
	return -before
}

// flushUpTo drops the undo entries of transactions that completed by the given time, making them durable.
func (d *disk) flushUpTo(by time.Duration) {
	n := 0
	for n < len(d.undo) && d.undo[n].at <= by {
		n++
	}
	if n > 0 {
		d.undo = slices.Delete(d.undo, 0, n)
		if cap(d.undo) > 4*len(d.undo)+spareUndos { // release the memory left over from a large catch-up
			d.undo = append([]undo(nil), d.undo...)
		}
	}
}

// crash discards uncommitted transactions and, on power loss, rolls back unflushed ones. It returns what was lost.
func (d *disk) crash(now time.Duration, mode CrashMode, flush time.Duration) (records, bytes int64) {
	for _, t := range d.pending {
		records += int64(len(t.Put) + len(t.Delete))
		for _, r := range t.Put {
			bytes += int64(len(r.Key) + len(r.Value))
		}
	}
	d.pending = nil
	if mode == PowerLoss {
		d.flushUpTo(d.lastWorked(now) - flush)
		d.undoGarbage()
		for _, u := range slices.Backward(d.undo) {
			var lost []byte
			if u.existed {
				lost, _ = d.store.put(u.key, u.old)
			} else {
				lost, _ = d.store.delete(u.key)
			}
			records++
			bytes += int64(len(u.key) + len(lost))
		}
		d.undo = nil
	}
	return records, bytes
}

// wipe erases the disk and returns what was lost.
func (d *disk) wipe() (records, bytes int64) {
	records, bytes = int64(d.store.count), int64(d.store.bytes)
	d.store, d.undo, d.garbage, d.garbageBytes = store{}, nil, nil, 0
	return records, bytes
}

// boot resets the disk's volatile state for a new boot.
func (d *disk) boot() {
	d.broken, d.idleAt, d.pending = false, d.stall.end, nil
}
