package journal

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// TestStable has users write in turn, each after the previous one, so that all but the last round is stable (VM-5). Two
// hundred users need more than one batch.
func TestStable(t *testing.T) {
	for _, n := range []int{1, 2, 64, 65, 200} {
		store := op.NewStore(8 << 20)
		h := newHost(t, store, 1000)
		var writers []*writer
		var people []op.Key
		for i := range n {
			writers = append(writers, newWriter(store, uint64(i)+2000))
			people = append(people, writers[i].Identity())
		}
		last := h.l.Entries[0].Op
		for i := range 2 * n {
			last = writers[i%n].next(op.SendMessage, last)
			h.receive(1, last)
			want := h.l.Count() - (n - 1)
			if i < n-1 {
				want = 0 // a user has not written yet
			}
			if got := h.l.Stable(people); got != want {
				t.Fatalf("of %d operations of %d people %d are stable, want %d", h.l.Count(), n, got, want)
			}
		}
	}
}

// TestStableOfBranches checks that a user's operations on any device count, and that what only others have seen does
// not.
func TestStableOfBranches(t *testing.T) {
	store := op.NewStore(1 << 20)
	h := newHost(t, store, 100)
	ann, bob, phone, genesis := newWriter(store, 1), newWriter(store, 2), newWriter(store, 2), h.l.Entries[0].Op
	phone.device = testKey(77)
	a, b := ann.next(op.SendMessage, genesis), bob.next(op.SendMessage, genesis)
	for i, c := range []struct {
		o      *op.Operation
		stable int
	}{{a, 0}, {b, 1}, {newWriter(store, 3).next(op.SendMessage, a, b), 1}, {phone.next(op.SendMessage, a), 2}, {ann.next(op.SendMessage, b), 3}} {
		h.receive(1, c.o)
		if got := h.l.Stable([]op.Key{ann.Identity(), bob.Identity()}); got != c.stable {
			t.Errorf("after operation %d, %d are stable, want %d", i, got, c.stable)
		}
	}
}
