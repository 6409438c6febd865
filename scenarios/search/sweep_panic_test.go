package search

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func TestSweepSavesThePlanOfAPanic(t *testing.T) {
	o := small(t.TempDir(), 1)
	sound, _, err := o.Only(Recipe{0}, nil)
	if err != nil {
		t.Fatal(err)
	}
	o.Seat = func(sim.HostID, sim.Seat) sim.Seat { panic("a bug outside every node") }
	var found SweepRun
	o.Found = func(r SweepRun) { found = r }
	_, err = Sweep(t.Context(), o)
	if err != nil || found.Kind() != (Kind{Panic, "simulator"}) {
		t.Fatalf("want a panic of the simulator, got %v and %+v", err, found)
	}
	plan, err := os.ReadFile(filepath.Join(found.Dir, results.PlanName))
	if err != nil || !bytes.Equal(plan, sound.Plan) {
		t.Fatalf("want the plan of the same run without the bug, got %v and\n%s", err, plan)
	}
	record, err := results.Load(found.Dir)
	if err != nil || record.Grade().Outcome != results.Fail || !strings.Contains(record.Why, "a bug outside") {
		t.Errorf("want a failed record with the panic, got %v and %+v", err, record)
	}
	only, _, err := o.Only(Recipe{0}, nil)
	if err != nil || !only.Record.Problem.Panicked() || !bytes.Equal(only.Plan, plan) {
		t.Errorf("the recipe alone does not give the same panic and plan: %v", err)
	}
}
