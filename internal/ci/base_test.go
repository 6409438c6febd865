package ci

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/pagetest"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// Shell scripts that stand in for the base's binary.
const (
	basePasses = `printf 'pass    every checker passed\ndigest  0\n'`
	baseFails  = `printf 'fail    compute/correct-result: wrong\ndigest  0\n'; exit 1`
	baseBoth   = `printf 'fail    compute/consent: ran (and 1 more; also\n        violated: safety property\n        compute/correct-result)\ndigest  0\n'; exit 1`
)

// runnerWithBase has no time to shrink. An empty script is a base that cannot be built.
func runnerWithBase(t *testing.T, script string) *runner {
	binary := filepath.Join(t.TempDir(), "base")
	err := os.WriteFile(binary, []byte("#!/bin/sh\n"+script+"\n"), 0o755)
	if err != nil {
		t.Fatal(err)
	}
	r := &runner{ctx: t.Context(), time: newBudget(time.Nanosecond), seen: map[failureKey]*Find{}}
	r.Out = t.TempDir()
	r.CheckUnchanged = func(context.Context, string) error { return nil }
	r.Base = func(context.Context) (*search.Predecessor, error) {
		if script == "" {
			return nil, errors.New("it does not compile")
		}
		return &search.Predecessor{Binary: binary, Name: "0123456"}, nil
	}
	return r
}

