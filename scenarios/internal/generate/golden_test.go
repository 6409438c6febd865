package generate_test

import (
	"crypto/sha256"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// TestVersion2KeepsItsRecipes compares plans with those that v0.3 makes of the same recipes. A plan has the kinds with their
// fields, the releases and, in the ids of its spaces, the charters. It does not depend on what nodes do.
func TestVersion2KeepsItsRecipes(t *testing.T) {
	const file = "testdata/version2-recipes.txt"
	want := slow.Cases(t, 5, readGolden(t, file))
	compareWithGolden(t, file, want, hashPlans(t, 2, want))
}

// TestVersion3KeepsItsRecipes does the same for v0.4. The recipes cover the whole cycle of strategies, and some aimed runs.
func TestVersion3KeepsItsRecipes(t *testing.T) {
	const file = "testdata/version3-recipes.txt"
	want := slow.Cases(t, 7, readGolden(t, file)) // every fifth would always have the same turn
	compareWithGolden(t, file, want, hashPlans(t, 3, want))
}

// TestVersion4KeepsItsRecipes does the same for v0.5.
func TestVersion4KeepsItsRecipes(t *testing.T) {
	const file = "testdata/version4-recipes.txt"
	want := slow.Cases(t, 7, readGolden(t, file))
	compareWithGolden(t, file, want, hashPlans(t, 4, want))
}

// TestVersion5KeepsItsRecipes does the same for v0.6.
func TestVersion5KeepsItsRecipes(t *testing.T) {
	const file = "testdata/version5-recipes.txt"
	want := slow.Cases(t, 7, readGolden(t, file))
	compareWithGolden(t, file, want, hashPlans(t, 5, want))
}

// TestVersion6KeepsItsRecipes does the same for v0.7, also with focused runs of every theme.
func TestVersion6KeepsItsRecipes(t *testing.T) {
	const file = "testdata/version6-recipes.txt"
	want := slow.Cases(t, 7, readGolden(t, file))
	compareWithGolden(t, file, want, hashPlans(t, 6, want))
}

// hashPlans returns the recipe with which each golden line begins, followed by the hash of its plan.
func hashPlans(t *testing.T, generator int, golden []string) (lines []string) {
	swarm := search.Swarm{Seed: 1, Generator: generator}
	for _, line := range golden {
		recipe, err := search.ParseRecipe(strings.Fields(line)[0])
		if err != nil {
			t.Fatal(err)
		}
		s, set, _, err := swarm.Make(recipe)
		if err != nil {
			t.Fatalf("recipe %v: %v", recipe, err)
		}
		p, err := scenarios.NewPlan(s, set)
		if err != nil {
			t.Fatalf("recipe %v: %v", recipe, err)
		}
		// How a run is checked may change.
		p.Scenario.Waive, p.Scenario.Durable, p.Scenario.DurableWhy = nil, 0, ""
		p.Plan.Samples, p.Plan.End = nil, p.Plan.Calm
		p.Scenario.Network.Downlinks = "" // the simulator's model, which no generator chooses
		text, err := p.Bytes()
		if err != nil {
			t.Fatalf("recipe %v: %v", recipe, err)
		}
		lines = append(lines, fmt.Sprintf("%v %.6x", recipe, sha256.Sum256(text)))
	}
	return lines
}

// TestVersion2KeepsItsRequests covers the table from which the workload collisions chooses during a run.
func TestVersion2KeepsItsRequests(t *testing.T) {
	const file = "testdata/version2-requests.txt"
	compareWithGolden(t, file, readGolden(t, file), hashRequests(wire.V5))
}

// TestVersion3KeepsItsRequests also covers versions 4 to 6, which have the same node release.
func TestVersion3KeepsItsRequests(t *testing.T) {
	const file = "testdata/version3-requests.txt"
	compareWithGolden(t, file, readGolden(t, file), hashRequests(wire.V6))
}

// hashRequests returns a line for each request of a node release, with the hash of its fields.
func hashRequests(release uint8) (lines []string) {
	for _, r := range checkers.Requests() {
		if r.MinSchema > release || r.IsUnsampled {
			continue
		}
		if release == wire.V5 {
			r.Fields = r.InRelease5
		}
		fields := sha256.New()
		for _, f := range r.Fields {
			if !f.NamesSpace && !f.IsUnsampled { // the workload leaves these out
				fmt.Fprintln(fields, f.Name, f.Type, f.Required, f.Types, f.Choices)
			}
		}
		lines = append(lines, fmt.Sprintf("%s: %s %.6x", r.App, r.Name, fields.Sum(nil)))
	}
	return lines
}

func readGolden(t *testing.T, file string) []string {
	t.Helper()
	golden, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(strings.TrimSpace(string(golden)), "\n")
}

func compareWithGolden(t *testing.T, file string, want, got []string) {
	t.Helper()
	const advice = "This generator is released: keep the file, and make the change in a new version of the generator."
	for i := range min(len(want), len(got)) {
		if got[i] != want[i] {
			t.Fatalf("%s: want %q, got %q. %s", file, want[i], got[i], advice)
		}
	}
	if len(got) != len(want) {
		t.Fatalf("%s: want %d lines, got %d. %s", file, len(want), len(got), advice)
	}
}
