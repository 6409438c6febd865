package journal

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// An operation cannot be applied without its ancestors, so a receipt promises its whole causal past. That past is on the disk
// before the receipt is sent, and is never evicted, not even for the user's own write: that write is only denied, while the
// promised one would be lost once the ancestors' other holders are gone, although none of its own holders has failed.
//
// Ancestors are not pinned, which would write nearly every operation twice. Log.promised marks them in memory, and a boot
// derives it from the pinned records.

// MayPromise reports whether the budget has room for a receipt: to pin the entry, and to write those of its ancestors that are not
// on the disk. If so, the next flush writes these, and all ancestors stay. If not, it says so in a note.
func (j *Journal) MayPromise(e *Entry, out *step.Effects) bool {
	l := j.Log(e.Op.Space)
	if j.budget.known() && !j.hasRoomToPromise(l, e, out) {
		n := out.Note(step.NoteWithheld)
		n.Op, n.N = e.Op.ID, step.WithheldReceipt
		return false
	}
	l.promise(e)
	if j.disk.isAheadOfAncestors(l, e) && !j.IsLocal(e.Op) {
		j.disk.pinAgain(l, e)
	}
	return true
}

func (j *Journal) hasRoomToPromise(l *Log, e *Entry, out *step.Effects) bool {
	b := &j.budget
	isPinned := e.record&1 == 1 || e.Strict()
	pinFits := isPinned || j.disk.recordSize(len(e.Op.Bytes))+j.disk.pinnedUnwritten() <= b.sharedRoom(out)
	return pinFits && j.ancestorsFit(l, e, out)
}

// ancestorsFit reports whether the unwritten ancestors of an entry fit among the unpinned records. They get no more room than
// other copies, since they can never give it back to the user.
func (j *Journal) ancestorsFit(l *Log, e *Entry, out *step.Effects) bool {
	b := &j.budget
	room := b.copyRoom(out)
	for _, x := range j.disk.unwritten {
		if x.entry.record&1 == 1 || !l.isAncestor(x.entry, e) {
			continue
		}
		room -= j.disk.recordSize(len(x.entry.Op.Bytes))
		if !x.isPromised() && (room < 0 || b.noCopies) {
			return false
		}
	}
	return true
}

// isAncestor reports whether an entry of any log is in the causal past of one of this log.
func (l *Log) isAncestor(x, e *Entry) bool {
	return x.Index < e.Index && l.Entries[x.Index] == x && l.Before(x.Index, e.Index)
}

// promise marks an entry and its ancestors. It visits each entry of the log at most once in a boot.
func (l *Log) promise(e *Entry) {
	l.promised.set(e.Index)
	stack := append(l.stack[:0], e.Index)
	for len(stack) > 0 {
		child := l.Entries[stack[len(stack)-1]]
		stack = stack[:len(stack)-1]
		for parent := range l.Causes(child) {
			if !l.promised.has(parent) {
				l.promised.set(parent)
				stack = append(stack, parent)
			}
		}
	}
	l.stack = stack
}

func (x entryWrite) isPromised() bool { return x.log.promised.has(x.entry.Index) }

// recallPromises marks what earlier boots may have promised. A pinned record does not say whether it got a receipt or is only
// essential, so all of other authors count. One that waits for ancestors has none to keep.
func (j *Journal) recallPromises() {
	for _, l := range j.logs {
		for _, e := range l.Entries {
			if e.record&1 == 1 && !j.IsLocal(e.Op) {
				l.promise(e)
			}
		}
	}
}

// promisedRecords returns the numbers of the records that hold promised entries. A pack stays whole for one of them.
func (j *Journal) promisedRecords() map[uint32]bool {
	records := map[uint32]bool{}
	for _, l := range j.logs {
		for _, e := range l.Entries {
			if l.promised.has(e.Index) {
				records[e.record&^1] = true // until its pin is written, the unpinned record is its only one
			}
		}
	}
	return records
}

// isAheadOfAncestors reports whether an entry is pinned by a record that is safe from power loss, or will be, before one of its
// ancestors is. An essential operation is pinned without them.
func (d *disk) isAheadOfAncestors(l *Log, e *Entry) bool {
	if hasPinnedRecord := e.record > 1 && e.record&1 == 1; !hasPinnedRecord {
		return false
	}
	isUnsafe := func(x *Entry) bool { return x.persistence < savedStrict && l.isAncestor(x, e) }
	for _, x := range d.unwritten {
		if x.entry.persistence == unsaved && isUnsafe(x.entry) {
			return true
		}
	}
	for _, c := range d.inFlight {
		for _, x := range c.entries {
			isLater := e.Strict() || x.number > e.record
			if isLater && isUnsafe(x.entry) {
				return true
			}
		}
	}
	return e.Strict() && (slices.ContainsFunc(d.unsynced[0], isUnsafe) || slices.ContainsFunc(d.unsynced[1], isUnsafe))
}

// pinAgain makes an entry count as pinned only after the next flush, which writes it again, with or after its ancestors.
func (d *disk) pinAgain(l *Log, e *Entry) {
	e.persistence = min(e.persistence, savedStrict)
	d.unsynced[1] = slices.DeleteFunc(d.unsynced[1], func(x *Entry) bool { return x == e })
	for _, c := range d.inFlight {
		for i := range c.entries {
			if c.entries[i].entry == e {
				c.entries[i].number &^= 1
			}
		}
	}
	if x := (entryWrite{log: l, entry: e}); !slices.Contains(d.unwritten, x) {
		d.unwritten = append(d.unwritten, x)
	}
}
