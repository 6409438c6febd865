package journal

import "github.com/lifegraph-os/lgos-sim/node/step"

// MayPromise reports whether the budget has room for a receipt: to pin the entry, and to write those of its ancestors that are not
// on the disk, since it cannot be applied without them. If so, the next flush writes these. If not, it says so in a note.
func (j *Journal) MayPromise(e *Entry, out *step.Effects) bool {
	b := &j.budget
	if !b.known() {
		return true
	}
	isPinned := e.record&1 == 1 || e.Strict()
	pinFits := isPinned || j.disk.recordSize(len(e.Op.Bytes))+j.disk.pinnedUnwritten() <= b.sharedRoom(out)
	if pinFits && j.reserveAncestors(j.Log(e.Op.Space), e, out) {
		return true
	}
	n := out.Note(step.NoteWithheld)
	n.Op, n.N = e.Op.ID, step.WithheldReceipt
	return false
}

// reserveAncestors reports whether the unwritten ancestors of an entry fit among the unpinned records, and if so exempts them from
// the budget. They get no more room than other copies: that would only cause the eviction of older ancestors.
func (j *Journal) reserveAncestors(l *Log, e *Entry, out *step.Effects) bool {
	b := &j.budget
	var ancestors []*Entry
	room := b.copyRoom(out)
	for _, x := range j.disk.unwritten {
		isCopy := x.log == l && x.entry.record&1 == 0
		if !isCopy || x.entry.Index >= e.Index || !l.Before(x.entry.Index, e.Index) {
			continue
		}
		room -= j.disk.recordSize(len(x.entry.Op.Bytes))
		if !b.reserved[x.entry] && (room < 0 || b.noCopies) {
			return false
		}
		ancestors = append(ancestors, x.entry)
	}
	if b.reserved == nil {
		b.reserved = map[*Entry]bool{}
	}
	for _, ancestor := range ancestors {
		b.reserved[ancestor] = true
	}
	return true
}
