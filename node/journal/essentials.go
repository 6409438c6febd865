package journal

import (
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A node that is over its budget leaves operations off its disk, and after a restart its user's own wait for those. To show
// them anyway it needs the essential operations:
//   - those that govern the space, such as rights and keys;
//   - those that these and the local ones name, directly or not, such as the channel of a message;
//   - the first of each of their chains, which names the author.
//
// While the quota is known they are pinned, up to essentialMark. That happens long before the budget is reached, since a
// quota may fall between two boots, and nobody can tell what a sealed operation names until its user has signed in.
const essentialMark = 7 // eighths of the quota

// Reader reads the bodies of operations for the journal, which cannot decrypt them.
type Reader interface {
	// Governs reports whether an entry decides who may read or write.
	Governs(*Log, *Entry) bool
	// Names returns the operations that one refers to, which is admitted or has just been signed.
	Names(*Log, *op.Operation) []op.ID
}

// essentials tracks the essential operations of all logs.
type essentials struct {
	reader   Reader // nil in a release that keeps none
	sets     map[*Log]*essentialSet
	unpinned []essential
}

// essential is an entry that has yet to be pinned.
type essential struct {
	log      *Log
	entry    *Entry
	reported bool // a note has said that there is no room for it
}

// essentialSet is the part of essentials that belongs to one log.
type essentialSet struct {
	examined int    // the entries before this index were asked whether they are essential in themselves
	marked   bitset // the essential entries
	followed bitset // those of them whose names are marked too
}

// KeepEssentials makes a journal with a budget keep the essential operations.
func (j *Journal) KeepEssentials(r Reader) { j.essentials.reader = r }

func (x *essentials) of(l *Log) *essentialSet {
	if x.sets == nil {
		x.sets = map[*Log]*essentialSet{}
	}
	if x.sets[l] == nil {
		x.sets[l] = &essentialSet{}
	}
	return x.sets[l]
}

// Reread makes the journal look for a log's essential operations again. Call it when more of them may have become readable.
func (j *Journal) Reread(l *Log) {
	set := j.essentials.of(l)
	set.examined, set.followed = 0, nil
}

func (j *Journal) keepsEssentials() bool { return j.essentials.reader != nil && j.budget.known() }

// IsLocal reports whether an operation was signed with a device key of this disk.
func (j *Journal) IsLocal(o *op.Operation) bool {
	return j.ownsDevice(o.Device, op.KeyOf(j.signer.Device()))
}

// findEssentials examines the entries that were admitted since the last call.
func (j *Journal) findEssentials() {
	for _, l := range j.logs {
		set := j.essentials.of(l)
		for _, e := range l.Entries[set.examined:] {
			if j.IsLocal(e.Op) || j.essentials.reader.Governs(l, e) {
				j.keep(l, []op.ID{e.Op.ID})
			}
		}
		set.examined = len(l.Entries)
	}
}

// keep marks some operations as essential, and all that they name.
func (j *Journal) keep(l *Log, ids []op.ID) {
	set := j.essentials.of(l)
	for ; len(ids) > 0; ids = ids[1:] {
		e, admitted := l.Get(ids[0])
		if !admitted || set.followed.has(e.Index) {
			continue
		}
		set.followed.set(e.Index)
		j.markEssential(l, l.Entries[l.Line(e.Chain)[0]])
		j.markEssential(l, e)
		ids = append(ids, j.essentials.reader.Names(l, e.Op)...)
	}
}

func (j *Journal) markEssential(l *Log, e *Entry) {
	set := j.essentials.of(l)
	if e.Index > 0 && !set.marked.has(e.Index) { // the configuration supplies the genesis
		set.marked.set(e.Index)
		j.essentials.unpinned = append(j.essentials.unpinned, essential{log: l, entry: e})
	}
}

// pinEssentials pins the essential entries that fit, and reports whether there were any. A flush must follow.
func (j *Journal) pinEssentials(out *step.Effects) (pinned bool) {
	if !j.keepsEssentials() {
		return false
	}
	j.findEssentials()
	if len(j.essentials.unpinned) == 0 {
		return false
	}
	b := &j.budget
	room := b.mark(essentialMark) - b.Usage - b.unconfirmed(out) - j.disk.pinnedUnwritten()
	left := j.essentials.unpinned[:0]
	for _, x := range j.essentials.unpinned {
		size := j.disk.recordSize(len(x.entry.Op.Bytes))
		switch {
		case x.entry.record&1 == 1:
		case size <= room:
			j.Secure(x.log, x.entry)
			room -= size
			pinned = true
		default:
			x.report(out)
			left = append(left, x)
		}
	}
	j.essentials.unpinned = left
	return pinned
}

// report notes once that there is no room to pin an entry.
func (x *essential) report(out *step.Effects) {
	if !x.reported {
		n := out.Note(step.NoteWithheld)
		n.Op, n.N = x.entry.Op.ID, step.WithheldPin
	}
	x.reported = true
}

// essentialRecords returns the numbers of the records that hold essential entries which are not pinned.
func (j *Journal) essentialRecords() map[uint32]bool {
	if j.keepsEssentials() {
		j.findEssentials()
	}
	records := map[uint32]bool{}
	for _, x := range j.essentials.unpinned {
		records[x.entry.record] = true
	}
	return records
}

// WaitingOnDisk returns the number of operations that were found on the disk, and still wait for ancestors.
func (l *Log) WaitingOnDisk() int { return l.buffer.stored }

// BeyondGaps returns these operations, ascending by id. An earlier boot admitted each of them.
func (l *Log) BeyondGaps() (ops []*op.Operation) {
	for _, id := range slices.SortedFunc(maps.Keys(l.buffer.waiting), op.ID.Compare) {
		if w := l.buffer.waiting[id]; w.stored {
			ops = append(ops, w.op)
		}
	}
	return ops
}
