package journal

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// TestBeforeStopsAtTheChain asks about an old entry of a chain that is still in use. The pass must not go back that far.
func TestBeforeStopsAtTheChain(t *testing.T) {
	store := op.NewStore(1 << 20)
	h, writers := newHost(t, store, 9), []*writer{newWriter(store, 1), newWriter(store, 2), newWriter(store, 3)}
	last := uint32(0)
	for ; last < 60; last++ {
		h.receive(1, writers[last%3].next(op.SendMessage, h.l.Op(last)))
	}
	if before := h.l.Before(1, last); !before || last-h.l.ancestry.downTo >= uint32(len(writers)) {
		t.Errorf("Before is %v after a pass from entry %d down to %d", before, last, h.l.ancestry.downTo)
	}
}
