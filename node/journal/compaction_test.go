package journal

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// take receives an operation and commits it.
func (h *host) take(o *op.Operation) {
	h.receive(1, o)
	h.write(false)
}

func (h *host) write(strict bool) {
	h.j.Flush(strict, &h.out)
	h.effects()
	h.idle()
}

// reopen reboots the host with a disk that never fails.
func (h *host) reopen() {
	h.boot()
	h.idle()
}

// grown returns a host that has received a linear history of the given length, and committed it one operation at a
// time.
func grown(t *testing.T, store *op.Store, length int) *host {
	h := newHost(t, store, 100)
	last := h.l.Entries[0].Op
	writers := []*writer{newWriter(store, 1), newWriter(store, 2)}
	for i := range length {
		last = writers[i%2].next(op.SendMessage, last)
		h.take(last)
	}
	return h
}

// rest pins entries.
func (h *host) rest(entries ...*Entry) {
	for _, e := range entries {
		h.j.Secure(h.l, e)
	}
	h.write(true)
}

func (h *host) used() (bytes int) {
	for k, v := range h.disk {
		bytes += len(k) + len(v)
	}
	return bytes
}

// lost counts the operations that the journal considers saved but that are not in their record.
func (h *host) lost() (n int) {
	type place struct {
		record uint32
		op     string
	}
	on := map[place]bool{}
	for k, v := range h.disk {
		if number, ok := parseRecordNumber(strings.TrimPrefix(k, recordPrefix)); ok {
			ops, _ := op.Loose([][]byte{v})
			for _, b := range ops {
				on[place{number, string(b)}] = true
			}
		}
	}
	for _, e := range h.l.Entries[1:] {
		if e.persistence != unsaved && !on[place{e.record, string(e.Op.Bytes)}] {
			n++
		}
	}
	return n
}

// TestCompact checks that after a reboot 500 operations take two records and less than half the space, and that hosts
// with the same operations share the bytes. A few new records stay as they are; many are packed together with the pack
// that is not full.
func TestCompact(t *testing.T) {
	store := op.NewStore(1 << 24)
	h, twin := grown(t, store, 500), grown(t, store, 500)
	loose := h.used()
	for _, x := range []*host{h, twin} {
		if x.reopen(); len(x.disk) != 2 || x.used() > loose/2 || x.l.Count() != 501 || x.lost() > 0 {
			t.Fatalf("%d records of %d bytes, %d before; %d operations, %d lost", len(x.disk), x.used(), loose, x.l.Count(), x.lost())
		}
	}
	for k, v := range h.disk {
		if &v[0] != &twin.disk[k][0] {
			t.Errorf("two copies of pack %s", k)
		}
	}
	if h.boot(); len(h.asked) > 0 {
		t.Errorf("the life after writes %v", h.asked)
	}
	w := newWriter(store, 3)
	for _, c := range []struct{ more, records int }{{minPackRecords - 1, minPackRecords + 1}, {1, 3}, {minPackRecords, 3}, {packOps / 2, 3}, {1, 4}} {
		for range c.more {
			h.take(w.next(op.SendMessage, h.l.Entries[0].Op))
		}
		whole := h.l
		if h.reopen(); len(h.disk) != c.records {
			t.Errorf("after %d more there are %d records, not %d", c.more, len(h.disk), c.records)
		}
		if why := sameLogs(whole, h.l); why != "" || h.lost() > 0 {
			t.Fatalf("the next life has other %s, %d lost", why, h.lost())
		}
	}
}

// TestShelf checks that an operation's pinned record takes precedence, whichever record is read first.
func TestShelf(t *testing.T) {
	o := &op.Operation{ID: op.ID{1}}
	for _, records := range [][2]uint32{{5, 8}, {8, 5}} {
		s := diskScan{index: map[op.ID]int{}}
		for _, r := range records {
			s.add(stored{op: o, record: r})
		}
		if len(s.found) != 1 || s.found[0].record != 5 || s.duplicates[0].record != 8 {
			t.Errorf("of %v counts %v", records, s.found)
		}
	}
}

// TestPackCost checks that packing is added to the step's cost so far.
func TestPackCost(t *testing.T) {
	h := grown(t, op.NewStore(1<<20), 2)
	h.out.Cost = time.Second
	if h.j.Pack(OpsOf(h.l.Entries), &h.out); h.out.Cost != time.Second+3*op.CostPack {
		t.Errorf("%v", h.out.Cost)
	}
}

