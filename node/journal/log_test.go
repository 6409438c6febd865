package journal

import (
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// TestCausesNearAndFar checks that the maximum number of parents round-trips, across blocks and at any distance.
func TestCausesNearAndFar(t *testing.T) {
	const first = 1 << 21
	l := &Log{parents: parentTable{blocks: make([]int, first/blockEntries)}}
	of := func(e *Entry) (all []uint32) {
		for k := range e.Index % (2 + op.MaxDeps) {
			all = append(all, e.Index-1<<(k%22))
		}
		return all
	}
	var entries []*Entry
	for i := range uint32(10 * blockEntries) {
		e := &Entry{Index: first + i}
		l.parents.add(e, of(e))
		entries = append(entries, e)
	}
	for _, e := range entries {
		if got := l.AppendCauses(nil, e); !slices.Equal(got, of(e)) {
			t.Fatalf("entry %d follows %v, want %v", e.Index, got, of(e))
		}
	}
}

// TestChainOfTwoPeople checks that each branch keeps its author when a chain begins twice under two identities.
func TestChainOfTwoPeople(t *testing.T) {
	store := op.NewStore(1 << 20)
	h, ann, bob := newHost(t, store, 9), newWriter(store, 1), newWriter(store, 2)
	bob.device = ann.device
	turns := []*writer{ann, bob, bob, ann, ann, bob}
	for _, w := range turns {
		h.receive(1, w.next(op.SendMessage, h.l.Op(0)))
	}
	for i, w := range turns {
		if e := h.l.Entries[1+i]; !e.Forked || *h.l.Author(e) != w.Identity() {
			t.Errorf("%+v is by %v, want %v", e, h.l.Author(e), w.Identity())
		}
	}
}
