package journal

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// maxEvictions is how often in a row the journal evicts for the same write before it denies it. Once is not enough, since
// the quota may fall between an eviction and the retry. Without a limit, a disk that reclaims space late would lose
// every unpinned record to one write.
const maxEvictions = 3

// deferLocalWrites sets aside, for a retry, the local operation of a commit that exceeded the quota, and those of the
// later commits, which will abort. The retry omits other nodes' operations. If the commit had none and no cache is
// left, the retry also evicts unpinned records. The result reports whether anything was deferred.
func (j *Journal) deferLocalWrites(c commit, at int) (found bool) {
	d := &j.disk
	behind := d.inFlight[at:]
	for _, x := range append([]commit{c}, behind...) {
		if p := x.local; p != nil && !p.failed {
			d.deferred, d.evicts, found = append(d.deferred, p), len(c.entries) == 0 && len(j.caches.sizes) == 0 && !c.hint, true
		}
	}
	for i := range behind {
		behind[i].local = nil
	}
	return found
}

// retryDeferred makes room and commits the deferred operations. No commit that is about to fail may be in flight, since
// it would abort them. It returns their requests if no room can be made.
func (j *Journal) retryDeferred(out *step.Effects) (failed []uint64) {
	d := &j.disk
	evicts := d.evicts && len(d.deferred) > 0
	d.failing, d.evicts = false, false
	var deletes []string
	if evicts {
		need, evicted := d.overhead(), false // the durable mark may be written too
		for _, p := range d.deferred {
			for ; p != nil; p = p.next {
				need += d.storedBytes(p.log.ID, 0, len(p.op.Bytes)) + int(sizeOf(p.enclosed))
			}
		}
		if deletes, evicted = j.makeRoom(need, out); !evicted {
			return d.failDeferred()
		}
		d.evictions++
	}
	// Without a budget the deletes share the write's commit, so the quota cannot fall between them.
	lastTry := evicts && (d.evictions >= maxEvictions || !j.budget.enabled)
	for _, p := range d.deferred {
		d.issue(commit{local: p, lastTry: lastTry}, deletes, true, out)
		deletes, lastTry = nil, false // if the first one succeeds, the others may evict again
	}
	d.deferred = nil
	return nil
}

// failDeferred fails the deferred operations and returns their requests.
func (d *disk) failDeferred() (requests []uint64) {
	for _, p := range d.deferred {
		requests = p.fail(requests)
	}
	d.deferred, d.evictions = nil, 0
	return requests
}

// evict evicts unpinned records that are neither promised nor spared, newest first, until need bytes are free or none is left. It returns the keys to
// delete, and whether it evicted anything. Keys of packs go to disk.evictedPacks instead, which every transaction
// deletes until one succeeds.
func (j *Journal) evict(need int, spared map[uint32]bool, out *step.Effects) (deletes []string, found bool) {
	d := &j.disk
	inFlight := map[*Entry]bool{}
	for _, c := range d.inFlight {
		for _, x := range c.entries {
			inFlight[x.entry] = true
		}
	}
	promised := j.promisedRecords()
	isEvictable := func(e *Entry) bool {
		if promised[e.record] {
			return false
		}
		return e.record > 1 && e.record&1 == 0 && e.persistence != unsaved && !inFlight[e] && !spared[e.record]
	}
	left := make([]int, len(j.logs)) // per log, the number of entries not yet examined
	for i, l := range j.logs {
		left[i] = len(l.Entries)
	}
	for need > 0 {
		var newest entryWrite
		from := 0
		for i, l := range j.logs {
			for ; left[i] > 0; left[i]-- {
				if e := l.Entries[left[i]-1]; isEvictable(e) {
					if newest.entry == nil || e.record > newest.entry.record {
						newest, from = entryWrite{log: l, entry: e}, i
					}
					break
				}
			}
		}
		e := newest.entry
		if e == nil {
			break
		}
		left[from]--
		key, size, held := recordKey(newest.log.ID, e.record), d.packs[e.record/2], []entryWrite{newest}
		if size > 0 {
			d.evictedPacks, held = append(d.evictedPacks, key), d.evictPack(newest.log, e.record)
		} else {
			deletes, size = append(deletes, key), len(e.Op.Bytes)
		}
		need, found = need-len(key)-size, true
		for _, x := range held {
			x.entry.persistence = unsaved
			out.Note(step.NoteEvicted).Op = x.entry.Op.ID
		}
		d.unwritten = append(d.unwritten, held...)
	}
	for i, soft := range d.unsynced {
		d.unsynced[i] = slices.DeleteFunc(soft, func(e *Entry) bool { return e.persistence == unsaved })
	}
	return deletes, found
}
