package journal

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// TestPlacesNeverMeet checks that spaces share the slot counter, so that records of two boots, or of two spaces with
// the same id prefix, never overwrite each other.
func TestPlacesNeverMeet(t *testing.T) {
	store := op.NewStore(1 << 20)
	h := newHost(t, store, 100)
	w := newWriter(store, 1)
	for life := range 3 {
		for range 3 {
			h.receive(1, w.next(op.SendMessage, h.l.Entries[0].Op))
		}
		h.j.Flush(life%2 == 0, &h.out)
		h.effects()
		h.idle()
		h.boot()
	}
	if len(h.disk) != 9 || h.l.Count() != 10 {
		t.Fatal(len(h.disk), h.l.Count())
	}
}

// TestQuota checks that received operations whose commit failed are retried with the next flush, and that a local
// operation after the failure is committed alone, since it may still fit.
func TestQuota(t *testing.T) {
	store := op.NewStore(1 << 20)
	h := newHost(t, store, 100)
	w := newWriter(store, 1)
	a := w.next(op.SendMessage, h.l.Entries[0].Op)
	h.receive(1, a)
	h.j.Flush(false, &h.out)
	h.effects()
	if n, others := h.j.Unsaved(h.l), h.j.Unsaved(new(Log)); n != 1 || others != 0 {
		t.Fatalf("%d operations are on their way to the disk, %d of another space", n, others)
	}
	if _, failed, strict := h.answer(step.QuotaExceeded); failed != nil || strict != nil || h.j.Unsaved(h.l) != 1 {
		t.Fatal(failed, strict, h.j.Unsaved(h.l))
	}
	if _, err := h.j.Author(h.l.ID, &op.Draft{Kind: op.SendMessage}, 1, 0, &h.out); err != nil {
		t.Fatal(err)
	}
	h.effects()
	if len(h.asked[0].Put) != 1 {
		t.Fatal("it should go alone")
	}
	h.idle()
	e, _ := h.l.Get(a.ID)
	h.j.Secure(h.l, e)
	if !h.j.Flush(true, &h.out) {
		t.Fatal("nothing to flush")
	}
	h.effects()
	_, _, strict := h.answer(0)
	if len(strict) != 1 || !e.Strict() || h.j.Unsaved(h.l) != 0 {
		t.Fatal(strict)
	}
}

// TestRefusedAlone checks that rejected writes stay out of the next local operation's commit, even if a commit that was
// already in flight succeeds. Only a commit issued after the failure shows that there is room again.
func TestRefusedAlone(t *testing.T) {
	store := op.NewStore(1 << 20)
	h := newHost(t, store, 100)
	w := newWriter(store, 1)
	send := func() {
		h.receive(1, w.next(op.SendMessage, h.l.Entries[0].Op))
		h.j.Flush(false, &h.out)
		h.effects()
	}
	own := func() int {
		if _, err := h.j.Author(h.l.ID, &op.Draft{Kind: op.SendMessage}, 1, 0, &h.out); err != nil {
			t.Fatal(err)
		}
		h.effects()
		return len(h.asked[len(h.asked)-1].Put)
	}
	send()
	send()
	h.answer(step.QuotaExceeded)
	h.answer(0)
	if n := own(); n != 1 {
		t.Errorf("%d operations are written together", n)
	}
	h.idle()
	send()
	h.idle()
	h.receive(1, w.next(op.SendMessage, h.l.Entries[0].Op))
	if n := own(); n != 2 {
		t.Errorf("%d operations are written together, though there is room", n)
	}
}

// TestSecure checks that recovered records are not safe from power loss until a strict commit completes.
func TestSecure(t *testing.T) {
	store := op.NewStore(1 << 20)
	h := newHost(t, store, 100)
	a := newWriter(store, 1).next(op.SendMessage, h.l.Entries[0].Op)
	h.receive(1, a)
	h.j.Flush(true, &h.out)
	h.effects()
	h.idle()
	h.boot()
	e, _ := h.l.Get(a.ID)
	if e.Strict() {
		t.Fatal("trusts a disk that it only found")
	}
	h.j.Secure(h.l, e)
	h.j.Secure(h.l, e)
	h.j.Flush(true, &h.out)
	h.effects()
	if len(h.asked[0].Put) != 1 {
		t.Fatal(h.asked[0].Put)
	}
	if _, _, strict := h.answer(0); len(strict) != 1 || !e.Strict() || len(h.disk) != 1 {
		t.Fatal(strict, len(h.disk))
	}
}

