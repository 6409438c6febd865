package scenarios

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/slow"
	"github.com/lifegraph-os/lgos-sim/results"
)

// TestExcusedPlans replays results that a user would call wrong, each with the excuse that hides it turned off.
func TestExcusedPlans(t *testing.T) {
	slow.Skip(t)
	files, err := filepath.Glob("testdata/excused-plans/*.yaml")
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
		if r := o.Record; r.Outcome != results.Fail || !strings.Contains(r.Why, "[excuse ") {
			t.Errorf("%s no longer needs its excuse (%s: %s): narrow the excuse, and make this a regression plan", file, r.Outcome, r.Why)
		}
	}
}
