package journal

import (
	"encoding/binary"
	"encoding/hex"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/journal/internal/layout"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A record holds one admitted operation or a pack (compaction.go). Its key is "op/", eight hexadecimal digits of the
// space, "/", and the record number as ten decimal digits. Its value is the operation's exact bytes, which need no
// checksum: any flipped bit breaks the hash or a signature. A thousand simulated nodes can therefore share one copy.
//
// The record number is twice the slot, plus one if the record is pinned. Slots are assigned in admission order, across
// all spaces, and are never reused, so spaces with the same digits do not collide. A record is pinned if others rely on
// this disk for it: it is a local operation, or its author was sent a receipt.
//
// When the disk is full, caches (cache.go) and then unpinned records are evicted to make room for local writes. Evicted
// operations come back by gossip, and are written when there is room. The ancestors of an operation with a receipt stay (promises.go).
//
// Transactions complete in the order issued and go to one log, so a strict commit also makes all earlier ones safe. An
// acknowledged operation is therefore never on disk without its parents.
//
// The record "durable" holds the durable mark (see encodeMark): local operations in slots up to it have their receipts.
// It is written along with other transactions and may lag, in which case some receipts are requested again.
//
// A damaged record is moved to "bad/" plus its key, where a limited number are kept. Its operations come back by
// gossip, or from there if the record proves intact (quarantine.go).
//
// These are the keys of disk format 1. Format 2 stores the same records under other keys (format.go).
const (
	recordPrefix = "op/"
	keyBytes     = len(recordPrefix) + 8 + 1 + 10
	badPrefix    = "bad/"
	markKey      = "durable"
	maxBad       = limits.DamagedRecords
	maxUnsynced  = 1024              // operations that a power loss may take; beyond that, commits are strict
	commitTag    = uint64('J') << 56 // top byte of the journal's commit ids
)

// persistence is how safely an entry is stored on disk.
type persistence uint8

const (
	unsaved      persistence = iota
	savedRelaxed             // in a relaxed commit (in flight or done) or found at boot: power loss may still take it
	savedStrict              // safe from power loss
	savedPinned              // also safe from eviction: the record number is odd
)

// disk tracks the journal's records and its outstanding writes.
type disk struct {
	lastSlot     uint32 // the last slot used
	commits      uint64 // number of commits issued
	inFlight     []commit
	unwritten    []entryWrite    // entries still to be committed
	unsynced     [2][]*Entry     // written by a completed relaxed commit or an earlier boot: [0] unpinned, [1] pinned
	failedAt     uint64          // value of commits when a write last failed; 0 after recovery
	needStrict   bool            // the next flush must be strict, for example to retry a failed strict commit
	durableMark  uint32          // local operations in slots up to this one are durable
	refusedSlot  uint32          // the first slot above durableMark with a local operation that this boot refused, or 0
	writtenMark  uint32          // the last durableMark written to disk
	failing      bool            // the disk was full, and commits in flight will abort, along with any issued now
	deferred     []*pendingOp    // local operations that wait until failing ends
	evicts       bool            // unpinned records must be evicted for the deferred operations
	evictions    int             // rounds of eviction since a local operation was last saved or failed
	damaged      int             // number of damaged records found at boot
	orphans      []*op.Operation // this device's operations found at boot with ancestors missing
	reclaimed    []stored        // operations that the boot found only under "bad/", until it commits them
	packs        map[uint32]int  // size in bytes of the pack in each slot
	sharedSlots  []uint32        // slots in which concurrent writers left both a pinned and an unpinned record
	evictedPacks []string        // keys of evicted packs, until a commit that deletes them completes
	packsDeleted int             // number of evicted packs whose deletion has completed
	syncing      uint64          // the last commit that Sync issued
	grouped      bool            // Sync was called while that commit was in flight
	layout       *layout.Layout  // nil in disk format 1
	scrub        scrub
}

// commit is a transaction in flight.
type commit struct {
	id          uint64
	entries     []entryWrite
	local       *pendingOp
	doomed      bool     // the journal has seen an earlier commit fail, so this one will abort
	lastTry     bool     // if it is refused, its local operation fails
	dropsCaches bool     // it deletes all caches
	dropsCache  []string // the keys of the caches that it deletes, if not all
	hint        bool     // it holds only records of WriteHints, or is known through Track
	moved       []moved
	packs       map[uint32]int // for a compaction: disk.packs before it
	packDeletes int            // number of pack deletions issued up to and including this commit
	layout      layout.Commit  // in disk format 2
}

type entryWrite struct {
	log    *Log
	entry  *Entry
	number uint32 // the record number written, or 0 if none yet
}

// enqueue queues an admitted entry for the next flush, unless it is already on disk.
func (d *disk) enqueue(l *Log, e *Entry) {
	if e.Op.ID == l.Genesis {
		e.persistence = savedPinned // the configuration supplies it at every boot
		return
	}
	if number, ok := l.records[e.Op.ID]; ok {
		delete(l.records, e.Op.ID)
		e.record = number
		d.markUnsynced(e, number)
		return
	}
	d.unwritten = append(d.unwritten, entryWrite{log: l, entry: e})
}

// markUnsynced records that an entry is on disk under a record number, but may not survive power loss.
func (d *disk) markUnsynced(e *Entry, number uint32) {
	e.persistence, d.unsynced[number&1] = max(e.persistence, savedRelaxed), append(d.unsynced[number&1], e)
}

// Strict reports whether an entry is known to survive both power loss and eviction.
func (e *Entry) Strict() bool { return e.persistence == savedPinned }

// Secure pins an entry that others will rely on. The next flush, which must be strict, writes or rewrites it as needed.
func (j *Journal) Secure(l *Log, e *Entry) {
	x := entryWrite{log: l, entry: e}
	if written := e.record > 1; written && (e.record&1 == 0 || e.persistence == savedRelaxed) && !slices.Contains(j.disk.unwritten, x) {
		j.disk.unwritten = append(j.disk.unwritten, x)
	}
	e.record |= 1
}

// Damaged returns the number of damaged records found at boot.
func (j *Journal) Damaged() int { return j.disk.damaged }

// Unsaved returns the number of a space's admitted operations that are not on disk yet.
func (j *Journal) Unsaved(l *Log) int {
	d, missing := &j.disk, map[*Entry]bool{}
	for _, c := range append([]commit{{entries: d.unwritten}}, d.inFlight...) {
		for _, x := range c.entries {
			if x.log == l && x.entry.persistence < savedStrict {
				missing[x.entry] = true
			}
		}
	}
	for _, e := range slices.Concat(d.unsynced[:]...) { // already on disk, and only being rewritten
		delete(missing, e)
	}
	return len(missing)
}

// Flush commits the unwritten entries that the budget admits in one transaction. It reports whether it issued one.
func (j *Journal) Flush(strict bool, out *step.Effects) bool {
	d := &j.disk
	entries := j.takeUnwritten(out)
	if len(entries) == 0 && !d.needStrict {
		return false
	}
	d.issue(commit{entries: entries}, nil, strict || d.needStrict || len(d.unsynced[0])+len(d.unsynced[1])+len(entries) > maxUnsynced, out)
	d.needStrict = false
	return true
}

// issue assigns record numbers and emits the commit.
func (d *disk) issue(c commit, deletes []string, strict bool, out *step.Effects) {
	put := make([]step.Record, 0, len(c.entries)+2)
	for i := range c.entries {
		x := &c.entries[i]
		switch e := x.entry; {
		case e.record <= 1:
			e.record |= d.nextRecord()
		case d.packs[e.record/2] > 0, slices.Contains(d.sharedSlots, e.record/2): // the slot stays, for its other operations
			d.scrub.addCopy(e.Op, e.record)
			d.scrub.addCopy(e.Op, e.record^1) // it may have been pinned since
			e.record = d.nextRecord() | e.record&1
		case e.record&1 == 1: // it may have been written unpinned
			deletes = append(deletes, recordKey(x.log.ID, e.record-1))
		}
		if x.number = x.entry.record; !strict && x.entry.persistence == unsaved {
			x.entry.persistence = savedRelaxed
		}
		put = append(put, step.Record{Key: recordKey(x.log.ID, x.number), Value: x.entry.Op.Bytes})
	}
	for p := c.local; p != nil; p = p.next {
		p.record = d.nextRecord() | 1
		put = append(put, step.Record{Key: recordKey(p.log.ID, p.record), Value: p.op.Bytes})
		put = append(put, p.enclosed...)
	}
	if d.writtenMark != d.durableMark {
		d.writtenMark = d.durableMark
		put = append(put, step.Record{Key: markKey, Value: binary.BigEndian.AppendUint64(nil, encodeMark(d.durableMark))})
	}
	d.commit(c, strict, put, append(deletes, d.evictedPacks...), out)
}

func (d *disk) commit(c commit, strict bool, put []step.Record, deletes []string, out *step.Effects) {
	if d.layout != nil {
		c.layout = d.layout.Translate(put, deletes)
		put, deletes = c.layout.Put, c.layout.Delete
	}
	d.send(c, strict, put, deletes, out)
}

// send emits a commit whose keys are those of the disk.
func (d *disk) send(c commit, strict bool, put []step.Record, deletes []string, out *step.Effects) {
	d.commits++
	c.id, c.packDeletes = commitTag|d.commits, d.packsDeleted+len(d.evictedPacks)
	d.inFlight = append(d.inFlight, c)
	out.Commit(c.id, strict, put, deletes)
}

// nextRecord allocates a slot and returns its even record number.
func (d *disk) nextRecord() uint32 {
	d.lastSlot++
	return 2 * d.lastSlot
}

func recordKey(space op.SpaceID, number uint32) string {
	var key [keyBytes]byte
	copy(key[:], recordPrefix)
	hex.Encode(key[3:], space[:4])
	key[11] = '/'
	for i := len(key) - 1; i > 11; i-- {
		key[i] = byte('0' + number%10)
		number /= 10
	}
	return string(key[:])
}

// Saved is a local operation that is strictly committed and admitted, with the request that it was signed for.
type Saved struct {
	Entry     *Entry
	Request   uint64
	Enclosure op.Enclosure // of its draft
}

// markSynced records that a strict commit completed, so everything written before it survives power loss. It returns
// the pinned operations that have now become safe.
func (d *disk) markSynced() (ids []op.ID) {
	for _, e := range d.unsynced[0] {
		e.persistence = max(e.persistence, savedStrict)
	}
	for _, e := range d.unsynced[1] {
		if e.persistence != savedPinned {
			e.persistence = savedPinned
			ids = append(ids, e.Op.ID)
		}
	}
	clear(d.unsynced[:])
	return ids
}

// Committed handles the result of any of the node's commits, since another layer's strict commit also makes operations
// safe. It returns:
//   - own: the local operations that the commit saved. They are admitted now, and only now may be sent.
//   - failed: the requests whose operations failed. Their chain has ended, and the next operation begins a new one.
//   - strict: the ids of other pinned operations that have become safe from power loss.
func (j *Journal) Committed(in *step.Committed, out *step.Effects) (own []Saved, failed []uint64, strict []op.ID) {
	j.onEstimate(in)
	own, failed, strict = j.handleCommitted(in, out)
	if in.Err != 0 {
		for i := range j.disk.inFlight {
			j.disk.inFlight[i].doomed = true
		}
	}
	if in.Err == step.QuotaExceeded {
		j.caches.full, j.disk.failing = true, true
	}
	if in.Err == 0 || len(j.disk.inFlight) == 0 {
		if in.Err != step.DiskFailed {
			j.dropCaches(out)
		}
		failed = append(failed, j.retryDeferred(out)...)
	}
	if in.Err == 0 {
		j.syncGroup(out)
	}
	j.balance(in.Err == 0, out)
	return own, failed, strict
}

func (j *Journal) handleCommitted(in *step.Committed, out *step.Effects) (own []Saved, failed []uint64, strict []op.ID) {
	j.admitted = j.admitted[:0]
	d := &j.disk
	at := slices.IndexFunc(d.inFlight, func(c commit) bool { return c.id == in.ID })
	if at < 0 { // another layer's commit
		if in.Strict && in.Err == 0 {
			strict = d.markSynced()
		}
		if in.Err != 0 { // it may have held the key that signed the deferred operations
			failed = d.failDeferred()
		}
		return nil, failed, strict
	}
	if d.layout != nil {
		d.layout.Done(&d.inFlight[at].layout, in.Err == 0)
	}
	c := d.inFlight[at]
	d.inFlight = slices.Delete(d.inFlight, at, at+1)
	if in.Err != 0 {
		d.failedAt = d.commits
		for i := range c.entries {
			c.entries[i].entry.persistence, c.entries[i].number = unsaved, 0
		}
		d.unwritten = append(c.entries, d.unwritten...)
		d.needStrict = d.needStrict || in.Strict && (len(c.entries) > 0 || c.local == nil)
		d.writtenMark = 0 // the mark may be lost, so write it again
		d.undoCompaction(&c)
		if in.Err != step.Aborted { // the later commits will be aborted
			for i := range d.inFlight[at:] {
				d.undoCompaction(&d.inFlight[at+i])
			}
		}
		if in.Err == step.QuotaExceeded && !c.lastTry && j.deferLocalWrites(c, at) {
			return nil, nil, nil
		}
		if in.Err == step.Aborted && !c.doomed { // by a commit that the node does not see, the launcher's
			d.failing = true
			j.deferLocalWrites(commit{local: c.local, hint: true}, at)
			return nil, nil, nil
		}
		if c.lastTry {
			d.evictions = 0
		}
		return nil, j.failCommit(c, at, in.Err == step.Aborted), nil
	}
	if len(d.unwritten) == 0 || len(c.entries) > 0 && c.id > commitTag|d.failedAt { // a commit issued before the failure proves nothing
		d.failedAt = 0
	}
	for _, key := range c.dropsCache {
		delete(j.caches.sizes, key)
	}
	if c.dropsCaches {
		clear(j.caches.sizes)
		out.Note(step.NoteCache).Text = step.CacheShed
		j.Flush(false, out) // the failed writes may fit now
	}
	if n := c.packDeletes - d.packsDeleted; n > 0 {
		d.evictedPacks, d.packsDeleted = d.evictedPacks[n:], c.packDeletes
	}
	for _, x := range c.entries {
		d.markUnsynced(x.entry, x.number)
	}
	if in.Strict {
		strict = d.markSynced()
	}
	if c.local == nil || c.local.failed {
		return nil, nil, strict
	}
	if !in.Strict {
		return nil, j.failCommit(c, at, false), strict
	}
	d.evictions = 0
	for ; c.local != nil; c.local = c.local.next {
		e := j.admitCommitted(c.local, out)
		if e == nil {
			return own, j.failCommit(c, at, false), strict
		}
		own = append(own, Saved{e, c.local.request, c.local.enclosure})
	}
	return own, nil, strict
}

// Older reports whether a local entry was saved before another.
func (e *Entry) Older(than *Entry) bool { return e.record < than.record }

// Durable records that all local operations have their receipts, except the given entry (which may be nil) and those
// saved after it. The next boot will not request those receipts again.
func (j *Journal) Durable(except *Entry) {
	d := &j.disk
	mark := d.lastSlot
	for _, c := range d.inFlight {
		if c.local != nil {
			mark = min(mark, c.local.record/2-1)
		}
	}
	if except != nil {
		mark = min(mark, except.record/2-1)
	}
	for _, o := range d.orphans {
		if number, waits := j.Log(o.Space).records[o.ID]; waits { // no receipt could be requested for it yet
			mark = min(mark, number/2-1)
		}
	}
	if d.refusedSlot != 0 {
		mark = min(mark, d.refusedSlot-1)
	}
	d.durableMark = max(d.durableMark, mark)
}
