package main

import (
	"os"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/shell"
	"github.com/lifegraph-os/lgos-sim/internal/slow"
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
