package sim

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// DiskLimit is a storage quota that a fault imposes on a host.
type DiskLimit struct {
	Room int // free bytes when the limit begins

	// Reclaim, if not 0, selects Chromium's rule: the check counts all of a transaction's puts and gives no credit for
	// its deletes, and the space of a deleted or overwritten record stays in use for this long.
	Reclaim time.Duration

	Reported bool // the process sees the quota in its step.Estimate
}

// quotaLimit is a DiskLimit in force.
type quotaLimit struct {
	DiskLimit
	window, quota int
}

// quotaRule is the combined effect of a host's own quota and of the limits in force. A cause is a fault window, from 1,
// or 0 for the host's own quota.
type quotaRule struct {
	quota, quotaCause       int // the lowest quota; 0 means none
	reported, reportedCause int // the lowest quota that the process may see
	reclaim                 time.Duration
	reclaimCause            int
}

// garbage is the space that a transaction freed, and that counts against the quota until a given time.
type garbage struct {
	until time.Duration
	bytes int
	at    time.Duration // when the transaction completed
}

// LimitDisk puts a quota on a host's disk until the fault window ends. A transaction that would exceed it fails, and so
// do those issued after it that are still pending.
func (w *World) LimitDisk(h HostID, l DiskLimit) {
	d := &w.hosts[h].ensureExtra().disk
	w.markAffected(h)
	d.limits = append(d.limits, quotaLimit{l, w.cause, max(1, d.usage(w.now)+l.Room)})
	d.updateQuota(w.cfg.Seats[h-1].Quota)
}

// updateQuota derives the rule from the host's own quota and those of active faults.
func (d *disk) updateQuota(hostQuota int) {
	d.quotaRule = quotaRule{quota: hostQuota}
	for _, f := range d.limits {
		if d.quota == 0 || f.quota < d.quota {
			d.quota, d.quotaCause = f.quota, f.window
		}
		if f.Reported && (d.reported == 0 || f.quota < d.reported) {
			d.reported, d.reportedCause = f.quota, f.window
		}
		if f.Reclaim > d.reclaim {
			d.reclaim, d.reclaimCause = f.Reclaim, f.window
		}
	}
	if d.reclaim == 0 {
		d.garbage, d.garbageBytes = nil, 0
	}
}

// usage returns the bytes that count against the quota.
func (d *disk) usage(now time.Duration) int {
	for len(d.garbage) > 0 && d.garbage[0].until <= now {
		d.garbageBytes -= d.garbage[0].bytes
		d.garbage = d.garbage[1:]
	}
	return d.store.bytes + d.garbageBytes
}

// exceeds reports whether the quota refuses a transaction. One that needs no space always passes.
func (d *disk) exceeds(now time.Duration, t *transaction) bool {
	if d.reclaim == 0 {
		return d.exceedsWithCredit(t)
	}
	more := t.putBytes()
	return more > 0 && d.usage(now)+more > d.quota
}

// exceedsWithCredit is exceeds for a disk that frees space at once.
func (d *disk) exceedsWithCredit(t *transaction) bool {
	more := d.growth(t)
	return more > 0 && d.store.bytes+more > d.quota
}

func (t *transaction) putBytes() (n int) {
	for _, r := range t.Put {
		n += len(r.Key) + len(r.Value)
	}
	return n
}

// retain keeps freed space in use for the reclaim delay.
func (d *disk) retain(now time.Duration, bytes int) {
	g := garbage{time.Duration(saturatingAdd(now, d.reclaim)), bytes, now}
	i := len(d.garbage)
	for i > 0 && d.garbage[i-1].until > g.until { // a window with a longer delay has ended
		i--
	}
	d.garbage, d.garbageBytes = slices.Insert(d.garbage, i, g), d.garbageBytes+bytes
}

// undoGarbage forgets the garbage of the transactions that a power loss rolls back, since their records are live again.
func (d *disk) undoGarbage() {
	d.garbage = slices.DeleteFunc(d.garbage, func(g garbage) bool {
		undone := len(d.undo) > 0 && g.at >= d.undo[0].at
		if undone {
			d.garbageBytes -= g.bytes
		}
		return undone
	})
}

// estimate returns what the process learns of its quota.
func (w *World) estimate(d *disk) step.Estimate {
	if d.reported == 0 {
		return step.Estimate{}
	}
	w.count(d.reportedCause, "quotas reported", 1)
	return step.Estimate{Quota: int64(d.reported), Usage: int64(d.usage(w.now))}
}

// completeCommit completes a disk's oldest transaction, and counts the effects of its limits in the ledger.
func (w *World) completeCommit(d *disk) step.Committed {
	t, before := d.pending[0], d.store.bytes
	done := d.complete(w.now, w.cfg.Disk.Flush)
	if done.Err != 0 && d.quotaCause > 0 {
		w.count(d.quotaCause, "commits refused", 1)
	}
	switch {
	case d.reclaim == 0:
	case done.Err == step.QuotaExceeded && !d.exceedsWithCredit(&t):
		w.count(d.reclaimCause, "commits refused for unreclaimed space", 1)
	case done.Err == 0:
		if freed := before + t.putBytes() - d.store.bytes; freed > 0 {
			d.retain(w.now, freed)
			w.count(d.reclaimCause, "bytes reclaimed late", int64(freed))
		}
	}
	done.Storage = w.estimate(d)
	return done
}
