//go:build unix

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/measure/mutants"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// oddName has characters that are syntax in a URI, a pattern or a shell.
const oddName = "a#1 b?c=%41 [d]'$e"

// copyInto copies a file into a folder, which it creates.
func copyInto(t *testing.T, dir, file string) string {
	t.Helper()
	b, err := os.ReadFile(file)
	to := filepath.Join(dir, filepath.Base(file))
	if err == nil {
		err = writeInFolder(to, b)
	}
	if err != nil {
		t.Fatal(err)
	}
	return to
}

// runPrinted gives a shell the command on the output's replay line, and checks that it repeats the run.
func runPrinted(t *testing.T, output string) {
	t.Helper()
	line := regexp.MustCompile(`(?m)^ *replay  lgos-sim (.*)$`).FindStringSubmatch(output)
	self, err := os.Executable()
	if line == nil || err != nil {
		t.Fatalf("no replay line (%v) in\n%s", err, output)
	}
	shell := exec.Command("sh", "-c", `"$0" `+line[1], self)
	shell.Dir = t.TempDir() // sweep --only saves a plan
	if out, err := shell.CombinedOutput(); !strings.Contains(string(out), "\ndigest  ") {
		t.Errorf("lgos-sim %s: %v\n%s", line[1], err, out)
	}
}

// TestOddPathsInCommands checks that a sweep writes only into its folder, and that printed commands work in a shell.
func TestOddPathsInCommands(t *testing.T) {
	slow.Skip(t)
	root := t.TempDir()
	dir := filepath.Join(root, oddName)
	file := copyInto(t, dir, broken(t))
	sweep := []string{"sweep", file, "--nodes", "12", "--set", "duration=8s", "--repeat", "0", "--seeds", "1", "--out", filepath.Join(dir, "out")}
	code, text, errs := command(t, sweep...)
	if entries, _ := os.ReadDir(root); code != exitFail || len(entries) != 1 || !exists(filepath.Join(dir, "out", search.HistoryName)) {
		t.Fatalf("exit %d; want only %q with a history, got %v\n%s%s", code, oddName, entries, text, errs)
	}
	runPrinted(t, text)
	_, text, _ = command(t, append(sweep, "--only", "0")...)
	runPrinted(t, text)
	_, text, _ = command(t, append([]string{"run", file, "--out", filepath.Join(dir, "run")}, small...)...)
	runPrinted(t, text)
}

// TestOddPathsOfInputs reads a released history and a folder of mutants under names with special characters.
func TestOddPathsOfInputs(t *testing.T) {
	history, err := filepath.Abs("../../internal/repotest/release/testdata/v0.1/files/sweep/" + search.HistoryName)
	mutant, _ := filepath.Abs("../../checkers/mutants/compute-one-worker-more.yaml")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	for _, dir := range []string{"a#1", "a?1", "a%41", "a%", "a b", "a[1]", oddName} {
		copyInto(t, dir, history)
		if sweeps, err := search.ReadHistory(dir); err != nil || len(sweeps) == 0 || sweeps[0].Runs == 0 {
			t.Errorf("the history in %q: %v, %v", dir, sweeps, err)
		}
		copyInto(t, dir, mutant)
		if list, err := mutants.Folder(dir); err != nil || len(list) != 1 {
			t.Errorf("the mutants in %q: %d, %v", dir, len(list), err)
		}
	}
}
