package tests_test

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestPartitionHeals uses the API as a released program may.
func TestPartitionHeals(t *testing.T) {
	s, ok := scenarios.Find("partition-heal")
	if !ok {
		t.Fatal("no such scenario")
	}
	for seed := range uint64(3) {
		if err := scenarios.Check(s, scenarios.Settings{Seed: seed, Nodes: 20}); err != nil {
			t.Error(err) // what failed, and the command that replays it
		}
	}
}
