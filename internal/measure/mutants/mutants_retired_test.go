package mutants

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
)

const singlePull = "reconciliation/one-pull-at-a-time"

func TestMutantsOfWaivedRulesRetire(t *testing.T) {
	waivers := []results.WaivedRule{{Rule: singlePull, Why: "hedged pulls"}}
	unnamed := Mutant{Name: "unnamed", CaughtBy: "reconciliation"}
	rest, retired := withoutRetired([]Mutant{{Name: "named", CaughtBy: "reconciliation", Property: singlePull}, unnamed}, waivers)
	r := Report{Mutants: retired}
	if len(rest) != 1 || r.ExitCode() != 0 || !strings.Contains(r.Text(), "1 retired") || !strings.Contains(r.Text(), "hedged pulls") {
		t.Errorf("%d mutants are left, and the report exits with %d:\n%s", len(rest), r.ExitCode(), r.Text())
	}
	for rule, want := range map[string]bool{singlePull: true, "reconciliation/pull-started": false} {
		v := results.Verdict{Checker: "reconciliation", Outcome: results.Pass, Excused: []results.Violation{{Property: rule}}}
		why := unnamed.whyRetiredIn(&results.Record{WaivedRules: waivers, Verdicts: []results.Verdict{v}})
		if want != (why != "") {
			t.Errorf("with an excused violation of %s: %q", rule, why)
		}
	}
}

// TestCorrectChangeNeedsOneWaiver builds a node that breaks a conformance rule and no promise, and then waives the rule.
func TestCorrectChangeNeedsOneWaiver(t *testing.T) {
	slow.Skip(t)
	m, err := ReadMutant("testdata/hedged-pull.yaml")
	if err != nil {
		t.Fatal(err)
	}
	w, err := newMutantBuilder(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer os.RemoveAll(w.Temp)
	sources, why := m.apply(w.Root)
	if why != "" {
		t.Fatal(why)
	}
	binary, dir := filepath.Join(w.Temp, "lgos-sim"), t.TempDir()
	build := func(waivers string) {
		sources[conformance.WaiversFile] = []byte(waivers)
		if why, err := w.build(binary, "", sources); why != "" || err != nil {
			t.Fatal(why, err)
		}
	}
	expect := func(line string, exit int, phrase string) string {
		t.Helper()
		cmd := exec.CommandContext(t.Context(), binary, strings.Fields(line)...)
		cmd.Dir = dir
		out, err := cmd.CombinedOutput()
		if err != nil && !errors.As(err, new(*exec.ExitError)) {
			t.Fatal(err)
		}
		if cmd.ProcessState.ExitCode() != exit || !strings.Contains(strings.Join(strings.Fields(string(out)), " "), phrase) {
			t.Fatalf("%s: want exit %d and %q, got %v:\n%s", line, exit, phrase, err, out)
		}
		return string(out)
	}
	const sweep = "sweep --runs 105 --jobs 1 --repeat 0 --explain 0" // 15 of them are broad
	scenario := strings.Join(m.line(1), " ")

	build("")
	out := expect(sweep, 0, "warning "+singlePull)
	printed := regexp.MustCompile(`(?m)^warning ` + singlePull + `.*\n +lgos-sim (.*)$`).FindStringSubmatch(out)
	if printed == nil {
		t.Fatalf("the warning has no command:\n%s", out)
	}
	expect(printed[1], 1, "fail "+singlePull)
	expect(sweep+" --fail-fast --enforce all", 1, singlePull)
	expect(scenario, 1, `No promise failed. If the node is meant to work this way, add the line "`+singlePull+`: REASON"`)

	build(singlePull + ": a node asks a second neighbour\n")
	expect(scenario, 0, "this build waives it: a node asks a second neighbour")
	expect(printed[1], 0, "waived "+singlePull)
}
