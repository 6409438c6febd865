package tests

import (
	"testing"

	. "github.com/lifegraph-os/lgos-sim/scenarios"
)

func TestEachTierIsMet(t *testing.T) {
	o, err := Run(builtin("late-joiner"), Settings{Seed: 1, Nodes: 30})
	if err != nil {
		t.Fatal(err)
	}
	for _, tier := range []string{"heads", "a sketch", "ranges"} {
		if metric(o, "exact pulls by "+tier) == 0 {
			t.Errorf("no pull by %s", tier)
		}
	}
}