// TestStrictness checks that a failed write is retried as strictly as before, and that a local operation which failed
// alone leaves nothing to write.
func TestStrictness(t *testing.T) {
	store := op.NewStore(1 << 20)
	for name, c := range map[string]struct {
		ask           func(h *host)
		again, strict bool
	}{
		"others', relaxed":  {func(h *host) { h.j.Flush(false, &h.out) }, true, false},
		"others', strictly": {func(h *host) { h.j.Flush(true, &h.out) }, true, true},
		"own, with others'": {func(h *host) { h.j.Author(h.l.ID, &op.Draft{Kind: op.SendMessage}, 1, 0, &h.out) }, true, true},
		"own, alone": {func(h *host) {
			h.j.Flush(false, &h.out)
			h.effects()
			h.idle()
			h.j.Author(h.l.ID, &op.Draft{Kind: op.SendMessage}, 1, 0, &h.out)
		}, false, false},
		"nothing, strictly": {func(h *host) {
			h.j.Flush(false, &h.out)
			h.effects()
			h.idle()
			h.j.disk.issue(commit{}, nil, true, &h.out)
		}, true, true},
	} {
		h := newHost(t, store, 100)
		h.receive(1, newWriter(store, 1).next(op.SendMessage, h.l.Entries[0].Op))
		c.ask(h)
		h.effects()
		h.answer(step.DiskFailed)
		h.effects()
		again := h.j.Flush(false, &h.out)
		if h.effects(); again != c.again || again && h.asked[0].Strict != c.strict {
			t.Errorf("%s: written again %t, %v", name, again, h.asked)
		}
	}
}

// TestOthersCommit checks that another layer's commit makes earlier writes safe only if it is strict and succeeds.
func TestOthersCommit(t *testing.T) {
	store := op.NewStore(1 << 20)
	for _, in := range []step.Committed{{ID: 1}, {ID: 1, Strict: true, Err: step.QuotaExceeded}, {ID: 1, Strict: true}} {
		h := newHost(t, store, 100)
		a := newWriter(store, 1).next(op.SendMessage, h.l.Entries[0].Op)
		h.receive(1, a)
		e, _ := h.l.Get(a.ID)
		h.j.Secure(h.l, e)
		h.j.Flush(false, &h.out)
		h.effects()
		h.idle()
		if _, _, strict := h.j.Committed(&in, &h.out); (len(strict) == 1) != (in.Strict && in.Err == 0) || e.Strict() != (len(strict) == 1) {
			t.Errorf("after %+v %d operations are safe", in, len(strict))
		}
	}
}

// hostWithUnpinnedRecords returns a host that has written n operations of another author to its disk.
func hostWithUnpinnedRecords(t *testing.T, n int) *host {
	store := op.NewStore(1 << 20)
	h, w := newHost(t, store, 100), newWriter(store, 1)
	for range n {
		h.receive(1, w.next(op.SendMessage, h.l.Entries[0].Op))
	}
	h.j.Flush(false, &h.out)
	h.effects()
	h.idle()
	return h
}

// TestGivesWayToOne checks that a full disk evicts only as much as a local operation needs, newest first.
func TestGivesWayToOne(t *testing.T) {
	h := hostWithUnpinnedRecords(t, 9)
	if _, err := h.j.Author(h.l.ID, &op.Draft{Kind: op.SendMessage}, 1, 0, &h.out); err != nil {
		t.Fatal(err)
	}
	h.effects()
	h.answer(step.QuotaExceeded)
	h.effects()
	want := []string{recordKey(h.l.ID, 18), recordKey(h.l.ID, 16)}
	if len(h.asked) != 1 || !slices.Equal(h.asked[0].Delete, want) {
		t.Errorf("%v gives way, want %v", h.asked, want)
	}
}

