package tests

import (
	"bytes"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
)

// failingPlansDir holds the open faults of the node. Where an excuse hides one, its plan turns that off.
const failingPlansDir = "testdata/failing-plans"

// symptomPattern matches a property in parentheses, with which the leading comment of a failing plan names its symptom.
var symptomPattern = regexp.MustCompile(`\(([a-z]+/[a-z0-9-]+)\)`)

// symptoms returns the properties that the plan's leading comment names.
func (p storedPlan) symptoms() (properties []string) {
	comment, _, _ := bytes.Cut(p.text, []byte("lgos-sim-plan:"))
	for _, match := range symptomPattern.FindAllSubmatch(comment, -1) {
		properties = append(properties, string(match[1]))
	}
	return properties
}

// plansIn returns the files of a folder, which must have some.
func plansIn(t *testing.T, folder string) []string {
	files, err := filepath.Glob(filepath.Join(folder, "*.yaml"))
	if err != nil || len(files) == 0 {
		t.Fatalf("no plans in %s: %v", folder, err)
	}
	return files
}

func TestFailingPlansNameTheirSymptoms(t *testing.T) {
	for _, file := range plansIn(t, failingPlansDir) {
		if len(readStoredPlan(t, file).symptoms()) == 0 {
			t.Errorf("%s: begin it with a comment that describes the fault and names the violated property, as in (delivery/timely-delivery)", file)
		}
	}
}

// TestFailingPlans checks that each open fault shows at some network seed. A violation of another property does not count.
func TestFailingPlans(t *testing.T) {
	slow.Skip(t)
	for _, file := range plansIn(t, failingPlansDir) {
		t.Run(filepath.Base(file), func(t *testing.T) {
			stored := readStoredPlan(t, file)
			symptoms := stored.symptoms()
			for p := range stored.atNetworkSeeds(seedsToShow) {
				r := &p.run(t).Record
				if violatesAny(r, symptoms) {
					t.Logf("it shows with: %s", p.command())
					return
				}
				if r.Outcome == results.Fail {
					t.Logf("%s fails otherwise: %s", p.command(), r.Why)
				}
			}
			t.Errorf("%s violates %v neither at its own network seed nor at 1 to %d. If you have fixed the fault, move the plan to testdata/plans "+
				"or testdata/slow-plans, and narrow any excuse that it turns off. If not, strengthen the conditions that cause the fault",
				file, symptoms, seedsToShow)
		})
	}
}

func violatesAny(r *results.Record, properties []string) bool {
	return slices.ContainsFunc(properties, func(id string) bool {
		_, violated := r.Failure(id)
		return violated
	})
}
