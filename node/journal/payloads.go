package journal

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The journal admits an operation whichever payloads its copy lacks, because the proof of an erasure follows the operation in
// causal order. An entry's copy is replaced when payloads are erased, and when a peer sends missing ones that are not.

// Eraser is a Judge that also knows which payloads are erased.
type Eraser interface {
	IsErased(l *Log, p op.PayloadID) bool
}

func (j *Journal) isErased(l *Log, o *op.Operation, payload int) bool {
	eraser, ok := j.authorizer.(Eraser)
	return ok && eraser.IsErased(l, op.PayloadOf(o.ID, payload))
}

// Erase drops an entry's erased payloads from memory, and has Scrub drop them from the disk.
func (j *Journal) Erase(l *Log, e *Entry, out *step.Effects) {
	o := e.Op
	erased := j.store.WithPayloads(o, func(i int) []byte {
		if j.isErased(l, o, i) {
			return nil
		}
		return o.Payloads[i].Bytes
	})
	if erased != o {
		j.replace(l, e, erased, out)
	}
	if erased != o && e.record > 1 || j.disk.scrub.copies[o.ID] != nil {
		j.disk.scrub.entries = append(j.disk.scrub.entries, entryWrite{log: l, entry: e})
	}
}

// complete takes the payloads that an admitted operation lacks from another copy of it. The entry then counts as not stored.
func (j *Journal) complete(l *Log, other *op.Operation, out *step.Effects) {
	if len(other.Payloads) == 0 {
		return
	}
	e, _ := l.Get(other.ID)
	o := e.Op
	if !o.LacksPayloads() {
		return
	}
	fuller := j.store.WithPayloads(o, func(i int) []byte {
		if o.Payloads[i].Bytes != nil || j.isErased(l, o, i) {
			return o.Payloads[i].Bytes
		}
		return other.Payloads[i].Bytes
	})
	if fuller != o {
		j.replace(l, e, fuller, out)
		j.disk.writeAgain(l, e)
	}
}

// Revision changes whenever a log admits an entry, or replaces its copy of one.
func (j *Journal) Revision() uint64 { return j.revision }

// Revision is that of the journal for one log.
func (l *Log) Revision() uint64 { return l.revision }

func (j *Journal) replace(l *Log, e *Entry, o *op.Operation, out *step.Effects) {
	j.revision++
	l.revision++
	out.Cost += op.HashCost(len(o.Bytes))
	e.Op = o
	l.replaced = append(l.replaced, e.Index)
	notePayloads(o, out)
}

func notePayloads(o *op.Operation, out *step.Effects) {
	n := out.Note(step.NotePayloads)
	n.Op, n.Data = o.ID, o.LackingPayloads()
}

// TakeReplaced returns the entries whose copy has changed since the last call. What derives from their payloads is outdated.
func (l *Log) TakeReplaced() []uint32 {
	replaced := l.replaced
	l.replaced = nil
	return replaced
}

// writeAgain queues an entry whose record is outdated, and disregards the writes of it so far.
func (d *disk) writeAgain(l *Log, e *Entry) {
	isEntry := func(x entryWrite) bool { return x.entry == e }
	for i := range d.inFlight {
		d.inFlight[i].entries = slices.DeleteFunc(d.inFlight[i].entries, isEntry)
	}
	for i := range d.unsynced {
		d.unsynced[i] = slices.DeleteFunc(d.unsynced[i], func(x *Entry) bool { return x == e })
	}
	e.persistence = unsaved
	d.needStrict = d.needStrict || e.record&1 == 1
	if !slices.ContainsFunc(d.unwritten, isEntry) {
		d.unwritten = append(d.unwritten, entryWrite{log: l, entry: e})
	}
	if d.packs[e.record/2] > 0 { // a boot must not prefer the copy in the pack
		d.scrub.entries = append(d.scrub.entries, entryWrite{log: l, entry: e})
	}
}
