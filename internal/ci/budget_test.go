package ci

import (
	"testing"
	"time"
)

// TestBudget checks that the search gets 85 % of the budget until there is a finding and 70 % after it, and that each
// finding gets half of the remaining reserve.
func TestBudget(t *testing.T) {
	start := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	now := start
	b := &budget{total: 10 * time.Minute, began: start, now: func() time.Time { return now }}
	left := func(want time.Duration) {
		t.Helper()
		if got := b.searchLeft(); got != want {
			t.Errorf("after %v: %v are left to search, want %v", now.Sub(start), got, want)
		}
	}
	left(510 * time.Second)
	now = start.Add(60 * time.Second)
	left(450 * time.Second)
	if got := b.runLimit(); got != 450*time.Second/4 {
		t.Errorf("a run may take %v", got)
	}
	share, done := b.startFinding()
	if share != 90*time.Second {
		t.Errorf("the first find may take %v", share)
	}
	now = now.Add(40 * time.Second)
	left(360 * time.Second) // the search clock is paused
	if !b.investigating() || b.over() {
		t.Error("the find is not at hand, or the search over")
	}
	done()
	left(360 * time.Second)
	share, done = b.startFinding()
	if share != 70*time.Second {
		t.Errorf("the second find may take %v", share)
	}
	now = now.Add(139*time.Second + 500*time.Millisecond)
	done()
	if share, _ := b.startFinding(); share != -1 {
		t.Errorf("nothing is left of the reserve, and a find may take %v", share)
	}
	now = now.Add(400 * time.Second)
	if !b.over() {
		t.Error("the search goes on for ever")
	}
	free := newBudget(0)
	if share, _ := free.startFinding(); free.over() || free.runLimit() != 0 || share != 0 {
		t.Error("a budget of nothing bounds something")
	}
}
