package main

import (
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
)

func TestStrictRefusesWarningsOfAFile(t *testing.T) {
	enterFolder(t, map[string]string{"w.yaml": tinyScenario + "network: {kind: regions, latency: 5ms}\n"})
	must(t, "check", "w.yaml")
	for _, name := range []string{"check", "run"} {
		code, out, errs := command(t, name, "w.yaml", "--strict")
		if code != exitUsage || out != "" || !strings.Contains(errs, "network.latency") || !strings.Contains(errs, "--strict") {
			t.Errorf("%s: want exit %d with the warning, got %d:\n%s%s", name, exitUsage, code, out, errs)
		}
	}
}

func TestWarningsAboutAScript(t *testing.T) {
	r := &results.Record{
		Scenario: "story", Outcome: results.Pass, Why: "every checker passed", Warnings: []string{"a slow disk"},
		Verdicts: []results.Verdict{{Checker: "assertions", Outcome: results.Pass, Checked: 1}},
	}
	r.Strict = true
	if g := r.Grade(); g.Outcome != results.Pass {
		t.Errorf("a warning that is not about the script: want pass, got %+v", g)
	}
	warnings := []string{"assertions/names: one", "assertions/names: two", "steps/names: three"}
	r.Warnings = append(r.Warnings, warnings...)
	if g := r.Grade(); g.Outcome != results.Invalid {
		t.Errorf("with --strict: want invalid, got %+v", g)
	}
	var summary, batch, junit strings.Builder
	newPrinter(&summary).summary(r)
	p := newPrinter(&batch)
	p.line(r, "")
	p.line(r, "")
	err := results.WriteSuites(&junit, []results.Suite{results.SuiteOf(r)})
	if err != nil || !strings.Contains(junit.String(), `errors="1"`) {
		t.Errorf("want one error in JUnit, got %v:\n%s", err, &junit)
	}
	for _, text := range []string{summary.String(), batch.String(), junit.String()} {
		for _, w := range warnings {
			if strings.Count(text, w) != 1 {
				t.Errorf("want %q once in:\n%s", w, text)
			}
		}
	}
	r.Strict = false
	if g := r.Grade(); g.Outcome != results.Pass {
		t.Errorf("without --strict: want pass, got %+v", g)
	}
}