// TestPacksGiveWay checks that a full disk evicts packs for local writes, but never a pinned operation or its ancestors, even after a
// reboot.
func TestPacksGiveWay(t *testing.T) {
	store := op.NewStore(1 << 24)
	h := grown(t, store, 600)
	var pinned []op.ID
	for i := 3; i < 100; i += 3 {
		h.rest(h.l.Entries[i])
		pinned = append(pinned, h.l.Entries[i].Op.ID)
	}
	last := h.l.Entries[600].Op.ID
	h.reopen()
	h.rest(h.l.Entries[1]) // it is in an evictable pack
	pinned = append(pinned, h.l.Entries[1].Op.ID)
	h.reopen()
	quota := h.used()
	for range 200 {
		h.say(t, 0, quota)
	}
	h.reopen()
	if !h.l.Holds(pinned) {
		t.Error("a pinned operation cannot be applied")
	}
	if h.l.Held(last) != nil || h.used() > quota {
		t.Errorf("the last pack is still there, or the disk has more than %d bytes: %d", quota, h.used())
	}
}

// say authors an operation of some KiB on a disk with a quota, and reports whether it was saved.
func (h *host) say(t *testing.T, kib, quota int) (saved bool) {
	d := &op.Draft{Kind: op.GraphEdit}
	d.Add(op.Mutation{Code: op.CreateNode, Type: "note"})
	for i := range kib {
		d.Add(op.Mutation{Code: op.Register, Element: op.Own(0), Prop: string(rune('a' + i)), Value: append([]byte{0x79, 3, 0xf0}, bytes.Repeat([]byte{'a'}, 0x3f0)...)})
	}
	if _, err := h.j.Author(h.l.ID, d, 1, 0, &h.out); err != nil {
		t.Fatal(err)
	}
	h.effects()
	return h.full(quota)
}

// full completes all commits like a disk with a quota, and reports whether any local operation was saved.
func (h *host) full(quota int) (own bool) {
	for aborted := 0; len(h.asked) > 0; aborted-- {
		c, bad := h.asked[0], step.Aborted
		if aborted <= 0 {
			bad = 0
			before := h.used()
			after := before
			size := map[string]int{}
			for _, k := range c.Delete {
				size[k] = 0
			}
			for _, r := range c.Put {
				size[r.Key] = len(r.Key) + len(r.Value)
			}
			for k, n := range size {
				if v, had := h.disk[k]; had {
					after -= len(k) + len(v)
				}
				after += n
			}
			if after > before && after > quota {
				bad, aborted = step.QuotaExceeded, len(h.asked)
			}
		}
		saved, _, _ := h.answer(bad)
		own = own || len(saved) > 0
		h.effects()
	}
	return own
}

// TestTooLongForTheDisk checks that an oversized write does not block a small one: packs that were evicted for it in
// vain still make room for the next.
func TestTooLongForTheDisk(t *testing.T) {
	h := grown(t, op.NewStore(1<<24), 200)
	h.reopen()
	quota := h.used() + 100
	if h.say(t, 60, quota) {
		t.Fatal("there is no room for that")
	}
	for range 3 { // as the timer does
		h.j.Flush(false, &h.out)
		h.effects()
		h.full(quota)
	}
	if !h.say(t, 0, quota) {
		t.Errorf("a short message is refused, and %d bytes of others' lie there", h.used())
	}
}

// TestPackFails checks that all records stay in place until the next boot if compaction fails.
func TestPackFails(t *testing.T) {
	h := grown(t, op.NewStore(1<<24), 100)
	h.rest(h.l.Entries[1:40]...)
	h.boot()
	for len(h.asked) > 0 {
		h.answer(step.DiskFailed)
		h.effects()
	}
	h.write(false)
	if h.l.Count() != 101 || h.lost() > 0 {
		t.Fatalf("%d operations, %d lost", h.l.Count(), h.lost())
	}
	h.reopen()
	if h.reopen(); len(h.disk) != 2 || h.l.Count() != 101 || h.lost() > 0 || h.l.Entries[1].record&1 == 0 {
		t.Errorf("%d records, %d operations, %d lost", len(h.disk), h.l.Count(), h.lost())
	}
}

// TestRefusedPacksAndReceipts checks that the next boot still knows which local operations lack receipts after a failed
// compaction.
func TestRefusedPacksAndReceipts(t *testing.T) {
	store := op.NewStore(1 << 24)
	h := grown(t, store, 5)
	h.say(t, 0, 1<<30)
	h.j.Durable(nil)
	for i := range 21 { // packs of others' long operations, so that the local one gets a later record
		h.take(newWriter(store, uint64(i+3)).next(string(bytes.Repeat([]byte{'k'}, 40<<10)), h.l.Entries[0].Op))
		h.rest(h.l.Entries[h.l.Count()-1])
	}
	h.say(t, 0, 1<<30)
	said := h.l.Entries[h.l.Count()-1].Op

	h.boot()
	oldest := h.j.Undurable(&h.out)[0]
	h.effects()
	for len(h.asked) > 0 {
		h.answer(step.DiskFailed)
		h.effects()
	}
	h.j.Durable(oldest) // as the receipt timer does when none has arrived
	h.say(t, 0, 1<<30)
	h.boot()
	if !slices.ContainsFunc(h.j.Undurable(&h.out), func(e *Entry) bool { return e.Op.ID == said.ID }) {
		t.Errorf("it counts as durable; the mark is %d", h.j.disk.durableMark)
	}
}