func TestBase(t *testing.T) {
	o, err := scenarios.Run(broken(t).Scenario, scenarios.Settings{Seed: 1, Nodes: 12})
	if err != nil {
		t.Fatal(err)
	}
	// found gives the runner a run of the sweep that violates these properties.
	found := func(t *testing.T, r *runner, properties ...string) {
		rec := o.Record
		verdict, _ := rec.Verdict("compute")
		violation := verdict.FirstViolation()
		verdict.Violations, verdict.Properties = nil, nil
		for _, id := range properties {
			violation.Property = id
			verdict.Violations = append(verdict.Violations, violation)
			verdict.Properties = append(verdict.Properties, results.Property{ID: id, Class: "safety", Checked: 1, Violated: 1})
		}
		rec.Verdicts = []results.Verdict{verdict}
		run := search.SweepRun{Scenario: "broken", Seed: 1, Outcome: results.Fail, Checker: "compute", Why: verdict.Why, Dir: t.TempDir()}
		err := errors.Join(rec.Save(run.Dir, o.Plan), r.sweepFound(run))
		if err != nil {
			t.Fatal(err)
		}
	}
	one := []string{"compute/correct-result"}
	two := []string{"compute/correct-result", "compute/consent"}
	for _, c := range []struct {
		name, base string
		violated   []string
		own        bool
		want       results.Outcome
		says       string
	}{
		{"the base fails too", baseFails, one, false, results.Pass, "## Older finding 1"},
		{"only with another network seed", `grep -q luck: "$2" && { ` + baseFails + "; }; " + basePasses, one, false, results.Pass, "## Older finding 1"},
		{"the base violates both", baseBoth, two, false, results.Pass, "## Older finding 1"},
		{"the base passes", basePasses, one, false, results.Fail, "does not violate compute/correct-result"},
		{"the base violates one of two", baseFails, two, false, results.Fail, "does not violate compute/consent"},
		{"the base refuses the plan", "echo unknown field; exit 3", one, false, results.Fail, "unknown field"},
		{"there is no base", "", one, false, results.Fail, "it does not compile"},
		{"a user's file", baseFails, one, true, results.Pass, "## Older finding 1"},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := runnerWithBase(t, c.base)
			if r.Own = c.own; c.own {
				r.Scenarios = []Source{broken(t)}
			}
			found(t, r, c.violated...)
			found(t, r, c.violated...)
			all := r.report.allFindings()
			if r.report.Outcome() != c.want || !strings.Contains(r.report.Markdown(), c.says) || len(all) != 1 || all[0].Times != 2 {
				t.Fatalf("want %s and %q, got:\n%s", c.want, c.says, r.report.Markdown())
			}
			page := pageOf(t, &r.report)
			pagetest.WantTexts(t, page, ".finding .badge", map[results.Outcome]string{results.Pass: "older", results.Fail: "✕ fail"}[c.want])
			pagetest.WantTexts(t, page, ".frequency", "2 runs")
			if isError := r.report.Annotations()[0].Level == "error"; isError != (c.want == results.Fail) {
				t.Errorf("the annotations are %+v", r.report.Annotations())
			}
		})
	}
	t.Run("an older finding hides no new one", func(t *testing.T) {
		r := runnerWithBase(t, `mkdir "$0.ran" 2>/dev/null && { `+baseFails+"; }; "+basePasses)
		found(t, r, one...)
		found(t, r, one...)
		if len(r.report.Older) != 1 || r.report.Outcome() != results.Fail {
			t.Error(r.report.Markdown())
		}
	})
	const atOtherSeeds = `grep -qs luck: "$2" && { ` + baseFails + "; }; "
	const samePlan = `[ "$1" = run ] && cp "$0.plan" "$9/plan.yaml"; `
	src := broken(t)
	for _, c := range []struct {
		name, phase, base string
		changed           bool
		want              results.Outcome
		says              string
	}{
		{"a scenario", scenariosPhase, baseFails, false, results.Pass, "1 run: 1 older"},
		{"a round", roundsPhase, baseFails, false, results.Pass, "## Older finding 1"},
		{"a plan", plansPhase, baseFails, false, results.Pass, "1 run: 1 older"},
		{"a changed scenario", scenariosPhase, baseFails, true, results.Fail, "broken.yaml has changed"},
		{"a changed plan", plansPhase, baseFails, true, results.Fail, "p.yaml has changed"},
		{"a scenario, at another network seed", scenariosPhase, samePlan + atOtherSeeds + basePasses, false, results.Pass, "1 older"},
		{"a plan, at another network seed", plansPhase, atOtherSeeds + basePasses, false, results.Fail, "in this plan"},
		{"the commit makes another plan", scenariosPhase, `[ "$1" = replay ] && { ` + baseFails + "; }; " + basePasses, false, results.Fail, "its own version"},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := runnerWithBase(t, c.base)
			base, _ := r.Base(t.Context())
			if err := os.WriteFile(base.Binary+".plan", o.Plan, 0o644); err != nil {
				t.Fatal(err)
			}
			r.Scenarios = []Source{src}
			if c.changed {
				r.CheckUnchanged = func(_ context.Context, file string) error { return errors.New(file + " has changed") }
			}
			run := Trial{Scenario: "broken", Outcome: results.Fail, Kinds: kindsOf(&o.Record), Record: &o.Record, plan: o.Plan, source: &src}
			if c.phase == plansPhase {
				run.File, run.source = "p.yaml", nil
			}
			r.report.Scenarios = []Trial{run}
			err := r.collectFindings(r.report.Scenarios, c.phase)
			if err != nil || r.report.Outcome() != c.want || !strings.Contains(r.report.Markdown(), c.says) || shows(r.report.suites(), results.Fail) != (c.want == results.Fail) {
				t.Errorf("want %s and %q, got %v and\n%s", c.want, c.says, err, r.report.Markdown())
			}
		})
	}
	t.Run("a panic", func(t *testing.T) {
		rec := *search.PanicRecord("host 3 panicked: oops\n  at f")
		for says, older := range map[string]bool{"host 3 panicked: oops": true, "host 3 panicked: other": false} {
			r := runnerWithBase(t, `printf 'fail    `+says+`\ndigest  0\n'`)
			if err := r.tryOnBase(failedRun{&Find{}, drawnName, o.Plan, &rec}); (err == nil) != older {
				t.Errorf("the base says %q: %v", says, err)
			}
		}
	})
	t.Run("shrinking leads to an older bug", func(t *testing.T) {
		small, err := scenarios.ReadPlan("small", o.Plan)
		if err != nil {
			t.Fatal(err)
		}
		small.Scenario.Name = "small"
		r := runnerWithBase(t, `grep -q 'name: small' "$2" && { `+baseFails+"; }; "+basePasses)
		r.time = newBudget(0)
		err = r.tryOnBase(failedRun{&Find{Shrunk: &search.Shrunk{Plan: small}}, drawnName, o.Plan, &o.Record})
		if _, isNew := errors.AsType[notOnBase](err); !isNew {
			t.Errorf("this build fails with every network seed and the base with none, but: %v", err)
		}
	})
}
