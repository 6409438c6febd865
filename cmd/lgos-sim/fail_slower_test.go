//go:build !lean

package main

import (
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/results"
)

// withFasterBuild changes to a folder with the scenario s.yaml, and with earlier/build, which runs it on faster links.
func withFasterBuild(t *testing.T) {
	t.Setenv("LGOS_SIM_AS_COMMAND", "1")
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	if err := os.Mkdir("earlier", 0o755); err != nil {
		t.Fatal(err)
	}
	const scenario = "nodes: 4\nduration: 12s\nwork: [{kind: broadcasts, begin: 5s, operations: 10}]\n"
	for name, text := range map[string]string{
		"s.yaml":         scenario + "network: {kind: fixed, latency: 200ms}\n",
		"earlier/s.yaml": scenario + "network: {kind: fixed, latency: 20ms}\n",
		"earlier/build":  "#!/bin/sh\ncd earlier && exec " + shell.Word(self) + " \"$@\"\n",
	} {
		if err := os.WriteFile(name, []byte(text), 0o755); err != nil {
			t.Fatal(err)
		}
	}
}

func TestBenchFailsOnVirtualDelay(t *testing.T) {
	withFasterBuild(t)
	code, out, errs := command(t, strings.Fields("bench gossip --scenario s.yaml --strategy plumtree --compare earlier/build --rounds 7 --fail-slower 100%")...)
	if code != exitFail || !strings.Contains(strings.Join(strings.Fields(errs), " "), "/delivery p50") {
		t.Errorf("exit %d:\n%s%s", code, out, errs)
	}
}

// TestBenchGatesAgainstABaseline checks the gate's three outcomes, that only a pass replaces its baseline, and
// that a baseline of an edited scenario is refused.
func TestBenchGatesAgainstABaseline(t *testing.T) {
	withFasterBuild(t)
	const line = "bench gossip --scenario s.yaml --strategy plumtree "
	must(t, strings.Fields(line+"--rounds 8 --save base.json")...)
	compare := func(name, flags string, want int, says string) {
		t.Helper()
		code, out, errs := command(t, strings.Fields(line+"--fail-slower 25% "+flags)...)
		if code != want || !strings.Contains(strings.Join(strings.Fields(out+errs), " "), says) {
			t.Errorf("%s: want exit %d and %q, got %d:\n%s%s", name, want, says, code, out, errs)
		}
	}
	// rewrite saves a baseline with half the bytes, and without the rows that drop selects.
	rewrite := func(file string, drop func(results.Measure) bool) {
		list, err := results.LoadBaselines("base.json", false)
		if err != nil {
			t.Fatal(err)
		}
		list.Entries[0].Rows = slices.DeleteFunc(list.Entries[0].Rows, drop)
		for _, m := range list.Entries[0].Rows {
			for i := range m.Values {
				if strings.Contains(m.Name, "bytes per delivery") {
					m.Values[i] /= 2
				}
			}
		}
		if err := list.Save(file); err != nil {
			t.Fatal(err)
		}
	}
	rewrite("half.json", func(results.Measure) bool { return false })
	rewrite("v0.5.json", func(m results.Measure) bool { return m.Name == "scenario" || strings.HasSuffix(m.Name, "by round") })
	before := contents(t)
	compare("twice the bytes", "--rounds 8 --compare half.json --save ./half.json", exitFail, "/bytes per delivery")
	compare("at one seed", "--rounds 1 --compare v0.5.json --save v0.5.json", exitNotGreen, "save the baseline with more --rounds")
	compare("no row in common", "--rounds 1 --nodes 5 --compare half.json --save half.json", exitUsage, "kept the baseline in half.json")
	if !maps.Equal(contents(t), before) {
		t.Error("a gate that did not pass has replaced its baseline")
	}
	compare("saved elsewhere", "--rounds 1 --compare v0.5.json --save history.json", exitNotGreen, "in history.json")
	compare("a pass", "--rounds 1 --compare history.json --save history.json", exitPass, "rounds each, in history.json")
	text, err := os.ReadFile("s.yaml")
	if err != nil {
		t.Fatal(err)
	}
	for _, edit := range []struct {
		text, says string
		want       int
	}{
		{"# a comment\nabout: the same\n" + string(text), "0 of 5 metrics worse", exitPass},
		{strings.Replace(string(text), "200ms", "20ms", 1), "was measured with another scenario", exitUsage},
	} {
		if err := os.WriteFile("s.yaml", []byte(edit.text), 0o644); err != nil {
			t.Fatal(err)
		}
		compare(edit.text, "--rounds 2 --compare base.json", edit.want, edit.says)
	}
}

func TestCIFailsOnVirtualDelay(t *testing.T) {
	slow.Skip(t)
	withFasterBuild(t)
	code, out, errs := command(t, strings.Fields("ci s.yaml --commit 3c2042c --seeds 1 --repeat 0 --compare earlier/build --fail-slower 25% --out out")...)
	if code != exitFail || !strings.Contains(out, "fail    0 distinct failures and ") {
		t.Errorf("exit %d:\n%s%s", code, out, errs)
	}
	for file, want := range map[string]string{
		"summary.md":                  "| s.yaml | bytes stored |",
		"junit.xml":                   "worse than in earlier/build by more than 25 %",
		"gl-code-quality-report.json": "delivery p50 is worse in s.yaml",
	} {
		text, err := os.ReadFile("out/" + file)
		if err != nil || !strings.Contains(string(text), want) {
			t.Errorf("%s does not say %q (%v):\n%s", file, want, err, text)
		}
	}
}

// TestCIComparesPerformanceApart checks that the gate can be a job of its own, and that the search then leaves it out.
func TestCIComparesPerformanceApart(t *testing.T) {
	slow.Skip(t)
	withFasterBuild(t)
	const line = "ci s.yaml --commit 3c2042c --seed 7 --seeds 1 --compare earlier/build --out out --performance "
	code, out, errs := command(t, strings.Fields(line+"only --fail-slower 25%")...)
	searched := strings.Contains(out, "sweep") || strings.Contains(out, "runs ")
	if code != exitFail || searched || !strings.Contains(out, "· seed 7\n") || !strings.Contains(errs, "--seeds has no effect") {
		t.Errorf("exit %d:\n%s%s", code, out, errs)
	}
	out = must(t, strings.Fields(line+"off --repeat-share 0")...)
	if strings.Contains(out, "perf") || !strings.Contains(out, "\ncompare ") {
		t.Error(out)
	}
}
