package search

import (
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/owners"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/probed"
)

const singlePull = "reconciliation/one-pull-at-a-time"

func TestOnlyGenerator6Warns(t *testing.T) {
	for _, c := range []struct {
		swarm  Swarm
		recipe Recipe
		warns  bool
	}{
		{Swarm{Generator: 1}, Recipe{3}, false},
		{Swarm{Generator: 5}, Recipe{3, 40}, false},
		{Swarm{Generator: 6}, Recipe{3}, true},
		{Swarm{Generator: 6}, Recipe{3, 40}, true},
		{Swarm{Generator: 6}, FocusedRecipe(Themes()[0], 1), true},
		{Swarm{Generator: 6, Set: enforceAll()}, Recipe{3}, false},
		{Swarm{Generator: 6, Set: enforceAll()}, FocusedRecipe(Themes()[0], 1), false},
	} {
		s, set, _, err := c.swarm.make(c.recipe)
		if err != nil {
			t.Fatal(err)
		}
		p, err := scenarios.ReadPlan("plan", planOf(s, set))
		if err != nil {
			t.Fatal(err)
		}
		if conformance.IsEnforced(p.Scenario.Enforce, singlePull) == c.warns {
			t.Errorf("generator %d with %v: the plan of %s enforces %v", c.swarm.Generator, c.swarm.Set, c.recipe, p.Scenario.Enforce)
		}
	}
}

func TestSweepCountsWarningsByRule(t *testing.T) {
	var s SweepSummary
	for n, run := range []SweepRun{{Outcome: results.Fail, Events: 1}, {Outcome: results.Pass, Events: 9}, {Outcome: results.Pass, Events: 5}} {
		run.Recipe, run.Cases = Recipe{n}, CaseTally{singlePull: {Checked: 9, Warnings: n + 1}, "delivery/redial": {Checked: 4}}
		s.countWarnings(&run)
	}
	if len(s.Warnings) != 1 || s.Warnings[0].Warning != (Warning{singlePull, 3, 6}) || !slices.Equal(s.Warnings[0].Example, Recipe{2}) {
		t.Errorf("got %+v", s.Warnings)
	}
}

func TestDirectedSearchWarns(t *testing.T) {
	for warns, set := range map[bool]map[string]string{true: nil, false: enforceAll()} {
		d := newDirector(DirectedOptions{Swarm: Swarm{Generator: NewestGenerator, Set: set}}, fourBlocks())
		trial := d.newSchedule().builtIn(&runSource{owner: owners.Owner{Name: "calm-gossip", IsScenario: true}})
		if err := d.plan(trial); err != nil {
			t.Fatal(err)
		}
		p, err := scenarios.ReadPlan("plan", trial.Plan)
		if err != nil {
			t.Fatal(err)
		}
		if got := p.Scenario.Enforce != nil && p.Settings.Set["enforce"] == ""; got != warns {
			t.Errorf("with %v, the run of a scenario warns: %v", set, got)
		}
	}
	var s DirectedSummary
	record := &results.Record{Verdicts: []results.Verdict{{Properties: []results.Property{{ID: singlePull, Checked: 2, Violated: 2, OnlyWarns: true}}}}}
	for _, recipe := range []Recipe{nil, {7}, {8}} {
		s.countWarnings(&directedTrial{Recipe: recipe, result: &probed.Result{Record: record}})
	}
	if len(s.Warnings) != 1 || s.Warnings[0].Warning != (Warning{singlePull, 3, 6}) || !slices.Equal(s.Warnings[0].Example.Recipe, Recipe{7}) {
		t.Errorf("got %+v", s.Warnings)
	}
}
