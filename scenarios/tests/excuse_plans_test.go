package tests

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
)

// excusePlansDir has a folder for each checker of checkersWithExcusePlans, with a plan or a scenario NAME.yaml for each excuse.
// An excuse without a file of its own has a line in the folder's shared.txt, with its id and a path under testdata.
// The folders of other checkers have plans for some of their excuses.
const excusePlansDir = "testdata/excuses"

var checkersWithExcusePlans = []string{"compute", "convergence", "delivery", "policy"}

// excusePlans returns the file that needs each excuse.
func excusePlans(t *testing.T) map[string]string {
	plans := map[string]string{}
	folders, err := os.ReadDir(excusePlansDir)
	if err != nil {
		t.Fatal(err)
	}
	for _, folder := range folders {
		checker := folder.Name()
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
		if _, err := os.Stat(plans[e.ID]); err != nil && slices.Contains(checkersWithExcusePlans, checker) {
			t.Errorf("%s needs a plan that fails without it: add %s/%s.yaml", e.ID, excusePlansDir, e.ID)
		}
		delete(plans, e.ID)
	}
	for id, file := range plans {
		t.Errorf("%s is the plan of %s, which is no excuse", file, id)
	}
}

// TestPlansNeedTheirExcuses checks that, at some network seed, the plan of each excuse passes and fails without it.
func TestPlansNeedTheirExcuses(t *testing.T) {
	slow.Skip(t)
	plans := excusePlans(t)
	for _, id := range slices.Sorted(maps.Keys(plans)) {
		t.Run(id, func(t *testing.T) {
			stored := readStoredPlan(t, plans[id])
			for p := range stored.atNetworkSeeds(seedsToShow) {
				if needsExcuse(t, p, id) {
					t.Logf("it shows with: %s --no-excuse %s", p.command(), id)
					return
				}
			}
			t.Errorf("%s needs the excuse neither at its own network seed nor at 1 to %d: make the circumstance of the excuse last longer "+
				"or happen more often in it, or remove the excuse if no run needs it", plans[id], seedsToShow)
		})
	}
}

// needsExcuse reports whether a plan passes by an excuse, and fails without it. If it breaks a promise with all excuses, the test fails.
func needsExcuse(t *testing.T, p storedPlan, id string) bool {
	p.plan.Scenario.NoExcuse = nil
	excused := p
	excused.plan.Scenario.WarnByDefault()
	o := excused.run(t)
	if g := o.Record.Grade(); g.Outcome == results.Fail {
		t.Fatalf("it fails with all excuses: %s\nFix the node, or keep this run in %s as an open fault. To repeat it: %s",
			results.Attribute(g.Name, g.Why), failingPlansDir, p.command())
	}
	if ok, why := Expected(o); !ok {
		t.Logf("%s: %s", p.command(), why)
		return false
	}
	p.plan.Scenario.NoExcuse = []string{id}
	excusedProperty, used := propertyExcusedBy(&o.Record, id)
	cannotFail := conformance.WhyWaived(excusedProperty) != ""
	return used && (cannotFail || p.run(t).Record.Outcome == results.Fail)
}

// propertyExcusedBy returns the first property of which an excuse hid a violation.
func propertyExcusedBy(r *results.Record, id string) (_ string, found bool) {
	for _, v := range r.Verdicts {
		for _, property := range v.Properties {
			if slices.ContainsFunc(property.Excused, func(c results.ExcusedCases) bool { return c.Excuse == id }) {
				return property.ID, true
			}
		}
	}
	return "", false
}
