package journal

import (
	"cmp"
	"crypto/sha256"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// scrub is the work of removing erased payloads from the disk. It rewrites every record that has a copy of their operations,
// and joins single records into packs. It keeps no progress on the disk: each step is one transaction that leaves every
// operation stored, and a boot finds again what is left.
type scrub struct {
	entries []entryWrite       // whose records are outdated, in order
	caches  []string           // keys of caches that may have erased text
	damaged []string           // keys of the records that were set aside
	purges  bool               // those are to be deleted, since nobody can tell what they hold
	copies  map[op.ID][]uint32 // further records that may hold an operation with payloads

	commit uint64 // the step in flight, or 0
	undo   func() // queues the work of that step again
}

// addCopy remembers a record that may keep an operation although its entry names another.
func (s *scrub) addCopy(o *op.Operation, record uint32) {
	if len(o.Payloads) == 0 {
		return
	}
	if s.copies == nil {
		s.copies = map[op.ID][]uint32{}
	}
	s.copies[o.ID] = append(s.copies[o.ID], record)
}

// addDuplicates remembers both records of each operation that a boot has found twice.
func (s *scrub) addDuplicates(scan *diskScan) {
	for _, x := range scan.duplicates {
		s.addCopy(x.op, x.record)
		s.addCopy(x.op, scan.found[scan.index[x.op.ID]].record)
	}
}

// Discard has Scrub delete the cache of a name.
func (j *Journal) Discard(name string) {
	s, key := &j.disk.scrub, cachePrefix+name
	if j.caches.sizes[key] > 0 && !slices.Contains(s.caches, key) {
		s.caches = append(s.caches, key)
	}
}

// DiscardDamaged has Scrub delete the damaged records that were set aside.
func (j *Journal) DiscardDamaged() { j.disk.scrub.purges = len(j.disk.scrub.damaged) > 0 }

// Scrubbing reports whether the disk may still have something erased or discarded.
func (j *Journal) Scrubbing() bool {
	s := &j.disk.scrub
	return len(s.entries) > 0 || len(s.caches) > 0 || s.purges || s.commit != 0
}

// Scrubbed takes the result of any commit, after Committed. It reports whether that was a step of Scrub that failed.
func (j *Journal) Scrubbed(in *step.Committed) (failed bool) {
	s := &j.disk.scrub
	if s.commit == 0 || in.ID != s.commit {
		return false
	}
	if in.Err != 0 {
		s.undo()
	}
	s.commit, s.undo = 0, nil
	return in.Err != 0
}

// Scrub issues the next step, unless other commits are in flight or due. Caches go first. It reports whether the step must wait
// for room in the budget.
func (j *Journal) Scrub(out *step.Effects) (lacksRoom bool) {
	d, s := &j.disk, &j.disk.scrub
	awaitsPin := func(x entryWrite) bool { return x.entry.record&1 == 1 }
	switch {
	case !j.Scrubbing() || len(d.inFlight) > 0 || d.failing || len(d.deferred) > 0:
		return false
	case len(s.caches) > 0:
		key := s.caches[0]
		s.caches = s.caches[1:]
		s.undo = func() { s.caches = append(s.caches, key) }
		d.commit(commit{hint: true, dropsCache: []string{key}}, false, nil, []string{key}, out)
	case s.purges:
		keys := s.damaged
		s.damaged, s.purges = nil, false
		s.undo = func() { s.damaged, s.purges = keys, true }
		d.commit(commit{hint: true}, false, nil, slices.Clone(keys), out)
	case slices.ContainsFunc(d.unwritten, awaitsPin):
		return false
	case !j.rewriteRecords(out):
		return true
	}
	s.commit = commitTag | d.commits
	return false
}

// rewrite is one step's change of the records of a log.
type rewrite struct {
	log     *Log
	members map[uint32][]stored // by record
	records []uint32            // that it replaces, ascending
}

// rewriteRecords commits the records of the next entries, and reports whether the budget had room for them.
func (j *Journal) rewriteRecords(out *step.Effects) bool {
	d, s := &j.disk, &j.disk.scrub
	w := rewrite{log: s.entries[0].log, members: s.entries[0].log.byRecord()}
	var taken int
	w.records, taken = d.nextRecords(&w)
	packs := w.plan(j.mayMove)
	c := commit{hint: true, packs: maps.Clone(d.packs)}
	var put []step.Record
	var size int64
	for _, p := range packs {
		put = append(put, step.Record{Key: p.key, Value: j.Pack(p.ops, out)})
		size += d.recordSize(len(put[len(put)-1].Value))
	}
	if size > 0 && size+int64(d.overhead()) > j.budget.sharedRoom(out) {
		return false
	}
	var deletes []string
	for _, record := range w.records {
		if !slices.ContainsFunc(packs, func(p plannedPack) bool { return p.record == record }) {
			deletes = append(deletes, recordKey(w.log.ID, record))
		}
		if len(w.members[record^1]) == 0 { // otherwise the slot is shared
			delete(d.packs, record/2)
		}
	}
	for i, p := range packs {
		d.packs[p.record/2] = len(put[i].Value)
		j.caches.markVerified(sha256.Sum256(put[i].Value), len(p.ops), false)
		c.moved = append(c.moved, w.log.moveTo(p)...)
	}
	entries := s.entries[:taken]
	s.entries = s.entries[taken:]
	s.undo = func() {
		s.entries = slices.Concat(entries, s.entries)
		for _, x := range c.moved { // their entries may have been given other records meanwhile
			s.addCopy(x.op, x.record)
		}
	}
	d.commit(c, false, put, deletes, out)
	return true
}

// byRecord returns the operations that each record is known to hold, admitted or not.
func (l *Log) byRecord() map[uint32][]stored {
	members := map[uint32][]stored{}
	for _, e := range l.Entries {
		if e.record > 1 {
			members[e.record] = append(members[e.record], stored{e.Op, l, e.record})
		}
	}
	for _, id := range slices.SortedFunc(maps.Keys(l.records), op.ID.Compare) {
		if waiter := l.buffer.waiting[id]; waiter != nil {
			members[l.records[id]] = append(members[l.records[id]], stored{waiter.op, l, l.records[id]})
		}
	}
	return members
}

// nextRecords returns the records of the first entries of the queue, up to about one pack's bytes, and the number of these.
func (d *disk) nextRecords(w *rewrite) (records []uint32, entries int) {
	size := 0
	for _, x := range d.scrub.entries {
		if x.log != w.log || size >= packBytes || len(records) >= packOps {
			break
		}
		entries++
		own := []uint32{x.entry.record}
		if x.entry.persistence == unsaved && d.packs[x.entry.record/2] == 0 { // it is evicted or queued
			own = nil
		}
		for _, record := range append(own, d.scrub.copies[x.entry.Op.ID]...) {
			if record <= 1 || slices.Contains(records, record) {
				continue
			}
			records = append(records, record)
			for _, m := range w.members[record] {
				size += len(m.op.Bytes)
			}
		}
	}
	slices.Sort(records)
	return records, entries
}

// mayMove reports whether a record may join another. As in a compaction, a local operation that may lack receipts stays.
func (j *Journal) mayMove(members []stored) bool {
	d, x := &j.disk, members[0]
	isUndurable := j.ownsDevice(x.op.Device, op.KeyOf(j.signer.Device())) && x.record/2 > d.durableMark
	return len(members) == 1 && !isUndurable && !slices.Contains(d.sharedSlots, x.record/2)
}

// plan returns the packs that replace the records. Those that may move join the lowest one of their parity.
func (w *rewrite) plan(mayMove func([]stored) bool) (packs []plannedPack) {
	joins := [2]int{-1, -1}
	for _, record := range w.records {
		members := w.members[record]
		if len(members) == 0 {
			continue
		}
		slices.SortStableFunc(members, func(a, b stored) int { return cmp.Compare(a.op.Clock, b.op.Clock) })
		at := len(packs)
		if mayMove(members) {
			if joins[record&1] < 0 {
				joins[record&1] = at
			}
			at = joins[record&1]
		}
		if at == len(packs) {
			packs = append(packs, plannedPack{key: recordKey(w.log.ID, record), record: record})
		}
		for _, x := range members {
			packs[at].ops = append(packs[at].ops, x.op)
		}
	}
	return packs
}

// moveTo gives the operations of a pack its record, and returns those for which that is a change.
func (l *Log) moveTo(p plannedPack) (all []moved) {
	for _, o := range p.ops {
		var from uint32
		if e, admitted := l.Get(o.ID); admitted {
			from, e.record = e.record, p.record
		} else {
			from, l.records[o.ID] = l.records[o.ID], p.record
		}
		if from != p.record {
			all = append(all, moved{stored{o, l, from}, p.record})
		}
	}
	return all
}
