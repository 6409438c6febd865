package journal

import (
	"encoding/binary"
	"encoding/hex"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A record is one admitted operation, or a pack of them (compaction.go): key "op/", eight hexadecimal digits of the space, "/", its
// number as ten decimal digits; value the operation's bytes, exactly. They are their own checksum: not a bit can change without the
// hash or a signature failing to fit. So a thousand nodes can keep one copy. The number is twice the place in the order of admission,
// and one more where somebody rests on this disk: it is the user's own, or its author was given a receipt. Places are counted over all
// spaces, and never used twice, so that two spaces with equal digits do not meet.
//
// A full disk has caches (cache.go), then even records give way to what the user says. These come again by gossip, and are written when there is room.
//
// Transactions complete in the order issued and go to one log, so that a strict one makes all before it safe as well: what a
// node acknowledged is never on the disk without its causes.
//
// One more record, "durable", holds a place, 4 bytes, big endian: own operations in places up to it have their receipts. It goes
// along with other transactions, so that it may be late; then some are asked about again.
//
// A damaged record is moved to "bad/" and its key, of which a few are kept, and its operation comes again by gossip.
const (
	recordPrefix = "op/"
	keyBytes     = len(recordPrefix) + 8 + 1 + 10
	badPrefix    = "bad/"
	markRecord   = "durable"
	maxBad       = 64
	maxSoft      = 1024              // operations that a loss of power may take; more are committed strictly
	commitTag    = uint64('J') << 56 // top byte of the journal's commit ids
)

// saved says whether an entry is on the disk.
type saved uint8

const (
	unsaved  saved = iota
	relaxed        // in a relaxed commit, in flight or done, or found at boot: power loss may still take it
	strictly       // safe from power loss
	promised       // and from a full disk: under an odd number
)

// disk is what is on its way to the disk.
type disk struct {
	record  uint32 // places used
	commits uint64 // commits issued
	flying  []commit
	todo    []late          // entries to be committed
	soft    [2][]*Entry     // that a completed relaxed commit, or a former life, left on the disk: under even numbers, and under odd ones
	refused uint64          // commits issued when some of what is to be committed was refused; 0 while none is
	strict  bool            // what is to be committed was to be strict, and failed
	mark    uint32          // own operations in places up to it are durable
	marked  uint32          // what the disk was told of it
	failing bool            // the disk was full, and commits are left that it aborts, each with all that is issued by then
	aside   []*pending      // own operations that wait for the end of that
	evicts  bool            // others' records are to give way to them
	damaged int             // records found damaged at boot
	early   []*op.Operation // found at boot, of this device, without all that they follow
	packs   map[uint32]int  // places of packs, and their bytes
	few     int             // packRecords, and what tests put in its place
	given   []string        // keys of packs that gave way, until a transaction that says so is done
	settled int             // how many more there were
	syncing uint64          // the last commit that Sync issued
	grouped bool            // Sync was called while that was on its way
}

// commit is one transaction that is not answered yet.
type commit struct {
	id      uint64
	entries []late
	own     *pending
	evicts  bool // others' records give way to it
	sheds   bool // it deletes all caches
	moved   []moved
	packs   map[uint32]int // that there were before, if it compacts
	given   int            // how many keys of packs that gave way had been named by then
}

type late struct {
	log    *Log
	entry  *Entry
	number uint32 // of the record that was written; 0 while none is
}

// later remembers an admitted entry for the next flush.
func (d *disk) later(l *Log, e *Entry) {
	if e.Op.ID == l.Genesis {
		e.saved = promised // the configuration brings it at every boot
		return
	}
	if number, ok := l.places[e.Op.ID]; ok {
		delete(l.places, e.Op.ID)
		e.record = number
		d.soften(e, number)
		return
	}
	d.todo = append(d.todo, late{log: l, entry: e})
}

// soften remembers that an entry is on the disk under a number, until a loss of power at least.
func (d *disk) soften(e *Entry, number uint32) {
	e.saved, d.soft[number&1] = max(e.saved, relaxed), append(d.soft[number&1], e)
}

// IsJournalCommit tells whether a commit id is the journal's.
func IsJournalCommit(id uint64) bool { return id>>56 == commitTag>>56 }

// Strict tells whether an entry is known to survive power loss and a full disk.
func (e *Entry) Strict() bool { return e.saved == promised }

// Secure has an entry on which others are to rest written so, and again if need be, at the next flush, which is to be a strict one.
func (j *Journal) Secure(l *Log, e *Entry) {
	x := late{log: l, entry: e}
	if written := e.record > 1; written && (e.record&1 == 0 || e.saved == relaxed) && !slices.Contains(j.disk.todo, x) {
		j.disk.todo = append(j.disk.todo, x)
	}
	e.record |= 1
}

// Damaged is how many records this life found damaged on the disk.
func (j *Journal) Damaged() int { return j.disk.damaged }

// Unsaved is how many admitted operations of a space are not on the disk yet.
func (j *Journal) Unsaved(l *Log) int {
	d, late := &j.disk, map[*Entry]bool{}
	for _, c := range append([]commit{{entries: d.todo}}, d.flying...) {
		for _, x := range c.entries {
			if x.log == l && x.entry.saved < strictly {
				late[x.entry] = true
			}
		}
	}
	for _, e := range slices.Concat(d.soft[:]...) { // what is written once more
		delete(late, e)
	}
	return len(late)
}

// Flush commits what was received since the last time, in one transaction. It tells whether there was anything.
func (j *Journal) Flush(strict bool, out *step.Effects) bool {
	d := &j.disk
	if len(d.todo) == 0 && !d.strict {
		return false
	}
	d.issue(commit{entries: d.todo}, nil, strict || d.strict || len(d.soft[0])+len(d.soft[1])+len(d.todo) > maxSoft, out)
	d.todo, d.strict = nil, false
	return true
}

// issue hands a transaction to the world.
func (d *disk) issue(c commit, gone []string, strict bool, out *step.Effects) {
	put := make([]step.Record, 0, len(c.entries)+2)
	for i := range c.entries {
		x := &c.entries[i]
		switch e := x.entry; {
		case e.record <= 1:
			e.record |= d.place()
		case d.packs[e.record/2] > 0: // which others need
			e.record = d.place() | e.record&1
		case e.record&1 == 1: // perhaps nobody rested on it when it was written
			gone = append(gone, recordKey(x.log.ID, e.record-1))
		}
		if x.number = x.entry.record; !strict && x.entry.saved == unsaved {
			x.entry.saved = relaxed
		}
		put = append(put, step.Record{Key: recordKey(x.log.ID, x.number), Value: x.entry.Op.Bytes})
	}
	if c.own != nil {
		c.own.record = d.place() | 1
		put = append(put, step.Record{Key: recordKey(c.own.log.ID, c.own.record), Value: c.own.op.Bytes})
	}
	if d.marked != d.mark {
		d.marked = d.mark
		put = append(put, step.Record{Key: markRecord, Value: binary.BigEndian.AppendUint64(nil, twice(d.mark))})
	}
	d.commit(c, strict, put, append(gone, d.given...), out)
}

func (d *disk) commit(c commit, strict bool, put []step.Record, gone []string, out *step.Effects) {
	d.commits++
	c.id, c.given = commitTag|d.commits, d.settled+len(d.given)
	d.flying = append(d.flying, c)
	out.Commit(c.id, strict, put, gone)
}

// place gives an even number that was not used.
func (d *disk) place() uint32 {
	d.record++
	return 2 * d.record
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

// Saved is an own operation that is strictly on the disk and admitted, with the request that it was signed for.
type Saved struct {
	Entry   *Entry
	Request uint64
}

// safe says that a strict transaction completed: whatever was on the disk by then survives a loss of power. It gives what others may
// rest on now.
func (d *disk) safe() (ids []op.ID) {
	for _, e := range d.soft[0] {
		e.saved = max(e.saved, strictly)
	}
	for _, e := range d.soft[1] {
		if e.saved != promised {
			e.saved = promised
			ids = append(ids, e.Op.ID)
		}
	}
	clear(d.soft[:])
	return ids
}

// Committed takes the answer to a commit, the journal's or another of the node's, which can make operations safe too. Own
// operations that it saved are admitted now: they are given, may be sent from now on, and were not before. Requests whose
// operations failed are given by number; their chain ended, and the next operation begins another. Operations of others that became
// safe from power loss are given by id.
func (j *Journal) Committed(in *step.Committed, out *step.Effects) (own []Saved, failed []uint64, strict []op.ID) {
	own, failed, strict = j.answered(in, out)
	if in.Err == step.QuotaExceeded {
		j.caches.full, j.disk.failing = true, true
	}
	if in.Err == 0 || len(j.disk.flying) == 0 {
		if in.Err != step.DiskFailed {
			j.shed(out)
		}
		failed = append(failed, j.resume(out)...)
	}
	if in.Err == 0 {
		j.syncGroup(out)
	}
	return own, failed, strict
}

func (j *Journal) answered(in *step.Committed, out *step.Effects) (own []Saved, failed []uint64, strict []op.ID) {
	j.admitted = j.admitted[:0]
	d := &j.disk
	at := slices.IndexFunc(d.flying, func(c commit) bool { return c.id == in.ID })
	if at < 0 { // another's
		if in.Strict && in.Err == 0 {
			strict = d.safe()
		}
		if in.Err != 0 { // it may have held the key that they were signed with
			failed = d.abandon()
		}
		return nil, failed, strict
	}
	c := d.flying[at]
	d.flying = slices.Delete(d.flying, at, at+1)
	if in.Err != 0 {
		d.refused = d.commits
		for i := range c.entries {
			c.entries[i].entry.saved, c.entries[i].number = unsaved, 0
		}
		d.todo = append(c.entries, d.todo...)
		d.strict = d.strict || in.Strict && (len(c.entries) > 0 || c.own == nil)
		d.marked = 0 // perhaps; it is told again
		d.restore(&c)
		if in.Err != step.Aborted { // which those behind will be
			for i := range d.flying[at:] {
				d.restore(&d.flying[at+i])
			}
		}
		if in.Err == step.QuotaExceeded && !c.evicts && j.insist(c, at) {
			return nil, nil, nil
		}
		return nil, j.fail(c, at, in.Err == step.Aborted), nil
	}
	if len(d.todo) == 0 || len(c.entries) > 0 && c.id > commitTag|d.refused { // one that was on its way then tells nothing
		d.refused = 0
	}
	if c.sheds {
		clear(j.caches.sizes)
		out.Note(step.NoteCache).Text = step.CacheShed
		j.Flush(false, out) // what was refused may fit now
	}
	if n := c.given - d.settled; n > 0 {
		d.given, d.settled = d.given[n:], c.given
	}
	for _, x := range c.entries {
		d.soften(x.entry, x.number)
	}
	if in.Strict {
		strict = d.safe()
	}
	if c.own == nil || c.own.failed {
		return nil, nil, strict
	}
	if !in.Strict {
		return nil, j.fail(c, at, false), strict
	}
	e := j.save(c.own, out)
	if e == nil {
		return nil, j.fail(c, at, false), strict
	}
	return []Saved{{e, c.own.request}}, nil, strict
}

// Older tells whether an own entry was saved before another one.
func (e *Entry) Older(than *Entry) bool { return e.record < than.record }

// Durable says that all own operations have their receipts, but for the given one and those saved after it; nil is no one. The
// next life will not ask about them.
func (j *Journal) Durable(but *Entry) {
	d := &j.disk
	mark := d.record
	for _, c := range d.flying {
		if c.own != nil {
			mark = min(mark, c.own.record/2-1)
		}
	}
	if but != nil {
		mark = min(mark, but.record/2-1)
	}
	for _, o := range d.early {
		if number, waits := j.Log(o.Space).places[o.ID]; waits { // nobody could be asked about it yet
			mark = min(mark, number/2-1)
		}
	}
	d.mark = max(d.mark, mark)
}
