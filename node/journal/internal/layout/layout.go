// Package layout stores a journal's records in disk format 2.
//
// The journal names a record as format 1 does: "op/", the space and a record number. Two writers on one store, such as
// two tabs of a browser, count the same numbers, and would overwrite each other's records. So format 2 adds the writer's
// id to each key, and a Layout translates between the journal's names and the disk's keys:
//
//	op2/<space>/<number>-<writer>   a record
//	durable/<writer>                the durable mark of that writer's records (marks.go)
//	format/…                        the disk's format, and how much of the rollback window has passed (stamp.go)
//
// The space is 8 hexadecimal digits, and the number 10 decimal ones. A mark covers the records up to twice its value, plus one.
//
// A release of format 1 ignores all these keys. While the rollback window is open, every record and the mark are also
// kept under their format 1 keys, so that such a release finds the whole journal. A boot reads both formats, and the
// migration (migration.go) then adds the copies that are missing or, once the window has closed, removes format 1.
//
// A writer puts format 2 records only under its own id. It deletes another writer's pinned record only in the
// transaction that rewrites its operations, or if they are in a record that outranks it (see Outranks).
package layout

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

const (
	prefix1      = "op/"
	prefix2      = "op2/"
	nameBytes    = 8 + 1 + 10 // the space, a slash and the number
	writerDigits = 16
	key1Bytes    = len(prefix1) + nameBytes
	key2Bytes    = len(prefix2) + nameBytes + 1 + writerDigits
)

// A writer's id is a generation, one more than the greatest on the disk, followed by randomBits of the boot's entropy.
// So only writers that started from the same generation can draw the same id, with a probability of 2⁻⁴⁰.
const (
	randomBits    = 40
	maxGeneration = 1<<(64-randomBits) - 1
)

// Format 1 keys have no room for a writer's id. So that two writers seldom overwrite each other's format 1 copies, each
// skips a random number of slots below maxSkip while the window is open, until half of all slots are used.
const (
	maxSkip   = 1 << 20
	skipLimit = 1 << 29
)

// Layout is the state of one writer. Give it the disk's records with Read, call Settle, and then pass every commit of
// the journal through Translate.
type Layout struct {
	self       string // this writer's id
	generation uint64 // the greatest found
	lastSlot   uint32
	slots      map[uint32]bool // in use; nil after Settle

	records   records
	stamp     stamp
	marks     marks
	migration migration
}

// record says under which keys one of the journal's records is on the disk.
type record struct {
	key     string // the journal's name for it, and its key in format 1
	number  uint32
	format1 bool   // it is stored under key
	found   string // the key under which an earlier writer stored it in format 2, if any
	own     bool   // it is stored under this writer's id
	busy    int    // commits in flight that change it
	value   []byte // kept while the migration may have to copy it
	durable bool   // the mark of found's writer covers it, or that of format 1
	spare   bool   // it holds only duplicates, and is not worth copying
}

func (r *record) format2() bool { return r.own || r.found != "" }

// New returns a layout whose rollback window lasts for the given running time. With a negative one there is no window.
func New(window time.Duration) *Layout {
	return &Layout{records: newRecords(), slots: map[uint32]bool{}, stamp: stamp{window: window, open: window >= 0}}
}

// Read takes the next record of the disk, in ascending order of keys, and returns it as the journal knows it. ok is
// false if the journal must not see it, as for the second copy of a record.
func (l *Layout) Read(r step.Record) (_ step.Record, ok bool) {
	switch {
	case l.stamp.read(r):
		return r, false
	case strings.HasPrefix(r.Key, markKey):
		l.marks.read(r)
		return r, false
	case strings.HasPrefix(r.Key, prefix2):
		return l.readFormat2(r)
	}
	if number, ok := parseKey1(r.Key); ok {
		l.add(&record{key: r.Key, number: number, format1: true, value: r.Value, durable: number/2 <= l.marks.format1})
	}
	return r, true
}

// readFormat2 pairs a record with its format 1 copy, or else names it. It keeps its number unless another record has
// that slot: one of a concurrent writer, or one that a release of format 1 wrote during a rollback.
func (l *Layout) readFormat2(r step.Record) (_ step.Record, ok bool) {
	if len(r.Key) != key2Bytes || r.Key[key2Bytes-writerDigits-1] != '-' {
		return r, false
	}
	key := prefix1 + r.Key[len(prefix2):][:nameBytes]
	number, ok := parseKey1(key)
	generation, valid := parseWriter(writerOf(r.Key))
	if !ok || !valid {
		return r, false
	}
	l.generation = max(l.generation, generation)
	w := l.marks.writer(writerOf(r.Key))
	w.lastSlot = max(w.lastSlot, number/2)
	durable := number/2 <= w.mark
	if twin := l.records.active[key]; twin != nil && twin.found == "" && string(twin.value) == string(r.Value) {
		twin.found, twin.value, twin.durable = r.Key, nil, durable || twin.durable && l.marks.byFormat1()
		return r, false
	}
	if l.slots[number/2] {
		number = 2*(l.lastSlot+1) | number&1
		if key = withNumber(key, number); !durable {
			w.displaced = number / 2
		}
	}
	x := &record{key: key, number: number, found: r.Key, durable: durable}
	if l.add(x); l.stamp.open {
		x.value = r.Value
	}
	return step.Record{Key: key, Value: r.Value}, true
}

