package search

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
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

func TestMutantsOfWaivedRulesRetire(t *testing.T) {
	waivers := []results.WaivedRule{{Rule: singlePull, Why: "hedged pulls"}}
	unnamed := Mutant{Name: "unnamed", CaughtBy: "reconciliation"}
	rest, retired := withoutRetired([]Mutant{{Name: "named", CaughtBy: "reconciliation", Property: singlePull}, unnamed}, waivers)
	r := Report{Mutants: retired}
	if len(rest) != 1 || r.ExitCode() != 0 || !strings.Contains(r.Text(), "1 retired") || !strings.Contains(r.Text(), "hedged pulls") {
		t.Errorf("%d mutants are left, and the report exits with %d:\n%s", len(rest), r.ExitCode(), r.Text())
	}
	for rule, want := range map[string]bool{singlePull: true, "reconciliation/pull-started": false} {
		v := results.Verdict{Checker: "reconciliation", Outcome: results.Pass, Excused: []results.Violation{{Property: rule}}}
		why := unnamed.whyRetiredIn(&results.Record{WaivedRules: waivers, Verdicts: []results.Verdict{v}})
		if want != (why != "") {
			t.Errorf("with an excused violation of %s: %q", rule, why)
		}
	}
}

// TestCorrectChangeNeedsOneWaiver builds a node that breaks a conformance rule and no promise, and then waives the rule.
func TestCorrectChangeNeedsOneWaiver(t *testing.T) {
	slow.Skip(t)
	m, err := ReadMutant("testdata/hedged-pull.yaml")
	if err != nil {
		t.Fatal(err)
	}
	w, err := newMutantBuilder(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer os.RemoveAll(w.temp)
	sources, why := m.apply(w.root)
	if why != "" {
		t.Fatal(why)
	}
	binary, dir := filepath.Join(w.temp, "lgos-sim"), t.TempDir()
	build := func(waivers string) {
		sources[conformance.WaiversFile] = []byte(waivers)
		if why, err := w.build(binary, "", sources); why != "" || err != nil {
			t.Fatal(why, err)
		}
	}
	expect := func(line string, exit int, phrase string) string {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), binary, strings.Fields(line)...)
		cmd.Dir = dir
		out, err := cmd.CombinedOutput()
		if err != nil && !errors.As(err, new(*exec.ExitError)) {
			t.Fatal(err)
		}
		if cmd.ProcessState.ExitCode() != exit || !strings.Contains(strings.Join(strings.Fields(string(out)), " "), phrase) {
			t.Fatalf("%s: want exit %d and %q, got %v:\n%s", line, exit, phrase, err, out)
		}
		return string(out)
	}
	const sweep = "sweep --runs 105 --jobs 1 --repeat 0 --explain 0" // 15 of them are broad
	scenario := strings.Join(m.line(1), " ")

	build("")
	out := expect(sweep, 0, "warning "+singlePull)
	printed := regexp.MustCompile(`(?m)^warning ` + singlePull + `.*\n +lgos-sim (.*)$`).FindStringSubmatch(out)
	if printed == nil {
		t.Fatalf("the warning has no command:\n%s", out)
	}
	expect(printed[1], 1, "fail "+singlePull)
	expect(sweep+" --fail-fast --enforce all", 1, singlePull)
	expect(scenario, 1, `No promise failed. If the node is meant to work this way, add the line "`+singlePull+`: REASON"`)

	build(singlePull + ": a node asks a second neighbour\n")
	expect(scenario, 0, "this build waives it: a node asks a second neighbour")
	expect(printed[1], 0, "waived "+singlePull)
}
