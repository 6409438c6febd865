package tests

import (
	"flag"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
)

// plansDir holds the regression cases.
const plansDir = "testdata/plans"

// TestDraw generates random scenarios and expects each to pass, or to be invalid because a fault had no effect. A failing
// one is shrunk and written to testdata/plans. LGOS_DRAWS=200 generates that many, with a new seed each time; by default
// it generates a few fixed ones.
func TestDraw(t *testing.T) {
	slow.Skip(t)
	checks, seed := "16", "7"
	if n := os.Getenv("LGOS_DRAWS"); n != "" {
		checks, seed = n, "0"
	}
	for name, v := range map[string]string{"rapid.checks": checks, "rapid.seed": seed, "rapid.nofailfile": "true"} {
		f := flag.Lookup(name)
		was := f.Value.String()
		if err := f.Value.Set(v); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = f.Value.Set(was) })
	}
	var passed, inert int
	rapid.Check(t, func(t *rapid.T) {
		s := Draw(dice{t})
		o, err := Run(s, Settings{Seed: rapid.Uint64Range(1, 1e6).Draw(t, "seed"), Nodes: rapid.IntRange(8, 24).Draw(t, "nodes")})
		if err != nil {
			t.Fatalf("%v", err)
		}
		switch o.Record.Outcome {
		case results.Pass:
			passed++
		case results.Invalid:
			inert++
		default:
			file := filepath.Join(plansDir, "drawn.yaml")
			if err := os.MkdirAll(plansDir, 0o755); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(file, o.Plan, 0o644); err != nil {
				t.Fatal(err)
			}
			t.Fatalf("%s: %s; kept as %s: give it the name of the bug", o.Record.Outcome, o.Record.Why, file)
		}
	})
	t.Logf("%d passed, %d had a fault without effect", passed, inert)
	if passed == 0 {
		t.Error("no draw passed: the generator draws nothing worth running")
	}
}

// maxPlanEvents limits the regression plans that ci replays, so that they fit the budget of the README's command.
const maxPlanEvents = 2_500_000

// costliestPlans take most of the time of plansDir, so -short only reads them. Unlike the plans in testdata/slow-plans,
// ci replays them.
var costliestPlans = []string{
	"beacon-crashes-at-first-boot.yaml",
	"carets-count-as-a-subscription.yaml",
	"coeditors-with-an-empty-row.yaml",
	"content-under-an-overtaken-force.yaml",
	"crash-between-view-and-patch.yaml",
	"erased-before-durable.yaml",
	"final-write-of-a-former-user.yaml",
	"ingested-and-erased.yaml",
	"key-share-that-no-disk-took.yaml",
	"leaf-floods-an-old-neighbour.yaml",
	"notice-outlives-damaged-log.yaml",
	"old-version-edited-after-a-users-removal.yaml",
	"overtaken-force-restores-placement.yaml",
	"prevote-behind-a-lock.yaml",
	"receipt-without-ancestors.yaml",
	"relay-behind-a-cut.yaml",
	"repeated-search.yaml",
	"rewritten-operation.yaml",
	"saved-without-a-note.yaml",
	"seventy-who-wrote-alone.yaml",
	"subscription-from-an-excerpt.yaml",
	"task-under-planted-key.yaml",
	"text-watchers-beside-views.yaml",
}

// TestKeptPlans replays every plan that once failed.
func TestKeptPlans(t *testing.T) {
	for _, name := range costliestPlans {
		if _, err := os.Stat(filepath.Join(plansDir, name)); err != nil {
			t.Errorf("remove %s from costliestPlans: %v", name, err)
		}
	}
	events := runPlans(t, plansDir)
	if events > maxPlanEvents {
		t.Errorf("the plans have %d events, and ci has time for %d: shrink the largest, or move it to testdata/slow-plans", events, maxPlanEvents)
	}
}

// TestSlowPlans runs the regression plans that take too long for every commit.
func TestSlowPlans(t *testing.T) {
	slow.Skip(t)
	runPlans(t, filepath.Join("testdata", "slow-plans"))
}

func runPlans(t *testing.T, folder string) (events uint64) {
	files, err := filepath.Glob(filepath.Join(folder, "*.yaml"))
	if err != nil || len(files) == 0 {
		t.Fatalf("no plans in %s: %v", folder, err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			b, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			p, err := ReadPlan(file, b)
			if err != nil {
				t.Fatal(err)
			}
			if testing.Short() && slices.Contains(costliestPlans, filepath.Base(file)) {
				t.Skip("-short: make test-all and ci run this plan")
			}
			p.Scenario.WarnByDefault()
			o, err := p.Run(Settings{})
			if err != nil {
				t.Fatal(err)
			}
			events += o.Record.Events
			if ok, why := Expected(o); !ok {
				t.Errorf("%s: %s", o.Record.Outcome, why)
			}
		})
	}
	return events
}

// dice takes its choices from rapid, so that rapid can shrink them.
type dice struct{ *rapid.T }

func (d dice) Int(what string, least, most int) int {
	return rapid.IntRange(least, most).Draw(d.T, what)
}
