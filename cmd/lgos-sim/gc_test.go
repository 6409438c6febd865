package main

import (
	"math"
	"runtime/debug"
	"testing"
)

func TestGCTarget(t *testing.T) {
	const unlimited = math.MaxInt64
	for live, want := range map[uint64]gcTarget{
		0: {400, smallMemory}, 340 << 20: {400, smallMemory}, 512 << 20: {75, unlimited}, 1 << 30: {75, unlimited},
		2 << 30: {50, unlimited}, 16 << 30: {40, unlimited},
	} {
		got := gcTargetFor(400, live)
		if got != want {
			t.Errorf("a live heap of %d bytes has the target %+v, want %+v", live, got, want)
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
		limit := debug.SetMemoryLimit(-1)
		if limit == smallMemory {
			t.Errorf("GOGC=%s: the memory limit stays after the run", setting)
		}
		if after := debug.SetGCPercent(123); during != want || after != 123 {
			t.Errorf("GOGC=%s: the target was %d during the run and %d after it, want %d and 123", setting, during, after, want)
		}
	}
}
