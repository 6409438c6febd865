package tests

import (
	"reflect"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestEachCheckerRunsAlone checks what shrinking relies on: a checker's findings do not depend on the others.
func TestEachCheckerRunsAlone(t *testing.T) {
	slow.Skip(t)
	left := map[string]bool{}
	for _, name := range checkers.Names() {
		left[name] = true
	}
	for _, name := range []string{
		"late-rollback", "lasting-faults", "late-members", "graph-tasks", "summaries", "expired-leases", "guarantees", "false-erasers",
		"tabs-left-behind", "sybil-ring",
	} {
		s, _ := Find(name)
		set := Settings{Seed: 1, Nodes: min(s.Nodes, 16)}
		whole, err := Run(s, set)
		if err != nil {
			t.Fatal(err)
		}
		for _, want := range whole.Record.Verdicts {
			if !left[want.Checker] || want.Outcome == results.Vacuous {
				continue
			}
			delete(left, want.Checker)
			set.OnlyChecker = want.Checker
			alone, err := Run(s, set)
			if err != nil {
				t.Fatal(err)
			}
			got, _ := alone.Record.Verdict(want.Checker)
			if len(alone.Record.Verdicts) >= len(whole.Record.Verdicts) || alone.Record.Digest != whole.Record.Digest {
				t.Errorf("%s with only %s: want the same digest and fewer checkers: %s", name, want.Checker, alone.Record.Why)
			}
			for i, p := range want.Properties {
				needsConvergence := p.ID == "compute/task-graph-version" // shrinking it falls back to all checkers
				if !needsConvergence && !reflect.DeepEqual(p, got.Properties[i]) {
					t.Errorf("%s: want %+v as beside the other checkers, got %+v", name, p, got.Properties[i])
				}
			}
		}
	}
	if len(left) > 0 {
		t.Errorf("no scenario has these checkers: %v", left)
	}
}
