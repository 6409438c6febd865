package layout

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The migration brings each record into the state that the window requires: in both formats while it is open (expand),
// and only in format 2 afterwards (contract). It keeps no progress on the disk. What is left follows from the records that
// a boot finds, and each step is one transaction, so the migration can stop anywhere and never copies a record twice.
const (
	stepRecords = limits.MigrationRecords // records that one step copies, at most
	stepBytes   = 256 << 10               // their size; a single record may exceed it
	stepDeletes = 256                     // format 1 copies that one step deletes, at most

	maxSaveInterval = time.Minute // between two writes of the window's running time
)

type migration struct {
	queue    []*record // records that may need work, in order
	running  bool      // its beginning has been noted, and its end has not
	inFlight bool      // a step is being committed
	failed   bool      // the last one failed
	limit    int       // records in the next step
	savedAt  time.Duration
}

// pending reports whether a record is not stored as the window requires.
func (l *Layout) pending(r *record) bool {
	if l.stamp.open {
		return r.format1 != r.format2() && !r.spare
	}
	return r.format1
}

// redundant reports whether a record's key of format 1 can be deleted without writing anything.
func (l *Layout) redundant(r *record) bool { return !l.stamp.open && (r.format2() || r.spare) }

// plan queues the records that need work. Those that only lose a copy come first, since that makes room for the others.
func (l *Layout) plan(all []*record) {
	var deletes, copies []*record
	for _, r := range all {
		switch {
		case !l.pending(r) && r.busy == 0:
		case l.redundant(r):
			deletes = append(deletes, r)
		default:
			copies = append(copies, r)
		}
	}
	l.migration.queue, l.migration.limit = append(deletes, copies...), stepRecords
	if len(l.migration.queue) == 0 {
		l.records.restAll(all)
	}
}

// Room reports whether the disk has room for so many more bytes, as far as is known. If they are for a move, as many
// will be deleted.
type Room func(bytes int, move bool) bool

// Idle reports whether Migrate has nothing to do in this boot.
func (l *Layout) Idle() bool {
	m := &l.migration
	isMigrating := len(m.queue) > 0 || m.running || m.inFlight
	needsStamp := !l.stamp.stored && l.records.count() > 0
	return !l.stamp.open && !isMigrating && !l.marks.remains1 && !needsStamp
}

// Migrate closes the window when it is due, and returns the next step of the migration, if there is one. now is the
// monotonic time since the boot. Unless the layout is then Idle, call Migrate again after wait.
func (l *Layout) Migrate(now time.Duration, fits Room, out *step.Effects) (c Commit, wait time.Duration) {
	m, s := &l.migration, &l.stamp
	if m.inFlight {
		return c, timing.MigrationStep
	}
	if m.failed {
		m.failed = false
		return c, timing.Retry
	}
	if s.open && s.elapsed >= s.window-now {
		s.open, s.stored = false, false
		out.Note(step.NoteDisk).Text = step.DiskWindowClosed
		l.plan(l.records.activateAll())
	}
	for len(m.queue) > 0 && m.queue[0].busy == 0 && !l.pending(m.queue[0]) {
		m.queue = m.queue[1:]
	}
	l.noteProgress(out)
	wait = timing.MigrationStep
	if !l.copyRecords(&c, fits) {
		wait = timing.Retry
	}
	if !s.open && len(m.queue) == 0 && l.marks.remains1 {
		c.Delete, l.marks.remains1 = append(c.Delete, markKey), false // if this fails, the next boot repeats it
	}
	if interval := max(timing.MigrationStep, min(s.window/8, maxSaveInterval)); s.open {
		if now >= m.savedAt+interval {
			c.Put, m.savedAt = append(c.Put, s.elapsedRecord(now)), now
		}
		if len(m.queue) == 0 {
			wait = min(m.savedAt+interval-now, s.window-s.elapsed-now)
		}
	}
	if len(c.Put)+len(c.Delete) > 0 || l.records.count() > 0 {
		s.put(&c)
	}
	c.step = len(c.Put)+len(c.Delete) > 0
	m.inFlight = c.step
	return c, wait
}

// noteProgress notes the beginning and the end of the migration.
func (l *Layout) noteProgress(out *step.Effects) {
	m := &l.migration
	if m.running == (len(m.queue) > 0) {
		return
	}
	n := out.Note(step.NoteDisk)
	if m.running = !m.running; m.running {
		n.Text, n.N = step.DiskMigrating, int64(len(m.queue))
	} else {
		n.Text, m.queue = step.DiskMigrated, nil
		l.records.restAll(l.records.activateAll())
	}
}

// copyRecords adds the next records of the queue to a commit. It passes over those that the journal is changing. The
// result is false if there is no room for the first.
func (l *Layout) copyRecords(c *Commit, fits Room) (room bool) {
	m := &l.migration
	copies, bytes, room := 0, 0, true
	for _, r := range m.queue {
		if r.busy > 0 || !l.pending(r) {
			continue
		}
		if l.redundant(r) {
			c.Delete = append(c.Delete, r.key)
			if c.add(change{record: r, own: r.own, keepsFound: true}); len(c.changes) == stepDeletes {
				break
			}
			continue
		}
		size := l.Bytes("", len(r.value))
		if copies == m.limit || copies > 0 && bytes+size > stepBytes || len(c.changes) > copies {
			break
		}
		if !fits(bytes+size+l.Overhead(), !l.stamp.open) {
			room = copies > 0
			break
		}
		l.put(c, step.Record{Key: r.key, Value: r.value}, r.number)
		copies, bytes = copies+1, bytes+size
	}
	if copies > 0 && !l.marks.stored {
		l.putMarks(c)
	}
	return room
}

// done takes the outcome of a step. After the window, a step that the disk refused is repeated with fewer records, since
// moving them needs only a little room. Within it, the copies would keep that room, so it is left to the user.
func (m *migration) done(succeeded, open bool) {
	m.inFlight, m.failed = false, !succeeded
	if succeeded {
		m.limit = min(2*m.limit, stepRecords)
	} else if !open {
		m.limit = max(1, m.limit/4)
	}
}