func (l *Layout) add(r *record) {
	l.records.active[r.key], l.slots[r.number/2], l.lastSlot = r, true, max(l.lastSlot, r.number/2)
}

// Settle follows the last Read. It chooses the writer's id and plans the migration. It returns the durable mark in the
// journal's numbers, and how many slots the journal should skip.
func (l *Layout) Settle(entropy [32]byte) (mark, skip uint32) {
	sum := sha256.Sum256(append([]byte("lgos-writer-1"), entropy[:]...))
	id := min(l.generation+1, maxGeneration)<<randomBits | binary.BigEndian.Uint64(sum[:])>>(64-randomBits)
	l.self, l.slots = hex.EncodeToString(binary.BigEndian.AppendUint64(nil, id)), nil
	mark = l.lastSlot
	all := l.records.activateAll()
	for _, r := range all {
		if !r.durable {
			mark = min(mark, r.number/2-1)
		}
	}
	l.marks.current = mark
	l.plan(all)
	if l.stamp.open && l.lastSlot < skipLimit {
		skip = binary.BigEndian.Uint32(sum[8:]) % maxSkip
	}
	return mark, skip
}

// Durable reports whether a mark covered a record when the boot found it. With several writers, such a record can be
// above the mark that Settle returns.
func (l *Layout) Durable(key string) bool {
	r, _ := l.records.get(key)
	return r.durable
}

// Outranks reports whether record a is to be kept in preference to record b, if both hold an operation. All writers
// agree on this order, and a rewritten record rises in it, so they cannot delete all copies between them.
func (l *Layout) Outranks(a, b string) bool {
	x, _ := l.records.get(a)
	y, _ := l.records.get(b)
	return cmp.Or(strings.Compare(writerOf(x.found), writerOf(y.found)), strings.Compare(x.found, y.found)) > 0
}

// Needed reports whether a record with a duplicate must stay for now, because a release of format 1 would not find the
// record that outranks it.
func (l *Layout) Needed(duplicate, kept string) bool {
	x, _ := l.records.get(duplicate)
	y, _ := l.records.get(kept)
	return l.stamp.open && x.format1 && !y.format1
}

// Spare notes that a record holds only duplicates.
func (l *Layout) Spare(key string) { l.records.activate(key).spare = true }

// Unmigrated reports whether a record is stored only in format 1.
func (l *Layout) Unmigrated(key string) bool {
	r, found := l.records.get(key)
	return found && !r.format2()
}

// Bytes returns the space that a record takes whose value has n bytes. For an unknown key, that is the space that it
// would take if it were written now.
func (l *Layout) Bytes(key string, n int) (total int) {
	format1, format2 := l.stamp.open, true
	if r, found := l.records.get(key); found && r.busy == 0 {
		format1, format2 = r.format1, r.format2()
	}
	if format1 {
		total += key1Bytes + n
	}
	if format2 {
		total += key2Bytes + n
	}
	return total
}

// Overhead returns the most that marks and the stamp can add to a commit.
func (l *Layout) Overhead() int {
	n := (len(markPrefix) + writerDigits + markBytes) * (2 + len(l.marks.writers))
	if !l.stamp.stored {
		n += maxStampBytes
	}
	return n
}

// parseKey1 returns the record number in a key of format 1.
func parseKey1(key string) (number uint32, ok bool) {
	if len(key) != key1Bytes || !strings.HasPrefix(key, prefix1) || key[len(prefix1)+8] != '/' {
		return 0, false
	}
	n, err := strconv.ParseUint(key[key1Bytes-10:], 10, 32)
	return uint32(n), err == nil && n > 1 && n < 1<<31
}

// withNumber replaces the number in a key of format 1.
func withNumber(key string, number uint32) string {
	digits := strconv.FormatUint(uint64(number), 10)
	return key[:key1Bytes-10] + "0000000000"[len(digits):] + digits
}

func parseWriter(id string) (generation uint64, ok bool) {
	n, err := strconv.ParseUint(id, 16, 64)
	return n >> randomBits, err == nil && len(id) == writerDigits
}

// writerOf returns the writer's id in a key of format 2, or "" for an empty key.
func writerOf(key string) string { return key[max(0, len(key)-writerDigits):] }

// ownKey returns this writer's key for one of the journal's.
func (l *Layout) ownKey(key string) string { return keyOfWriter(key, l.self) }

func keyOfWriter(key, writer string) string { return prefix2 + key[len(prefix1):] + "-" + writer }
