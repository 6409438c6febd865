package simtest

import (
	"os"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// Replay runs a saved plan, such as a shrunk failure that is kept as a regression test. The test fails unless the run has the
// outcome that its scenario expects. Of the options it uses Extensions, and Settings as [scenarios.PlanFile.Run] does.
func Replay(t *testing.T, path string, o Options) {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := scenarios.ReadPlanWith(path, text, o.Extensions)
	if err != nil {
		t.Fatal(err)
	}
	run, err := plan.Run(o.Settings)
	if err != nil {
		t.Fatal(err)
	}
	result := run.Record.Result()
	if plan.Generated() {
		result = run.Record.VariedResult()
	}
	if outcome := results.Decide(result); outcome != results.Pass {
		_, why := scenarios.Expected(run)
		t.Errorf("%s: %s: %s", path, outcome, why)
	}
}
