package journal

import (
	"maps"
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A browser gives a transaction no credit for its deletes, and reclaims their space much later, so evicting is too late
// once a write has been refused. A node that knows its quota therefore stops short of it, at these eighths (NODE-4):
//
//   - fillMark: caches and unpinned records are written only while all records fit below it. Eviction goes down to it.
//     No receipt is given for an operation with an ancestor that does not fit.
//   - budgetMark: when the records exceed it, caches and then unpinned records are evicted, except promised ones (promises.go).
//   - reserveMark: receipts, compaction and migration stop where the usage would exceed it, unreclaimed space included.
//     The rest of the quota is reserved for the user's own writes, which the budget never refuses.
//
// A node that has evicted caches or unpinned records writes no more of that sort until the quota grows or it boots again.
// Evicted operations stay in memory, so they are not fetched again either.
const (
	fillMark    = 4
	budgetMark  = 5
	reserveMark = 6
)

// budget keeps a node's records below its quota. The zero value limits nothing.
type budget struct {
	meter
	enabled bool

	noCaches, noCopies bool            // caches, or unpinned records, were evicted under the present quota
	withheld           map[*Entry]bool // the entries of disk.unwritten that wait for room

	evicted      []string // keys of evicted records, until a commit has deleted them
	evictedBytes int64    // their size
	evicting     uint64   // that commit, if it is in flight
	exhausted    bool     // the last search found nothing to evict
	broken       bool     // the disk fails every commit
}

func (b *budget) mark(eighths int64) int64 { return b.Quota/8*eighths + b.Quota%8*eighths/8 }

// copyRoom returns how many bytes of evictable records may be written.
func (b *budget) copyRoom(out *step.Effects) int64 {
	if !b.known() {
		return math.MaxInt64
	}
	return min(b.mark(fillMark)-b.live, b.mark(budgetMark)-b.Usage) - b.unconfirmed(out)
}

// sharedRoom returns how many bytes may be written without touching the user's reserve.
func (b *budget) sharedRoom(out *step.Effects) int64 {
	if !b.known() {
		return math.MaxInt64
	}
	return b.mark(reserveMark) - b.Usage - b.unconfirmed(out)
}

// admitsCache reports whether a cache of a size may be written.
func (b *budget) admitsCache(size int, out *step.Effects) bool {
	return !b.noCaches && int64(size) <= b.copyRoom(out)
}

// recordSize returns the space that a value of n bytes takes as a new record of the journal, with its copy for a rollback.
func (d *disk) recordSize(n int) int64 {
	if d.layout == nil {
		return int64(keyBytes + n)
	}
	return int64(d.layout.Bytes("", n))
}

// StartBudget makes the journal keep a budget whenever the quota is known. Call it before the journal is recovered,
// with all records of the disk, and call Account at the end of every step.
func (j *Journal) StartBudget(in *step.Boot) {
	j.budget.enabled = true
	j.budget.start(in.Storage, in.Disk)
}

// CountHidden counts records that StartBudget was not given. They would otherwise pass for deleted space, which needs no eviction.
func (j *Journal) CountHidden(bytes int64) {
	if j.budget.known() {
		j.budget.live += bytes
	}
}

// Account counts the commits that all layers have issued in a step. It reports whether the quota is known; RefreshEstimate
// must then be called periodically.
func (j *Journal) Account(out *step.Effects) bool {
	b := &j.budget
	if !b.known() {
		return false
	}
	for _, e := range out.List {
		if c, ok := e.(*step.Commit); ok {
			if x := b.issued(c); c.ID == b.evicting {
				x.frees = b.evictedBytes
			}
		}
	}
	return true
}

// RefreshEstimate asks for a storage estimate, so that an idle node learns of a changed quota and of reclaimed space.
func (j *Journal) RefreshEstimate(out *step.Effects) {
	b := &j.budget
	if b.exhausted = false; b.known() && !b.broken && len(b.pending) == 0 {
		j.disk.commit(commit{hint: true}, false, nil, nil, out)
	}
}

// pinnedUnwritten returns the space that the next flush needs for pinned entries.
func (d *disk) pinnedUnwritten() (size int64) {
	for _, x := range d.unwritten {
		if x.entry.record&1 == 1 {
			size += d.recordSize(len(x.entry.Op.Bytes))
		}
	}
	return size
}

// takeUnwritten removes and returns the unwritten entries that may be written now: the pinned and the promised ones, and the others up to
// the first that does not fit, so that parents go first.
func (j *Journal) takeUnwritten(out *step.Effects) (now []entryWrite) {
	d, b := &j.disk, &j.budget
	if !b.known() {
		now, d.unwritten, b.withheld = d.unwritten, nil, nil
		return now
	}
	j.pinEssentials(out)
	room, later := b.copyRoom(out), d.unwritten[:0]
	for _, x := range d.unwritten {
		if room -= d.recordSize(len(x.entry.Op.Bytes)); x.entry.record&1 == 1 || x.isPromised() || room >= 0 && !b.noCopies {
			now = append(now, x)
			delete(b.withheld, x.entry)
			continue
		}
		if later = append(later, x); b.withhold(x.entry) {
			out.Note(step.NoteWithheld).Op = x.entry.Op.ID
		}
	}
	d.unwritten = later
	return now
}

// withhold records that an entry waits for room, and reports whether that is new.
func (b *budget) withhold(e *Entry) bool {
	if b.withheld == nil {
		b.withheld = map[*Entry]bool{}
	}
	known := b.withheld[e]
	b.withheld[e] = true
	return !known
}

// compactionRoom limits a boot's compaction to the records whose packs are sure to fit beside them.
type compactionRoom struct {
	left  int64
	taken map[uint32]bool // nil if there is no limit
}

func (b *budget) compactionRoom() compactionRoom {
	if !b.known() {
		return compactionRoom{}
	}
	return compactionRoom{b.mark(reserveMark) - b.Usage, map[uint32]bool{}}
}

// take reports whether a record may be packed. The answer is the same for each of its operations.
func (r *compactionRoom) take(record uint32, size int64) bool {
	if r.taken != nil && !r.taken[record] && size <= r.left {
		r.taken[record], r.left = true, r.left-size
	}
	return r.taken == nil || r.taken[record]
}

// onEstimate takes the result of any commit, before the rest of the journal does.
func (j *Journal) onEstimate(in *step.Committed) {
	b := &j.budget
	if !b.enabled {
		return
	}
	before := b.Quota
	if b.committed(in); before == 0 && b.known() {
		maps.Copy(b.sizes, j.caches.sizes)
	}
	if !b.known() || b.Quota > before {
		b.noCaches, b.noCopies = false, false
	}
	b.broken = in.Err == step.DiskFailed
	if in.ID == b.evicting {
		if b.evicting = 0; in.Err == 0 {
			b.evicted, b.evictedBytes = nil, 0
		}
	}
}

// balance runs after the result of a commit. It evicts what exceeds the budget, or writes what there is room for again.
func (j *Journal) balance(succeeded bool, out *step.Effects) {
	d, b := &j.disk, &j.budget
	if !b.enabled || b.broken || d.failing || b.evicting != 0 || j.droppingCaches() {
		return
	}
	over := b.known() && b.live > b.mark(budgetMark)
	switch {
	case len(b.evicted) > 0: // the commit was aborted
		j.deleteEvicted(out)
	case b.known() && len(j.caches.sizes) > 0 && (over || len(b.withheld) > 0):
		b.noCaches = true
		j.deleteCaches(out)
	case succeeded && j.pinEssentials(out):
		j.Flush(false, out)
	case over && !b.exhausted:
		b.exhausted = !j.evictAlone(int(min(b.live-b.mark(fillMark), math.MaxInt32)), j.essentialRecords(), out)
	case succeeded && len(b.withheld) > 0 && !b.noCopies && len(d.unwritten) > 0 &&
		d.recordSize(len(d.unwritten[0].entry.Op.Bytes)) <= b.copyRoom(out):
		j.Flush(false, out)
	}
}

// makeRoom is evict for a write that the disk has refused. With a budget, the deletes go ahead in their own commit, and essential
// operations go last.
func (j *Journal) makeRoom(need int, out *step.Effects) (deletes []string, found bool) {
	if !j.budget.enabled {
		return j.evict(need, nil, out)
	}
	spared := j.essentialRecords()
	return nil, j.evictAlone(need, spared, out) || len(spared) > 0 && j.evictAlone(need, nil, out)
}

// evictAlone evicts unpinned records in a commit without puts, which no quota refuses. It reports whether it issued one.
func (j *Journal) evictAlone(need int, spared map[uint32]bool, out *step.Effects) bool {
	d, b := &j.disk, &j.budget
	if b.evicting != 0 {
		b.evictedBytes = 0 // that commit will be credited with them
	}
	before, unwritten, packs := j.journalBytes(), len(d.unwritten), len(d.evictedPacks)
	deletes, found := j.evict(need, spared, out)
	if found {
		for _, x := range d.unwritten[unwritten:] {
			x.entry.record = 0 // a repeated delete must not hit the record that replaces this one
			if b.known() {
				b.withhold(x.entry)
			}
		}
		slices.SortStableFunc(d.unwritten, func(x, y entryWrite) int { return int(x.entry.Index) - int(y.entry.Index) })
		b.evicted, d.evictedPacks = slices.Concat(b.evicted, deletes, d.evictedPacks[packs:]), d.evictedPacks[:packs]
		b.evictedBytes += before - j.journalBytes()
		b.noCaches, b.noCopies = b.known(), b.known()
	}
	if len(b.evicted) == 0 {
		return false
	}
	j.deleteEvicted(out)
	return true
}

func (j *Journal) deleteEvicted(out *step.Effects) {
	j.disk.commit(commit{hint: true}, false, nil, slices.Clone(j.budget.evicted), out)
	j.budget.evicting = commitTag | j.disk.commits
}

func (j *Journal) journalBytes() (n int64) {
	for _, l := range j.logs {
		n += int64(j.Usage(l).Journal)
	}
	return n
}

// Budget is the state of a node's storage budget, in bytes of keys and values.
type Budget struct {
	Quota      int64
	Limit      int64 // beyond it, the node evicts
	Used       int64 // by all records
	Reclaiming int64 // deleted, but still counted against the quota
}

// Budget returns the state of the budget. ok is false if the node keeps none or does not know its quota.
func (j *Journal) Budget() (state Budget, ok bool) {
	b := &j.budget
	return Budget{Quota: b.Quota, Limit: b.mark(budgetMark), Used: b.live, Reclaiming: max(0, b.Usage-b.live)}, b.known()
}
