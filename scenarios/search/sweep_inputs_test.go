package search

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestDataChangedDuringASweep checks that no run is stored under the hash of a file that it did not read.
func TestDataChangedDuringASweep(t *testing.T) {
	file := filepath.Join(t.TempDir(), "rtt.txt")
	write := func(ms int) {
		err := os.WriteFile(file, fmt.Appendf(nil, "0 %d\n%d 0\n", ms, ms), 0o644)
		if err != nil {
			t.Error(err)
		}
	}
	write(20)
	text := fmt.Sprintf("nodes: 4\nduration: 8s\nwork: [{kind: chat, operations: 10}]\nnetwork: {kind: matrix, file: %q, unit: ms}\n", file)
	o := SweepOptions{Swarm: swarmOf(t, Swarm{Seed: 1}, text), Runs: 2, Jobs: 1, Out: t.TempDir()}
	o.Tick = func(SweepSummary) { write(30) }
	s, err := Sweep(t.Context(), o)
	if err == nil || !strings.Contains(err.Error(), "rtt.txt") || s.Runs != 1 {
		t.Errorf("want 1 run and an error that names the file, got %d and %v", s.Runs, err)
	}
}
