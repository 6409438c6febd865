package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// runStages runs scripts/test.sh with stand-ins for every program that it calls. Each prints its command line, and fails if that
// line contains $BROKEN.
func runStages(t *testing.T, mode string, env ...string) (string, int) {
	t.Helper()
	script, err := os.ReadFile(filepath.Join("..", "..", "scripts", "test.sh"))
	if err != nil {
		t.Fatal(err)
	}
	const standIn = "#!/usr/bin/env bash\nline=\"${0##*/} $*\"\necho \"$line\"\n[[ $line != *\"${BROKEN:-nothing}\"* ]]\n"
	root := t.TempDir()
	files := map[string]string{"scripts/test.sh": string(script), "bin/git": "#!/bin/sh\necho 00000ffabc\n"}
	for _, name := range []string{"bin/go", "bin/make", "scripts/setup.sh", "scripts/gun.sh", "scripts/peers.sh", "scripts/tiptap.sh", "scripts/readers.sh", "scripts/web.sh", "scripts/each.sh", "scripts/mutants.sh"} {
		files[name] = standIn
	}
	for name, text := range files {
		file := filepath.Join(root, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(text), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	cmd := exec.Command("bash", filepath.Join(root, "scripts", "test.sh"), mode)
	cmd.Env = append([]string{"PATH=" + filepath.Join(root, "bin") + string(os.PathListSeparator) + os.Getenv("PATH")}, env...)
	out, _ := cmd.CombinedOutput()
	return string(out), cmd.ProcessState.ExitCode()
}

// TestFailingStageFailsTheRun checks that no stage can fail unnoticed, and that the summary names that stage alone.
func TestFailingStageFailsTheRun(t *testing.T) {
	failedLine := regexp.MustCompile(`(?m)^FAIL +(\w+) +\d+ s`)
	for _, mode := range []string{"short", "all"} {
		if out, code := runStages(t, mode); code != 0 || !strings.Contains(out, "ROTATION=255") || strings.Contains(out, "-short") != (mode == "short") {
			t.Errorf("%s: exit %d\n%s", mode, code, out)
		}
		for broken, stage := range map[string]string{
			"gun.sh": "setup", "web.sh install": "setup", "make --no-print-directory build": "build", "check": "lint", "go list": "unit", "internal/release": "release",
			"internal/doctest": "docs", "each.sh run": "scenarios", "each.sh twice": "digests", "determinism": "builds", "cross": "builds", "mutants.sh": "mutants",
		} {
			turn := map[string]int{"cross": 12, "mutants.sh": 5}[broken] // in which a short run calls it
			out, code := runStages(t, mode, "BROKEN="+broken, fmt.Sprint("ROTATION=", turn))
			failed := failedLine.FindAllStringSubmatch(out, -1)
			if code == 0 || len(failed) != 2 || failed[0][1] != stage || failed[1][1] != "total" {
				t.Errorf("%s with %q failing: exit %d, want stage %s to fail\n%s", mode, broken, code, stage, out)
			}
		}
	}
}

// TestRotationReachesEveryBuild checks that 16 consecutive rotation numbers cover all builds and cross-compilation targets.
func TestRotationReachesEveryBuild(t *testing.T) {
	var all string
	for n := range 16 {
		out, _ := runStages(t, "short", "STAGES=builds", fmt.Sprint("ROTATION=", 70+n))
		all += out
	}
	for _, want := range []string{"-build native", "-build js", "-build wasip1", "-build 386", "-build race", "-build unoptimised", "cross-js", "cross-wasip1", "cross-386", "cross-nocgo"} {
		if strings.Count(all, want+"\n") == 0 {
			t.Errorf("no run has %s:\n%s", want, all)
		}
	}
	for _, bad := range []string{"STAGES=units", "ROTATION=abc"} {
		if out, code := runStages(t, "short", bad); code != exitUsage {
			t.Errorf("%s: exit %d, want %d\n%s", bad, code, exitUsage, out)
		}
	}
}
