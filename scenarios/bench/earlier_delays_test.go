package bench

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
)

// A build that counts the author's commit of 8 ms is no slower than one that did not.
func TestDelaysAreComparedLikeForLike(t *testing.T) {
	side := func(rows ...results.Measure) SavedRows { return SavedRows{Rows: rows, Costs: costsOf(rows)} }
	const name = "flood/8 nodes/delivery p50"
	old := side(count(name, "s", "lower", 0.010))
	now := side(count(name, "s", "lower", 0.018), count(name+afterSaving, "s", "lower", 0.010))
	now.LowerBounds = []string{name}

	_, later, fromSaving := MatchDelays(old, now)
	isWhole := len(later.Rows) == 1 && len(later.Costs) == 1
	if !fromSaving || !isWhole || later.values(name)[0] != 0.010 || later.isLowerBound(name) {
		t.Errorf("against v0.6, want only the delay after saving: %+v", later)
	}
	earlier, later, fromSaving := MatchDelays(now, now)
	keepsCosts := len(earlier.Costs) == 1 && len(later.Costs) == 1
	if fromSaving || !keepsCosts || later.values(name)[0] != 0.018 || !later.isLowerBound(name) {
		t.Errorf("against itself, want the delay from the request as the only cost: %+v", later)
	}
}
