package ci

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// reportOfCommit returns a report whose seeds and earlier build follow from seed. If failing, every phase finds something.
func reportOfCommit(seed uint64, failing bool) *Report {
	trial := func(name, file string) Trial {
		run := Trial{Name: fmt.Sprintf("%s@%d", name, seed), Scenario: name, Seed: seed, File: file, Outcome: results.Pass, Line: fmt.Sprint("lgos-sim run mine.yaml --seed ", seed)}
		if failing {
			run.Outcome = results.Fail
		}
		run.Record = &results.Record{Scenario: "calm-day", Seed: seed, Outcome: run.Outcome, Verdicts: []results.Verdict{{Checker: "delivery", Outcome: run.Outcome}}}
		return run
	}
	r := &Report{
		Seed: seed, Plans: []Trial{trial("first", "first.yaml"), trial("second", "second.yaml")},
		Scenarios: []Trial{trial("calm-day", ""), trial("calm-day", "")}, Rounds: []Trial{trial("calm-day", "")},
		Compared: Comparison{With: fmt.Sprint("abc", seed)},
		Swept:    true, Sweep: search.SweepSummary{Runs: 1, Tally: map[results.Outcome]int{results.Pass: 1}},
	}
	for _, phase := range []string{roundsPhase, sweepPhase, sweepPhase} {
		if failing {
			r.Finds = append(r.Finds, &Find{Name: fmt.Sprint("delivery-drawn-", seed), Kind: search.Kind{Checker: "delivery"}, Outcome: results.Fail, Phase: phase, Line: r.Plans[0].Line})
		}
	}
	return r
}

func caseNames(r *Report) (names []string) {
	for _, s := range r.suites() {
		for _, c := range s.Cases {
			names = append(names, s.Name+" / "+c.Class+" / "+c.Name)
		}
	}
	return names
}

// TestJUnitNames checks that a passing and a failing commit have the same cases, and that each failure can still be replayed.
func TestJUnitNames(t *testing.T) {
	failing := reportOfCommit(4242, true)
	want := caseNames(reportOfCommit(1717, false))
	if got := caseNames(failing); !slices.Equal(got, want) {
		t.Errorf("one commit has the cases\n%s\nand another\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	const replay = "lgos-sim run mine.yaml --seed 4242"
	failures, seen := 0, map[string]bool{}
	for i, s := range failing.suites() {
		if i < 4 && !slices.Contains(s.Properties, results.Setting{Name: "replay", Value: replay}) {
			t.Errorf("%s has the properties %v", s.Name, s.Properties)
		}
		for _, c := range s.Cases {
			if seen[c.Class+" "+c.Name] {
				t.Errorf("%s %s occurs twice", c.Class, c.Name)
			}
			seen[c.Class+" "+c.Name] = true
			if c.Outcome == results.Fail && strings.Contains(c.Text, replay) {
				failures++
			}
		}
	}
	if failures != 6 {
		t.Errorf("%d cases fail with a replay command, want 2 plans, 2 scenarios, the rounds and the sweep", failures)
	}
	failing.Scenarios[0].Record, failing.Plans[0].Record = nil, nil // the budget ran out before they started
	for _, name := range caseNames(failing) {
		if !slices.Contains(want, name) {
			t.Errorf("an unfinished run has the new case %s", name)
		}
	}
}
