package ci

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/pagetest"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// pageOf returns the file of a report's page.
func pageOf(t *testing.T, r *Report) string {
	t.Helper()
	dir := t.TempDir()
	if err := r.Write(dir); err != nil {
		t.Fatal(err)
	}
	return filepath.Join(dir, results.ReportName)
}

// TestPageOfAPass compares what the page says was excused and never checked with the records of the same runs.
func TestPageOfAPass(t *testing.T) {
	const id = "policy/device-key-lost"
	text, err := os.ReadFile("../../scenarios/testdata/excuses/" + id + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	o := options(t, sourceOf(t, "key", string(text)))
	o.Runs = 1
	r := do(t, o)
	sweep := search.SweepOptions{Swarm: search.Swarm{Seed: r.Seed, MaxNodes: r.Nodes}}
	if err := sweep.AddBase(o.Scenarios[0].Scenario); err != nil {
		t.Fatal(err)
	}
	swept, _, err := sweep.Only(search.Recipe{0}, nil)
	if err != nil {
		t.Fatal(err)
	}
	cases, checked := 0, map[string]bool{}
	for _, v := range slices.Concat(r.Scenarios[0].Record.Verdicts, swept.Record.Verdicts) {
		for _, p := range v.Properties {
			checked[p.ID] = checked[p.ID] || p.Checked > 0
			for _, x := range p.Excused {
				if x.Excuse == id {
					cases += x.Count
				}
			}
		}
	}
	file := filepath.Join(o.Out, results.ReportName)
	pagetest.WantTexts(t, file, "h1", "✓ pass ci of commit 0123456789ab")
	pagetest.WantTexts(t, file, ".summary", "No finding in 2 runs.")
	pagetest.WantTexts(t, file, "#excuses tbody .n", "2", fmt.Sprint(cases))
	pagetest.WantTexts(t, file, "#excuses code", r.Scenarios[0].Line+" --no-excuse "+id)
	undecided := pagetest.Texts(t, file, "#undecided th")
	for property, wasChecked := range checked {
		if slices.Contains(undecided, property) == wasChecked {
			t.Errorf("%s: checked in a record: %v, but the page disagrees", property, wasChecked)
		}
	}
}

// TestPageListsFailuresBeyondTheInvestigated also checks that each run counts once, in its own phase.
func TestPageListsFailuresBeyondTheInvestigated(t *testing.T) {
	r := &runner{time: newBudget(0), seen: map[failureKey]*Find{}}
	fail := func(n int, phase string) {
		rec := &results.Record{Verdicts: []results.Verdict{{Checker: fmt.Sprint("checker-", n), Outcome: results.Fail, Why: fmt.Sprint("message ", n)}}}
		if _, err := r.addFinding(search.Failures(rec), &Find{Outcome: results.Fail, Phase: phase, Line: "a command"}, "calm-day", 1, nil, rec); err != nil {
			t.Fatal(err)
		}
	}
	for n := 1; n <= maxFinds+1; n++ {
		fail(n, scenariosPhase)
	}
	fail(maxFinds+1, sweepPhase)
	fail(maxFinds+1, sweepPhase)
	r.report.Scenarios = make([]Trial, 11)
	r.report.Scenarios[0].unfinished = true
	r.report.Swept, r.report.Sweep.Runs = true, 30
	file := pageOf(t, &r.report)
	pagetest.WantTexts(t, file, ".summary", "9 findings in 40 runs.")
	pagetest.WantTexts(t, file, "#finding-9 summary", "✕ fail checker-9 3 of 40 runs message 9")
	pagetest.WantTexts(t, file, "#finding-9 code", "a command")
	pagetest.WantTexts(t, file, "#finding-9 .empty", "There is none: ci investigates only the first 8 distinct failures.")
	if got := pagetest.Texts(t, file, "#finding-9 td")[0]; got != "scenarios: 1 of 10 runs; sweep: 2 of 30 runs" {
		t.Errorf("the frequency is %q", got)
	}
}

// TestPageCountsEachAssertionInItsScenario has two assertions that always fail, beside a scenario that passes.
func TestPageCountsEachAssertionInItsScenario(t *testing.T) {
	const passing = "duration: 2s\nnodes: 4\nwork: [{kind: chat, operations: 4}]\n"
	const failing = passing + "assert:\n  - {name: a, query: 'Channel | count', equals: 99}\n  - {name: b, query: 'Message | count', equals: 99}\n"
	o := options(t, sourceOf(t, "bad", failing), sourceOf(t, "good", passing))
	o.Runs = 4
	r := do(t, o)
	runs := 1 + finishedByScenario(r.Rounds)["bad"] + r.Sweep.ByScenario["bad"]
	if runs < 2 || r.Sweep.ByScenario["good"] == 0 {
		t.Fatalf("the sweep ran %v", r.Sweep.ByScenario)
	}
	file := filepath.Join(o.Out, results.ReportName)
	always := fmt.Sprintf("%d of its %d runs", runs, runs)
	pagetest.WantTexts(t, file, ".finding .frequency", always)
	pagetest.WantTexts(t, file, "#others tbody th", "assertions/b in bad")
	pagetest.WantTexts(t, file, "#others tbody .n", always)
	if v := r.Sweep.Violated; len(v) != 2 || v[1].Runs != r.Sweep.ByScenario[v[1].Kind.In("bad")] {
		t.Errorf("the sweep counts these violations: %+v", v)
	}
	if got := pagetest.Texts(t, file, "#progress .message"); len(got) != 1 || r.Sweep.Discoveries[0].Runs != 1 {
		t.Errorf("the page says %q of the discoveries %v", got, r.Sweep.Discoveries)
	}
}

func TestPageShowsTheChangedLines(t *testing.T) {
	r := &Report{Directed: &search.DirectedSummary{
		Lines: 2, Unreached: []search.LineRange{{File: "node/x.go", First: 2, Last: 2}},
		Files: []search.ChangedFile{{Name: "node/x.go", After: "a()\nb()\n", Lines: []int{1, 2}}},
	}}
	pagetest.WantTexts(t, pageOf(t, r), ".diff tbody tr", "✓ ran 1 + a()", "○ not run 2 + b()")
}

func TestPageCountsAChangeAmongTheComparedRuns(t *testing.T) {
	kind := search.Kind{Checker: "behaviour"}
	change := &Find{Kind: kind, Outcome: results.Pass, Phase: scenariosPhase, Why: "host 3 differs", difference: &results.Verdict{}}
	r := &Report{Scenarios: make([]Trial, 9), Compared: Comparison{With: "old", Same: 4, Other: 3, Changes: []*Find{change}}}
	r.Compared.countRepeat(kind)
	r.Compared.countRepeat(search.Kind{Checker: "behaviour", Reason: "another"})
	pagetest.WantTexts(t, pageOf(t, r), ".finding summary", "changed behaviour 2 of 7 runs host 3 differs")
}