// TestDamageOnFullDisk checks a disk too full to quarantine a damaged record, which takes a few more bytes. Nothing is
// compacted, and all records stay in place and can be evicted for local writes.
func TestDamageOnFullDisk(t *testing.T) {
	h := grown(t, op.NewStore(1<<24), 200)
	quota, key := h.used(), recordKey(h.l.ID, 40)
	h.disk[key] = slices.Clone(h.disk[key])
	h.disk[key][len(h.disk[key])-1] ^= 1
	for life := range 3 {
		h.boot()
		for range 5 { // as the timer does
			h.full(quota)
			h.j.Flush(false, &h.out)
			h.effects()
		}
		if h.full(quota); h.lost() > 0 || !h.say(t, 0, quota) {
			t.Errorf("life %d: a message is refused, and %d bytes of others' lie there; %d operations are lost", life, h.used(), h.lost())
		}
	}
}

// TestLongRecordsStay checks that packs at their byte limit are not repacked, even with few operations.
func TestLongRecordsStay(t *testing.T) {
	store := op.NewStore(1 << 26)
	h, w := newHost(t, store, 100), newWriter(store, 1)
	last := h.l.Entries[0].Op
	say := func(kind string, n int) {
		for range n {
			last = w.next(kind, last)
			h.take(last)
		}
	}
	say(string(bytes.Repeat([]byte{'k'}, 2000)), 300)
	h.reopen()
	say(op.SendMessage, 60)
	h.boot()
	wrote := 0
	for _, c := range h.asked {
		for _, r := range c.Put {
			wrote += len(r.Value)
		}
	}
	if wrote == 0 || wrote > 60<<10 {
		t.Errorf("%d bytes are written", wrote)
	}
}

// TestPackOfTwoSpaces checks that an operation in the pack of another space with the same id prefix does not enter that
// space.
func TestPackOfTwoSpaces(t *testing.T) {
	store := op.NewStore(1 << 20)
	h := newHost(t, store, 100)
	g := h.l.Entries[0].Op
	astray := newWriter(store, 2).write(op.SendMessage, nil, []*op.Operation{g}, func(h *op.Header) { h.Space[31] ^= 1 })
	h.disk[recordKey(h.l.ID, 2)] = op.Pack([]*op.Operation{newWriter(store, 1).next(op.SendMessage, g), astray})
	if h.boot(); h.l.Count() != 2 {
		t.Errorf("%d operations", h.l.Count())
	}
}

// TestDamagedPack checks that a flipped signature bit loses one operation, whose descendants wait for it. The rest
// survives and stays pinned. A flipped body bit also loses the operations that refer to it.
func TestDamagedPack(t *testing.T) {
	store := op.NewStore(1 << 24)
	h := grown(t, store, 200)
	h.rest(h.l.Entries[1:]...)
	h.reopen()
	last, first := h.l.Entries[200].Op, h.l.Entries[1].Op
	for _, o := range []*op.Operation{last, first} {
		for k, v := range h.disk {
			if at := bytes.Index(v, o.Bytes[len(o.Bytes)-64:]); at >= 0 {
				h.disk[k] = slices.Clone(v)
				h.disk[k][at] ^= 1
			}
		}
		if h.reopen(); h.j.Damaged() != 1 {
			t.Fatalf("%d records are damaged", h.j.Damaged())
		}
		if h.reopen(); h.j.Damaged() != 0 {
			t.Fatal("the damage is found once more")
		}
		h.take(o)
		if h.reopen(); h.l.Count() != 201 || h.lost() > 0 {
			t.Errorf("%d operations, %d lost", h.l.Count(), h.lost())
		}
		for _, e := range h.l.Entries[1:] {
			if e.record&1 == 0 && e.Op != last && e.Op != first {
				t.Fatal("it is forgotten that others rest on it")
			}
		}
	}
}

// TestLongOperations checks that a pack holds no more than can be unpacked, and that records which packing would not
// shrink stay as they are.
func TestLongOperations(t *testing.T) {
	store := op.NewStore(1 << 26)
	h, w := newHost(t, store, 100), newWriter(store, 1)
	last := h.l.Entries[0].Op
	for i := range 100 {
		kind := op.SendMessage
		if i%3 == 0 {
			kind = string(bytes.Repeat([]byte{'k'}, 50<<10)) // from a later release
		}
		last = w.next(kind, last)
		h.take(last)
	}
	if ops, err := Unbundle(h.l.Bundle()); err != nil || len(ops) != h.l.Count() {
		t.Errorf("a file gives %d of %d operations: %v", len(ops), h.l.Count(), err)
	}
	before := h.used()
	if h.reopen(); h.l.Count() != 101 || h.j.Damaged() > 0 || h.used() > before || h.lost() > 0 {
		t.Errorf("%d operations, %d damaged records; %d bytes, %d before", h.l.Count(), h.j.Damaged(), h.used(), before)
	}
}
