package search

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
)

func TestMostlySkippedLeavesSamplingAside(t *testing.T) {
	property := func(id string, checked int, reason string, skipped int) results.Property {
		return results.Property{ID: id, Checked: checked, Skipped: []results.Skip{{Reason: reason, Count: skipped}}}
	}
	var tally CaseTally
	for _, run := range [][]results.Property{
		{property("half", 0, "down", 2), property("most", 1, "down", 1), property("sampled", 1, "sampling cap", 9)},
		{property("half", 3, "down", 1), property("most", 1, "frozen", 2), property("wholly", 0, "down", 1)},
	} {
		tally.Add(CasesOf(&results.Record{Verdicts: []results.Verdict{{Properties: run}}}))
	}
	if got := tally.MostlySkipped(); !slices.Equal(got, []string{"wholly", "most"}) {
		t.Errorf("mostly skipped: %v, want wholly and most", got)
	}
	if got := tally["most"].Reasons(); !slices.Equal(got, []string{"frozen", "down"}) {
		t.Errorf("reasons: %v, want frozen and down", got)
	}
}

func TestResumedSweepKeepsItsCases(t *testing.T) {
	sweep := func(out string, runs int) SweepSummary {
		swarm := swarmOf(t, Swarm{Seed: 1}, strings.Replace(collidingUsers, "300", "30", 1))
		s, err := Sweep(t.Context(), SweepOptions{Swarm: swarm, Fresh: 1, Runs: runs, Jobs: 1, Out: out})
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	out := t.TempDir()
	sweep(out, 1)
	resumed, whole := sweep(out, 2), sweep(t.TempDir(), 2)
	if resumed.Resumed != 1 || len(whole.Cases) == 0 || !reflect.DeepEqual(resumed.Cases, whole.Cases) {
		t.Errorf("after resuming %d runs the cases are\n%v, want\n%v", resumed.Resumed, resumed.Cases, whole.Cases)
	}
}
