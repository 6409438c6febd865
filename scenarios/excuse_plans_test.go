package scenarios

import (
	"bytes"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/slow"
	"github.com/lifegraph-os/lgos-sim/results"
)

// excusePlansDir has a folder for each checker of checkersWithExcusePlans, with a plan or a scenario NAME.yaml for each excuse.
// An excuse without a file of its own has a line in the folder's shared.txt, with its id and a path under testdata.
const excusePlansDir = "testdata/excuses"

var checkersWithExcusePlans = []string{"compute", "convergence", "policy"}

// excusePlans returns the file that needs each excuse.
func excusePlans(t *testing.T) map[string]string {
	plans := map[string]string{}
	for _, checker := range checkersWithExcusePlans {
		files, _ := filepath.Glob(filepath.Join(excusePlansDir, checker, "*.yaml"))
		for _, file := range files {
			plans[checker+"/"+strings.TrimSuffix(filepath.Base(file), ".yaml")] = file
		}
		list := filepath.Join(excusePlansDir, checker, "shared.txt")
		text, err := os.ReadFile(list)
		if err != nil && !os.IsNotExist(err) {
			t.Fatal(err)
		}
		for line := range strings.Lines(string(text)) {
			fields := strings.Fields(line)
			if len(fields) != 2 {
				t.Fatalf("%s: want an excuse and a path, got %q", list, line)
			}
			plans[fields[0]] = filepath.Join("testdata", fields[1])
		}
	}
	return plans
}

func TestEachExcuseHasAPlan(t *testing.T) {
	plans := excusePlans(t)
	for _, e := range checkers.Excuses() {
		checker, _, _ := strings.Cut(e.ID, "/")
		if !slices.Contains(checkersWithExcusePlans, checker) {
			continue
		}
		if _, err := os.Stat(plans[e.ID]); err != nil {
			t.Errorf("%s needs a plan that fails without it: add %s/%s.yaml", e.ID, excusePlansDir, e.ID)
		}
		delete(plans, e.ID)
	}
	for id, file := range plans {
		t.Errorf("%s is the plan of %s, which is no excuse", file, id)
	}
}

// TestPlansNeedTheirExcuses checks that the plan of each excuse passes, and fails without it.
func TestPlansNeedTheirExcuses(t *testing.T) {
	slow.Skip(t)
	plans := excusePlans(t)
	for _, id := range slices.Sorted(maps.Keys(plans)) {
		t.Run(id, func(t *testing.T) {
			if ok, why := Expected(runWithout(t, plans[id])); !ok {
				t.Fatalf("%s: %s", plans[id], why)
			}
			r := runWithout(t, plans[id], id).Record
			if r.Outcome != results.Fail {
				t.Errorf("%s does not need the excuse (%s: %s): remove the excuse, or find another plan", plans[id], r.Outcome, r.Why)
			}
		})
	}
}

// runWithout runs a plan, or a scenario with seed 1, with some excuses turned off.
func runWithout(t *testing.T, file string, excuses ...string) *Outcome {
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	var o *Outcome
	if bytes.Contains(text, []byte("lgos-sim-plan:")) {
		var plan *PlanFile
		if plan, err = ReadPlan(file, text); err == nil {
			plan.Scenario.NoExcuse = excuses
			o, err = plan.Run(Settings{})
		}
	} else {
		var s Scenario
		if s, err = Load(file); err == nil {
			s.NoExcuse = excuses
			o, err = Run(s, Settings{Seed: 1})
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	return o
}