// TestEvictsAgainWhenTheQuotaFalls refuses a retry after an earlier one has succeeded. That needs another eviction.
func TestEvictsAgainWhenTheQuotaFalls(t *testing.T) {
	h := hostWithUnpinnedRecords(t, 20)
	for request := range uint64(3) {
		if _, err := h.j.Author(h.l.ID, &op.Draft{Kind: op.SendMessage}, request+1, 0, &h.out); err != nil {
			t.Fatal(err)
		}
	}
	h.effects()
	for i, want := range []struct {
		result        step.CommitError
		evicts        bool
		saved, denied int
	}{
		{result: step.QuotaExceeded},
		{result: step.Aborted},
		{result: step.Aborted, evicts: true},
		{saved: 1},
		{result: step.QuotaExceeded},
		{result: step.Aborted, evicts: true},
		{saved: 1},
		{saved: 1},
	} {
		saved, denied, _ := h.answer(want.result)
		evicts := slices.Contains(h.effects(), step.NoteEvicted.String())
		if evicts != want.evicts || len(saved) != want.saved || len(denied) != want.denied {
			t.Fatalf("result %d: evicts %t, saved %d, denied %d; want %+v", i, evicts, len(saved), len(denied), want)
		}
	}
}

// FuzzRecover boots from arbitrary disks. Recovery must not panic, admit an unverified operation, or leave a damaged
// record under op/.
func FuzzRecover(f *testing.F) {
	store := op.NewStore(1 << 20)
	genesis, err := store.Open(testGenesis())
	if err != nil {
		f.Fatal(err)
	}
	w := newWriter(store, 1)
	one := w.next(op.SendMessage, genesis)
	two := w.next(op.SendMessage)
	seed := func(records ...step.Record) {
		var b []byte
		for _, r := range records {
			b = append(binary.BigEndian.AppendUint16(append(b, byte(len(r.Key))), uint16(len(r.Value))), r.Key...)
			b = append(b, r.Value...)
		}
		f.Add(b)
	}
	good := []step.Record{{Key: recordKey(one.Space, 2), Value: one.Bytes}, {Key: recordKey(two.Space, 4), Value: two.Bytes}}
	seed(good...)
	seed(good[1])
	seed(good[0], step.Record{Key: good[1].Key, Value: two.Bytes[:100]})
	seed(step.Record{Key: "op/", Value: one.Bytes}, step.Record{Key: "op/00000000/0000000001", Value: one.Bytes})
	seed(step.Record{Key: "bad/" + good[0].Key, Value: nil}, step.Record{Key: "key/device", Value: []byte("secret")})
	f.Fuzz(func(t *testing.T, b []byte) {
		h := newHost(t, store, 100)
		for len(b) >= 3 {
			k, v := int(b[0]), int(binary.BigEndian.Uint16(b[1:]))
			b = b[3:]
			k = min(k, len(b))
			v = min(v, len(b)-k)
			h.disk[string(b[:k])] = b[k : k+v]
			b = b[k+v:]
		}
		h.boot()
		for _, e := range h.l.Entries {
			if o, err := store.Open(e.Op.Bytes); err != nil || o.ID != e.Op.ID {
				t.Fatal("admitted what does not verify")
			}
		}
		h.idle()
		for k, v := range h.disk {
			if _, err := store.Open(v); err != nil && bytes.HasPrefix([]byte(k), []byte("op/")) {
				t.Fatalf("left behind: %q", k)
			}
		}
		n := h.l.Count()
		if h.boot(); h.l.Count() != n {
			t.Fatal("another history from the same disk")
		}
	})
}

func TestManyDamaged(t *testing.T) {
	h := newHost(t, op.NewStore(1<<20), 100)
	for life := range 3 {
		for i := range 500 {
			h.disk[fmt.Sprintf("op/%08x/%010d", i, 500*life+i+1)] = []byte("torn")
		}
		h.boot()
		h.idle()
	}
	if len(h.disk) > maxBad {
		t.Fatal(len(h.disk), "records")
	}
	if _, first := h.disk["bad/op/00000000/0000000001"]; !first {
		t.Error("those that were put aside first are gone")
	}
}
