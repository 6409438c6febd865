//go:build !lean

package main

import (
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// TestSweepResumesOnlyUnchangedFiles edits a scenario and its data file between sweeps.
func TestSweepResumesOnlyUnchangedFiles(t *testing.T) {
	slow.Skip(t)
	const scenario = tinyScenario + "network: {kind: matrix, file: rtt.txt, unit: ms}\n"
	enterFolder(t, map[string]string{"s.yaml": scenario})
	for _, step := range []struct {
		file, content string
		resumes       bool
	}{
		{"rtt.txt", "0 20\n20 0\n", false},
		{"rtt.txt", "0 20\n20 0\n", true},
		{"rtt.txt", "0 30\n30 0\n", false},
		{"s.yaml", strings.Replace(scenario, "8s", "9s", 1), false},
		{"unrelated.txt", "", true},
	} {
		writeScripts(t, ".", map[string]string{step.file: step.content})
		out := must(t, "sweep", "s.yaml", "--seeds", "1", "--jobs", "1", "--repeat", "0")
		if strings.Contains(out, "resumed 1 runs") != step.resumes {
			t.Errorf("after writing %q to %s: want resumed %v, got:\n%s", step.content, step.file, step.resumes, out)
		}
	}
}

// TestSweepOfExternalNodesStartsAgain breaks a file that the command reads but does not name.
func TestSweepOfExternalNodesStartsAgain(t *testing.T) {
	file := externalScenario(t, "none")
	text, err := readFile(file)
	if err != nil {
		t.Fatal(err)
	}
	writeScripts(t, ".", map[string]string{file: strings.Replace(string(text), "node.py", "-B, main.py", 1), "nodes/main.py": "import node\n"})
	line := []string{"sweep", file, "--seeds", "1", "--jobs", "1", "--repeat", "0", "--allow-exec"}
	must(t, line...)
	code, _, errs := command(t, append(line, "--resume")...)
	if code != exitUsage || !strings.Contains(errs, "external") {
		t.Errorf("--resume: exit %d: %s", code, errs)
	}
	writeScripts(t, ".", map[string]string{"nodes/node.py": "raise SystemExit(1)\n"})
	code, out, _ := command(t, line...)
	if code == exitPass || !strings.Contains(out, "starts again") {
		t.Errorf("with a broken program: exit %d\n%s", code, out)
	}
}
