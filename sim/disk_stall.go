package sim

import "time"

// stall is the latest time in which a disk wrote nothing.
type stall struct {
	begin, end time.Duration
	cause      int
	gen        uint32 // of the evCommitted entries that are valid
}

// StallDisk keeps a host's disk from writing until the fault window ends, also across a restart. Commits wait in order, and
// relaxed ones are not flushed. Reads go on.
func (w *World) StallDisk(id HostID) {
	h := &w.hosts[id]
	d := &h.ensureExtra().disk
	from, end := max(w.now, d.stall.end), w.windowEnd()
	if end <= from {
		return
	}
	d.stall = stall{d.lastWorked(w.now), end, w.cause, d.stall.gen + 1}
	d.idleAt = max(d.idleAt, from) + end - from
	for i := range d.pending {
		d.pending[i].doneAt += end - from
		w.scheduleCommitted(id, h, d.pending[i].doneAt)
	}
}

// scheduleCommitted queues the completion of a commit.
func (w *World) scheduleCommitted(id HostID, h *host, at time.Duration) {
	s := &h.extra.disk.stall
	if w.now < s.end {
		w.count(s.cause, "commits held up", 1)
	}
	w.schedule(id, id, h.life, entry{at: int64(at), kind: evCommitted, ref: s.gen})
}

// lastWorked returns the latest time, up to now, at which the disk could write.
func (d *disk) lastWorked(now time.Duration) time.Duration {
	if now < d.stall.end {
		return d.stall.begin
	}
	return now
}
