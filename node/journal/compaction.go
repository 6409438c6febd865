package journal

import (
	"cmp"
	"crypto/sha256"
	"iter"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// At boot, a node compacts the many small records of earlier boots into packs of about a third of the size. No
// operation is discarded, however long ago it was overwritten: a late revocation or equivocation proof can invalidate
// any operation, and then the values that it replaced count again.
//
// Only an erasure changes packs within a boot (scrub.go). Pinned operations (see disk.go) have their own packs; the other packs can be
// evicted as a whole when the disk is full. An operation that becomes pinned later is rewritten as a separate record,
// and the next boot no longer counts it as part of the pack. A pack that is less than half full is repacked, and a
// record with no operation left is deleted. One flipped bit can destroy the rest of a pack, which is then fetched from
// peers again.
const (
	packOps   = 256       // operations per pack
	packBytes = 128 << 10 // their size before packing; a single operation may exceed it
)

// stored is an operation on disk, with the number of its record.
type stored struct {
	op     *op.Operation
	log    *Log
	record uint32
}

// moved is an operation that compaction moves, with the record number of its new pack.
type moved struct {
	stored
	pack uint32
}

// diskScan holds the operations that a boot finds on disk.
type diskScan struct {
	found      []stored
	index      map[op.ID]int // index in found
	duplicates []stored      // second copies of operations
}

// add records an operation. If it has several records, a pinned one takes precedence.
func (s *diskScan) add(x stored) {
	i, known := s.index[x.op.ID]
	if !known {
		s.index[x.op.ID] = len(s.found)
		s.found = append(s.found, x)
		return
	}
	if y := &s.found[i]; x.record&1 > y.record&1 {
		*y, x = x, *y
	}
	s.duplicates = append(s.duplicates, x)
}

// packBatches splits operations into batches that each fit one pack.
func packBatches(ops []*op.Operation) iter.Seq[[]*op.Operation] {
	return func(yield func([]*op.Operation) bool) {
		for len(ops) > 0 {
			n, size := 1, len(ops[0].Bytes)
			for ; n < min(len(ops), packOps) && size+len(ops[n].Bytes) <= packBytes; n++ {
				size += len(ops[n].Bytes)
			}
			if !yield(ops[:n]) {
				return
			}
			ops = ops[n:]
		}
	}
}

// planCompaction plans to pack small records, separately for each space and for pinned and unpinned records, and to
// delete records that hold only duplicates. Local operations that may not be durable are not moved, because their record
// numbers track that. The boot's other puts and deletes join the same commit, so that they fit on a full disk.
func (j *Journal) planCompaction(s *recovery) {
	d, device := &j.disk, op.KeyOf(j.signer.Device())
	count, size, fixed := map[uint32]int{}, map[uint32]int{}, map[uint32]bool{}
	for _, x := range s.found {
		count[x.record]++
		size[x.record] += len(x.op.Bytes)
		fixed[x.record] = fixed[x.record] || s.held[x.record] || j.ownsDevice(x.op.Device, device) && x.record/2 > d.durableMark
	}
	c := &commit{packs: maps.Clone(d.packs)}
	s.compaction = c
	stale := func(l *Log, record uint32) (key string) {
		key = recordKey(l.ID, record)
		s.put = slices.DeleteFunc(s.put, func(r step.Record) bool { return r.Key == key })
		return key
	}
	drop := func(l *Log, record uint32) {
		delete(d.packs, record/2)
		s.deletes = append(s.deletes, stale(l, record))
	}
	for _, x := range s.duplicates {
		if count[x.record] == 0 {
			count[x.record] = 1
			drop(x.log, x.record)
		}
	}
	slices.SortFunc(s.found, func(a, b stored) int {
		if a.log != b.log {
			return a.log.ID.Compare(b.log.ID)
		}
		if c := cmp.Or(cmp.Compare(a.record&1, b.record&1), cmp.Compare(a.op.Clock, b.op.Clock)); c != 0 {
			return c
		}
		return a.op.ID.Compare(b.op.ID)
	})
	room := j.budget.compactionRoom()
	for rest := s.found; len(rest) > 0; {
		l, parity := rest[0].log, rest[0].record&1
		n := slices.IndexFunc(rest, func(x stored) bool { return x.log != l || x.record&1 != parity })
		if n < 0 {
			n = len(rest)
		}
		var loose []*stored
		var ops []*op.Operation
		var records []uint32
		for i := range rest[:n] {
			if x := &rest[i]; !fixed[x.record] && (d.packs[x.record/2] == 0 || count[x.record] < packOps/2 && size[x.record] < packBytes/2) &&
				room.take(x.record, d.recordSize(size[x.record])) {
				loose, ops, records = append(loose, x), append(ops, x.op), append(records, x.record)
			}
		}
		rest = rest[n:]
		slices.Sort(records)
		records = slices.Compact(records)
		lists := slices.Collect(packBatches(ops))
		shrinks := len(records) >= 2*len(lists) // large records would not
		if !shrinks || !j.limits.Reaches(limits.CompactionThresholdLimit, len(records)) {
			continue
		}
		for _, r := range records[len(lists):] {
			drop(l, r)
		}
		for i, list := range lists {
			record := records[i] // the lowest numbers, or durable operations could end up above the durable mark
			for _, x := range loose[:len(list)] {
				c.moved = append(c.moved, moved{*x, record})
				x.record = record
			}
			loose = loose[len(list):]
			s.packs = append(s.packs, plannedPack{stale(l, record), record, list})
		}
	}
}

// plannedPack is a pack that a boot has yet to encode.
type plannedPack struct {
	key    string
	record uint32
	ops    []*op.Operation
}

// compact encodes planned packs until it has packed limit operations, and issues the commit after the last one. It returns
// what is left of limit.
func (j *Journal) compact(s *recovery, limit int, out *step.Effects) int {
	for ; len(s.packs) > 0; s.packs = s.packs[1:] {
		if limit <= 0 {
			return 0
		}
		p, list := &s.packs[0], s.packs[0].ops
		b := j.Pack(list, out)
		j.disk.packs[p.record/2] = len(b)
		j.caches.markVerified(sha256.Sum256(b), len(list), false)
		s.put = append(s.put, step.Record{Key: p.key, Value: b})
		limit -= len(list)
	}
	if s.compaction != nil && len(s.put)+len(s.deletes) > 0 {
		j.disk.commit(*s.compaction, false, s.put, s.deletes, out)
	}
	s.compaction = nil
	return limit
}

// undoCompaction restores the record numbers after a compaction's commit has failed.
func (d *disk) undoCompaction(c *commit) {
	if c.packs == nil {
		return
	}
	for _, x := range c.moved {
		if e, ok := x.log.Get(x.op.ID); ok && e.record/2 == x.pack/2 {
			e.record = x.record | e.record&1
		} else if !ok {
			x.log.records[x.op.ID] = x.record
		}
	}
	d.packs, c.packs = c.packs, nil
}

// evictPack forgets an unpinned pack and returns the entries that it held.
func (d *disk) evictPack(l *Log, record uint32) (held []entryWrite) {
	delete(d.packs, record/2)
	for _, e := range l.Entries {
		if e.record == record {
			e.persistence, e.record = unsaved, 0
			held = append(held, entryWrite{log: l, entry: e})
		} else if e.record == record|1 { // pinned and queued for a rewrite, which must not take the pack's slot
			e.persistence, e.record = unsaved, 1
		}
	}
	maps.DeleteFunc(l.records, func(_ op.ID, at uint32) bool { return at == record })
	return held
}
