package replication

import (
	"slices"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// orderable tries every order of a history.
func orderable(history []*access, set container.Bitset) bool {
	for i, a := range history {
		if slices.ContainsFunc(history, func(b *access) bool { return b.returned < a.call }) {
			continue
		}
		rest := slices.Delete(slices.Clone(history), i, i+1)
		if a.read && slices.Equal(a.seen, set) && orderable(rest, set) || !a.read && orderable(rest, set.With(a.added)) {
			return true
		}
	}
	return len(history) == 0
}

// TestGrowSetIsExact checks that the model's early pruning changes no verdict.
func TestGrowSetIsExact(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var history []*access
		for i := range rapid.IntRange(4, 7).Draw(t, "accesses") {
			a := &access{call: time.Duration(rapid.IntRange(0, 6).Draw(t, "call")), read: i > 2, added: i}
			a.returned = a.call + time.Duration(rapid.IntRange(1, 9).Draw(t, "length"))
			for _, x := range rapid.SliceOfN(rapid.IntRange(0, 2), 0, 4).Draw(t, "seen") {
				a.seen.Add(x)
			}
			history = append(history, a)
		}
		if got, _ := linearize(history, maxSteps); got == porcupine.Unknown || (got == porcupine.Ok) != orderable(history, nil) {
			t.Fatalf("%v: %v", history, got)
		}
	})
}

// TestGrowSetCap checks that sixty pending additions need few steps, and that a search that is cut short rejects
// nothing.
func TestGrowSetCap(t *testing.T) {
	var history []*access
	for i := range 60 {
		history = append(history, &access{returned: truth.Forever, added: i})
	}
	history = append(history, &access{call: 1, returned: 2, read: true, seen: container.Bitset{1 << 59}})
	for steps, want := range map[int]porcupine.CheckResult{500: porcupine.Ok, 50: porcupine.Unknown} {
		if got, _ := linearize(history, steps); got != want {
			t.Errorf("in %d steps: %v", steps, got)
		}
	}
}

func TestOverlapping(t *testing.T) {
	history := []*access{{call: 0, returned: truth.Forever}, {call: 1, returned: 9}, {call: 2, returned: 3}, {call: 4, returned: 5}, {call: 9, returned: 10}}
	if n, of := overlapping(history); n != 3 || of != 4 {
		t.Errorf("%d of %d", n, of)
	}
}
