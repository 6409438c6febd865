package scenarios

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/slow"
	"github.com/lifegraph-os/lgos-sim/results"
)

// TestFailingPlans replays open faults of the node. Where an excuse hides one, its plan turns that off.
func TestFailingPlans(t *testing.T) {
	slow.Skip(t)
	files, err := filepath.Glob("testdata/failing-plans/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no plans: %v", err)
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		plan, err := ReadPlan(file, text)
		if err != nil {
			t.Fatal(err)
		}
		o, err := plan.Run(Settings{})
		if err != nil {
			t.Fatal(err)
		}
		if r := o.Record; r.Outcome != results.Fail {
			t.Errorf("%s no longer fails (%s: %s): make it a regression plan, and narrow the excuse that it names", file, r.Outcome, r.Why)
		}
	}
}
