package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
	"github.com/lifegraph-os/lgos-sim/internal/input/reference"
)

func TestDescribeExplainsCheckersAndProperties(t *testing.T) {
	for _, name := range reference.Checkers() {
		text := must(t, "describe", "checker", name)
		if properties[name] == "" || !strings.Contains(text, "\n  "+name+"/") {
			t.Errorf("%s lacks its purpose or its properties:\n%s", name, text)
		}
	}
	for _, name := range []string{"durability", "durability/write-retry", "write-retry"} {
		wantAll(t, must(t, "describe", name), "durability/write-retry (conformance)")
	}
	code, _, stderr := command(t, "describe", "property", "durability/write-retyr")
	if code != exitUsage || !strings.Contains(stderr, "durability/write-retry") {
		t.Errorf("exit %d: %s", code, stderr)
	}
}

func TestDescribePrintsAPropertysExcusesAndFiles(t *testing.T) {
	text := must(t, "describe", "convergence/acknowledged-writes")
	wantAll(t, text, "(safety)", "still exists at the end", "convergence/lost-disk", "restored from a backup", "convergence/stranded",
		"\n    checkers/internal/convergence/final_equality.go\n")
	if strings.Contains(text, "convergence/outside-core") {
		t.Errorf("it shows the excuse of another property:\n%s", text)
	}
	for _, args := range [][]string{{"acknowledged-writes"}, {"property", "acknowledged-writes"}, {"property", "Convergence/Acknowledged-Writes"},
		{"checker", "convergence/acknowledged-writes"}} {
		if got := must(t, append([]string{"describe"}, args...)...); got != text {
			t.Errorf("describe %v prints\n%s", args, got)
		}
	}
	for id, want := range map[string][]string{
		"policy/roles":           {"It has no excuses.", "checkers/internal/authz/derived_rights.go"},
		"bounds/message-size":    {"its checker may skip a case before it decides it", "checkers/internal/resources/message_size.go"},
		"convergence/goals-load": {"oracle may skip a case before it decides it", "checkers/internal/apps/goals/invariants.go"},
		"truthful-time":          {"property policy/truthful-time", "policy/wrong-clock", "property finality/truthful-time", "finality/wrong-clocks"},
	} {
		wantAll(t, strings.Join(strings.Fields(must(t, "describe", id)), " "), want...)
	}
}

func TestDescribeNamesExistingFilesForEveryProperty(t *testing.T) {
	for _, x := range reference.Properties() {
		files := reference.FilesOf(x.ID)
		if len(files) == 0 {
			t.Errorf("%s has no file; run go generate ./checkers", x.ID)
		}
		for _, file := range files {
			if _, err := os.Stat(filepath.Join("../..", file)); err != nil {
				t.Errorf("%s: %v", x.ID, err)
			}
		}
	}
}

func TestDescribeSuggestsAProperty(t *testing.T) {
	for args, want := range map[string]string{
		"acknowleged-writes":             "did you mean convergence/acknowledged-writes?",
		"property acknowleged-writes":    "did you mean convergence/acknowledged-writes?",
		"checker finality/truthful-tme":  "did you mean finality/truthful-time?",
		"finality/truthful-tme":          "did you mean finality/truthful-time?",
		"durability/acknowledged-writes": "did you mean convergence/acknowledged-writes?",
		"convergnce/acknowledged-writes": "did you mean convergence/acknowledged-writes?",
		"convergence/final-equality":     "lgos-sim describe checker convergence lists",
		"property convergence/":          "lgos-sim describe checker convergence lists",
	} {
		code, _, stderr := command(t, strings.Fields("describe "+args)...)
		if code != exitUsage || !strings.Contains(strings.Join(strings.Fields(stderr), " "), want) {
			t.Errorf("describe %s: exit %d, want %q in: %s", args, code, want, stderr)
		}
	}
}

func TestDescribeSaysWhetherARuleOnlyWarns(t *testing.T) {
	if text := must(t, "describe", "durability/no-loss"); strings.Contains(text, "warning") {
		t.Errorf("a promise is said to warn:\n%s", text)
	}
	const rule, protective = "durability/write-retry", "durability/separate-retry"
	shown := strings.Join(strings.Fields(must(t, "describe", rule)), " ")
	wantAll(t, shown, consequenceOfRule(rule, conformance.WhyWaived(rule))) // the build may waive it
	wantAll(t, consequenceOfRule(rule, ""), "only a warning in generated runs", "--enforce "+rule)
	wantAll(t, consequenceOfRule(protective, ""), "fails every run")
	wantAll(t, consequenceOfRule(protective, "retries are merged"), "waives it in internal/input/conformance/waivers.txt: retries are merged")
}
