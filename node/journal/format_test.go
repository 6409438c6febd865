package journal

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// pinnedUnder returns the operations in the records under some prefixes, and whether each is pinned.
func pinnedUnder(store *op.Store, disk map[string][]byte, prefixes ...string) map[op.ID]bool {
	pinned := map[op.ID]bool{}
	for key, value := range disk {
		for _, prefix := range prefixes {
			if name, ok := strings.CutPrefix(key, prefix); ok && len(name) >= 19 {
				loose, _ := op.Loose([][]byte{value})
				for _, b := range loose {
					if o, err := store.Open(b); err == nil {
						pinned[o.ID] = pinned[o.ID] || name[18]%2 == 1
					}
				}
			}
		}
	}
	return pinned
}

// TestFormatsAtRandom runs up to three writers on one store. They receive, pin, compact, migrate and restart, and their
// commits interleave and fail. A single writer also rolls back to format 1. No operation or pin may ever leave the store,
// nor, while the window of a single writer is open, its format 1 records.
func TestFormatsAtRandom(t *testing.T) {
	store := op.NewStore(1 << 24)
	genesis, _ := store.Open(testGenesis())
	w := newWriter(store, 7)
	ops := []*op.Operation{w.next("note", genesis)}
	for len(ops) < 40 {
		ops = append(ops, w.next("note"))
	}
	seeds := uint64(600)
	if testing.Short() {
		seeds = 24
	}
	const sharedSlotSeed = 497 // two writers leave a record each in one slot
	for i := range seeds {
		seed := (sharedSlotSeed + i) % 600
		r := rand.New(rand.NewPCG(seed, 1))
		disk, window := map[string][]byte{}, []time.Duration{time.Hour, 3 * time.Second, -1}[seed/3%3]
		var hosts []*host
		for i := range 1 + seed%3 {
			h := &host{t: t, store: store, who: newPerson(1), disk: disk, few: 3, life: byte(80 * i), format: 2, window: window}
			if seed%3 == 0 {
				h.format = 1
			}
			h.boot()
			hosts = append(hosts, h)
		}
		now, whole := map[*host]time.Duration{}, len(hosts) == 1 && window == time.Hour
		var held, held1 map[op.ID]bool
		for n := range 400 {
			h := hosts[r.IntN(len(hosts))]
			switch x := r.IntN(20); {
			case x < 4 && h.l.Count() <= len(ops):
				h.receive(1, ops[h.l.Count()-1])
				h.j.Flush(false, &h.out)
			case x < 6:
				h.j.Secure(h.l, h.l.Entries[r.IntN(h.l.Count())])
				h.j.Flush(true, &h.out)
			case x < 9 && h.j.Migrating():
				now[h] += h.j.Migrate(now[h], &h.out)
			case x == 9:
				if len(hosts) == 1 {
					h.format = uint8(1 + r.IntN(2))
				}
				now[h] = 0
				h.boot()
			case x == 10 && len(h.asked) > 0:
				behind := len(h.asked) - 1
				for h.answer(step.DiskFailed); behind > 0; behind-- {
					h.answer(step.Aborted)
				}
			case len(h.asked) > 0:
				h.answer(0)
				all, old := pinnedUnder(store, disk, "op/", "op2/"), pinnedUnder(store, disk, "op/")
				if lost := lostFrom(held, all); lost != "" {
					t.Fatalf("seed %d, action %d: the store lost %s", seed, n, lost)
				}
				if lost := lostFrom(all, old) + lostFrom(held1, old); whole && lost != "" {
					t.Fatalf("seed %d, action %d: format 1 lacks %s", seed, n, lost)
				}
				held, held1 = all, old
			}
			h.effects()
		}
	}
}

func lostFrom(before, after map[op.ID]bool) string {
	for id, pinned := range before {
		if now, ok := after[id]; !ok || pinned && !now {
			return fmt.Sprintf("operation %v or its pin (pinned: %v)", id, pinned)
		}
	}
	return ""
}
