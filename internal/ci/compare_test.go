package ci

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/measure/mutants"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// TestChanges compares with an earlier build that differs in one rights check. The one scenario that reaches it must be
// shrunk to that request and explained, without failing the job.
func TestChanges(t *testing.T) {
	slow.Skip(t)
	binary := filepath.Join(t.TempDir(), "before")
	if _, err := mutants.Plant(t.Context(), filepath.Join("..", "..", "checkers", "mutants", "rights-equals-untouchable.yaml"), binary); err != nil {
		t.Fatal(err)
	}
	roles, _ := scenarios.Find("roles-change")
	roles.Duration = 12 * time.Second
	o := options(t, calm(), Source{"roles-change", roles})
	o.Runs, o.Nodes, o.Own = 1, 20, false
	asked, told := 0, 0
	o.Before = func(context.Context) (*search.Predecessor, error) {
		asked++
		return &search.Predecessor{Binary: binary, Name: "0123456"}, nil
	}
	o.Tell = func(*Find) { told++ }
	r := do(t, o)
	c := &r.Compared
	if r.Outcome() != results.Pass || asked != 1 || told != 1 || c.Same != 1 || c.Other != 1 || c.Foreign != 0 || len(c.Changes) != 1 {
		t.Fatalf("%s: %+v\n%s", r.Outcome(), c, r.Text())
	}
	f := c.Changes[0]
	if f.Shrunk == nil || f.Shrunk.Fragile() || f.Shrunk.After.Entries != 1 || f.Shrunk.After.Requests != 1 {
		t.Errorf("it is shrunk %s", f.ShrinkText())
	}
	text := strings.Join(strings.Fields(f.Text()), " ")
	for _, want := range []string{"changed behaviour: host ", ": now note authored ", "; before reply ", `denied "rights: you have no right to rights.`, "(while handling request ", "<- the first step that differs",
		"differs with 3 of 3 other network seeds", "replay lgos-sim explain " + filepath.Join(f.Dir, results.PlanName) + " --compare 0123456"} {
		if !strings.Contains(text, want) {
			t.Errorf("%q is not told:\n%s", want, f.Text())
		}
	}
	a := slices.DeleteFunc(r.Annotations(), func(x Annotation) bool { return x.Level == "notice" }) // those are about the job
	if len(a) != 1 || a[0].Level != "warning" || !strings.Contains(a[0].Title, "behaves differently than in 0123456") {
		t.Errorf("%+v", a)
	}
	junit, err := os.ReadFile(filepath.Join(o.Out, JUnitName))
	if err != nil || strings.Contains(string(junit), "<failure") || !strings.Contains(r.Markdown(), "## Change 1 from 0123456") {
		t.Errorf("%v\n%s\n%s", err, junit, r.Markdown())
	}
}

// TestForeignBuild checks that a run that the earlier build cannot execute is reported, but not as a change.
func TestForeignBuild(t *testing.T) {
	o := options(t, calm())
	o.Runs = 1
	file := filepath.Join(t.TempDir(), "before")
	if err := os.WriteFile(file, []byte("#!/bin/sh\necho 'lgos-sim: plan.yaml:9: unknown field'\nexit 3\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	o.Before = func(context.Context) (*search.Predecessor, error) {
		return &search.Predecessor{Binary: file, Name: "old"}, nil
	}
	r := do(t, o)
	if c := &r.Compared; r.Outcome() != results.Pass || c.Foreign != 1 || c.Other != 0 || !strings.Contains(r.Text(), "unknown field") {
		t.Errorf("%s: %+v\n%s", r.Outcome(), c, r.Text())
	}
}

func TestEarlierBuildOutOfTime(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 0)
	defer cancel()
	r := &runner{Options: options(t), ctx: t.Context(), time: newBudget(0)}
	r.Before = func(context.Context) (*search.Predecessor, error) {
		return nil, NoEarlierBuild("go build: signal: killed")
	}
	if err := r.findEarlierBuild(ctx); err != nil {
		t.Fatal(err)
	}
	if note := r.nothingToCompare(); !strings.Contains(note, "share of the budget") {
		t.Errorf("want the budget as the reason, got %q", note)
	}
}
