package main

import (
	"runtime/debug"
	"testing"
)

func TestGCPercent(t *testing.T) {
	for live, want := range map[uint64]int{0: 400, 64 << 20: 400, 128 << 20: 300, 256 << 20: 100, 512 << 20: 75, 1 << 30: 75, 2 << 30: 50, 16 << 30: 40} {
		if got := gcPercent(400, live); got != want {
			t.Errorf("a live heap of %d bytes may grow by %d %%, want %d %%", live, got, want)
		}
	}
}

func TestTuneGCIsUndone(t *testing.T) {
	defer debug.SetGCPercent(debug.SetGCPercent(123))
	for setting, want := range map[string]int{"": 400, "123": 123} {
		t.Setenv("GOGC", setting)
		undo := tuneGC(400, 0)
		during := debug.SetGCPercent(want)
		undo()
		if after := debug.SetGCPercent(123); during != want || after != 123 {
			t.Errorf("GOGC=%s: the target was %d during the run and %d after it, want %d and 123", setting, during, after, want)
		}
	}
}
