//go:build !lean

package main

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
)

// TestFromAWarningToItsFailure follows the commands that a sweep prints.
func TestFromAWarningToItsFailure(t *testing.T) {
	const rule = "compute/prompt-start"
	if conformance.WhyWaived(rule) != "" {
		t.Skip("this build waives " + rule)
	}
	story := contentOf(t, "../../scenarios/testdata/excuses/compute/unwilling.yaml") + "no_excuse: [compute/unwilling]\nseed: 1\n"
	t.Chdir(t.TempDir())
	err := os.WriteFile("late.yaml", []byte(story), 0o644)
	if err != nil {
		t.Fatal(err)
	}
	expect := func(line string, exit int, phrase string) string {
		t.Helper()
		code, out, errs := command(t, strings.Fields(line)...)
		if code != exit || !strings.Contains(strings.Join(strings.Fields(out+errs), " "), phrase) {
			t.Fatalf("%s: want exit %d and %q, got %d:\n%s%s", line, exit, phrase, code, out, errs)
		}
		return out
	}
	expect("run late.yaml --device cpu", exitFail, "No promise failed")
	expect("run late.yaml --device cpu --enforce none --out o", 0, "warning "+rule+": 1 violation")
	expect("replay o", 0, "same digest and verdicts")
	expect("replay o --enforce all", exitFail, "fail "+rule)
	expect("run late.yaml --enforce durability/no-loss", exitUsage, "a promise to users")

	out := expect("sweep late.yaml --runs 1 -j 1 --repeat 0 --enforce none", 0, "warning "+rule+": 1 violation in 1 run")
	printed := regexp.MustCompile(`(?m)^warning .*\n +lgos-sim (.*)$`).FindStringSubmatch(out)
	if printed == nil {
		t.Fatalf("the warning has no command:\n%s", out)
	}
	expect(printed[1], exitFail, "fail "+rule)
}
