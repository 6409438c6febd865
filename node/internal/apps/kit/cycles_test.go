package kit

import (
	"math/rand/v2"
	"slices"
	"testing"
)

func TestSuspendCyclesEqualsTransitiveClosure(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for range 500 {
		n := 1 + r.IntN(12)
		arcs := make([]Arc, r.IntN(3*n))
		for i := range arcs {
			arcs[i] = Arc{From: r.IntN(n), To: r.IntN(n)}
		}
		suspendCycles(n, arcs)
		reaches := make([]uint, n) // a bit for each vertex, by the arcs so far
		for v := range reaches {
			reaches[v] = 1 << v
		}
		for i, arc := range arcs {
			if closes := reaches[arc.To]>>arc.From&1 == 1; arc.Suspended != closes {
				t.Fatalf("arc %d of %v: got suspended %t, want %t", i, arcs, arc.Suspended, closes)
			}
			for v := range reaches {
				if reaches[v]>>arc.From&1 == 1 {
					reaches[v] |= reaches[arc.To]
				}
			}
		}
	}
}

// With a search for each arc, this graph would take some 200 million steps.
func TestSuspendCyclesInALongRing(t *testing.T) {
	const n = 20_000
	arcs := make([]Arc, n)
	for i := range arcs {
		arcs[i] = Arc{From: (i + 1) % n, To: i}
	}
	suspendCycles(n, arcs)
	if first := slices.IndexFunc(arcs, func(arc Arc) bool { return arc.Suspended }); first != n-1 {
		t.Errorf("got arc %d as the first suspended one, want only the last", first)
	}
}
