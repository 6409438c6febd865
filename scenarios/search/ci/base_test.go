package ci

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/pagetest"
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
		{"a user's file", baseFails, one, true, results.Fail, "## Failure 1"},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := runnerWithBase(t, c.base)
			r.Own = c.own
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
	t.Run("a scenario always counts", func(t *testing.T) {
		r := runnerWithBase(t, baseFails)
		runs := []Trial{{Outcome: results.Fail, Kinds: kindsOf(&o.Record), Record: &o.Record, plan: o.Plan}}
		err := r.collectFindings(runs, roundsPhase)
		if err != nil || r.report.Outcome() != results.Fail || r.base != nil {
			t.Errorf("%v\n%s", err, r.report.Markdown())
		}
	})
}
