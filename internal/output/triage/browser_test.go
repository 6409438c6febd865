package triage

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/pagetest"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/explain"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// withoutItsExcuse returns the scenario that fails without an excuse.
func withoutItsExcuse(t *testing.T, id string) scenarios.Scenario {
	s, err := scenarios.Load("../../../scenarios/testdata/excuses/" + id + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	s.NoExcuse = []string{id}
	return s
}

// TestPageInChromium opens a page with every section, and with the explanations of three small failing runs. The slow
// TestCIPageLeadsToExplanations of cmd/lgos-sim gives the same script the page of a whole ci.
func TestPageInChromium(t *testing.T) {
	pagetest.Require(t)
	canary, _ := scenarios.Find("canary")
	canary.Nodes, canary.Duration, canary.Expect = 12, 8*time.Second, nil
	failing := map[string]scenarios.Scenario{
		"compute": canary, "convergence": withoutItsExcuse(t, "convergence/outside-core"), "policy": withoutItsExcuse(t, "policy/device-key-lost"),
	}
	dir := t.TempDir()
	p := &Page{
		Command: "ci", Subject: "commit 0123456", Outcome: results.Fail, Phases: []Phase{{Name: "sweep", Runs: 3, Results: []string{"3 runs: 3 fail"}}},
		Costs: costs(), Files: changedFile(lines(2, 2)), Known: []Known{{"known.yaml:1", "compute in canary", "it is known", []string{"no run matched"}}},
	}
	for checker, s := range failing {
		run := func(set scenarios.Settings) (*scenarios.Outcome, error) {
			set.Seed, set.Device = 1, "cpu"
			o, err := scenarios.Run(s, set)
			if err != nil {
				return nil, err
			}
			return o, o.Record.Save(filepath.Join(dir, checker), o.Plan)
		}
		story, err := explain.Run(run, explain.Options{Checker: checker})
		if err != nil {
			t.Fatal(err)
		}
		p.AddFinding(Finding{
			Outcome: results.Fail, Kind: search.KindOf(checker, story.Verdict.Why), Message: story.Verdict.Why, Runs: map[string]int{"sweep": 1},
			Folder: checker, Commands: []Command{PlanCommand("replay", checker+"/plan.yaml", "repeats it")}, Explanation: Explained(story),
		})
		p.Coverage.Add(CoverageOfRun(story.Record, ""))
	}
	p.AddViolation(Violation{Kind: search.Kind{Checker: "delivery"}, Runs: map[string]int{"sweep": 1}, Message: "it is late", Command: "a command"})
	p.AddProgress(&search.SweepSummary{Runs: 3, Discoveries: []search.Discovery{{Runs: 1, Behaviours: 40}}})
	if err := p.Write(dir); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(dir, results.ReportName)
	page := contentOf(t, file)
	for _, use := range regexp.MustCompile(`var\((--[\w-]+)\)`).FindAllStringSubmatch(page, -1) {
		if !strings.Contains(page, use[1]+":") {
			t.Fatalf("the page does not define the colour %s", use[1])
		}
	}
	pagetest.Run(t, "testdata/findings.mjs", file, "convergence", "policy", "compute")
}
