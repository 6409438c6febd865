package journal

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// TestPromisedAncestorsStay takes the quota away after a receipt. The node evicts what follows the promised operation, and
// denies its user's write rather than evict what precedes it.
func TestPromisedAncestorsStay(t *testing.T) {
	cases := map[string]struct{ hidden, restarts bool }{
		"known quota":                  {},
		"hidden quota":                 {hidden: true},
		"known quota after a restart":  {restarts: true},
		"hidden quota after a restart": {hidden: true, restarts: true},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			b := newBrowser(t, 1<<20)
			b.hidden = c.hidden
			promised := b.hear(40)
			if !b.promise(promised) {
				t.Fatal("no receipt on an empty disk")
			}
			if c.restarts {
				b.restart() // packs the ancestors
			}
			later := b.hear(10)
			b.quota = 1000
			b.reclaim()
			for range 5 {
				if b.ownWrite() {
					t.Fatal("a write was saved beyond the quota")
				}
				b.reclaim()
			}
			b.restart()
			if _, ok := b.l.Get(promised.Op.ID); !ok {
				t.Error("the promised operation is not applied after a restart")
			}
			if b.l.Held(later.Op.ID) != nil {
				t.Error("an operation that nobody relies on was not evicted")
			}
		})
	}
}

// TestReceiptWaitsForAncestors asks for a receipt for an entry that was pinned without its ancestors, as an essential one is.
func TestReceiptWaitsForAncestors(t *testing.T) {
	for _, state := range []string{"pinned", "being pinned"} {
		t.Run(state, func(t *testing.T) {
			b := newBrowser(t, 1<<20)
			for range 3 {
				b.j.Receive(1, b.peer.next(op.SendMessage, b.l.Entries[0].Op).Bytes, &b.out)
			}
			e := b.l.Entries[3]
			b.j.Secure(b.l, e)
			b.j.budget.noCopies = true
			b.j.Flush(true, &b.out)
			if state == "pinned" {
				b.settle()
			}
			b.j.budget.noCopies = false
			if !b.j.MayPromise(e, &b.out) {
				t.Fatal("no receipt on an empty disk")
			}
			b.j.Flush(true, &b.out)
			if state == "being pinned" {
				b.j.Account(&b.out)
				b.effects()
				b.j.Committed(&step.Committed{ID: b.asked[0].ID, Strict: true, Storage: b.estimate()}, &b.out)
				b.asked = b.asked[1:]
			}
			if e.Strict() {
				t.Fatal("the receipt is due before the ancestors are written")
			}
			b.settle()
			b.restart()
			if _, ok := b.l.Get(e.Op.ID); !ok || !e.Strict() {
				t.Errorf("applied after a restart: %v; receipt due: %v", ok, e.Strict())
			}
		})
	}
}
