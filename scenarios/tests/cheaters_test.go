package tests

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestCheatersOfSummariesAreDrawn runs a seed at which a single cheater among the six workers gets no task.
// A plan cannot guard this, because it contains its own copy of the scenario.
func TestCheatersOfSummariesAreDrawn(t *testing.T) {
	o, err := Run(builtin("summaries-on-workers"), Settings{Seed: 90418, Nodes: 16, Device: "cpu"})
	if err != nil {
		t.Fatal(err)
	}
	if o.Record.Outcome != results.Pass {
		t.Errorf("%s: %s", o.Record.Outcome, o.Record.Why)
	}
}
