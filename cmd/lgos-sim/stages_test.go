package main

import (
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
	files := map[string]string{"scripts/test.sh": string(script)}
	for _, name := range []string{"bin/go", "bin/make", "bin/lgos-sim", "scripts/setup.sh", "scripts/external.sh", "scripts/tiptap.sh", "scripts/readers.sh", "scripts/web.sh", "scripts/each.sh", "scripts/mutants.sh"} {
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
	for _, c := range []struct{ modes, broken, stage string }{
		{"quick short all", "external.sh", "setup"},
		{"quick short all", "web.sh install", "setup"},
		{"quick short all", "make --no-print-directory build", "build"},
		{"quick short all", "directory check", "lint"},
		{"all", "check-bench", "lint"},
		{"short all", "internal/release", "release"},
		{"short all", "internal/doctest", "docs"},
		{"short all", "agents run ../build -check", "modules"},
		{"short all", "parsers run ../build -check", "modules"},
		{"quick", "lgos-sim run", "scenarios"},
		{"short all", "each.sh run", "scenarios"},
		{"short all", "propertycheck", "scenarios"},
		{"short", "lgos-sim twice", "digests"},
		{"all", "each.sh twice", "digests"},
		{"short all", "determinism", "builds"},
		{"all", "cross", "builds"},
		{"short", "mutants.sh listed", "mutants"},
		{"all", "mutants.sh 0/1", "mutants"},
		{"all", "-race ./internal/live", "race"},
		{"all", "-race -run", "race"},
		{"quick", "./node/...", "unit"},
		{"short all", "go list", "unit"},
	} {
		for _, mode := range strings.Fields(c.modes) {
			out, code := runStages(t, mode, "BROKEN="+c.broken)
			failed := failedLine.FindAllStringSubmatch(out, -1)
			if code == 0 || len(failed) != 2 || failed[0][1] != c.stage || failed[1][1] != "total" {
				t.Errorf("%s with %q failing: exit %d, want stage %s to fail\n%s", mode, c.broken, code, c.stage, out)
			}
		}
	}
}

// TestStagesAreFixed checks that ROTATION, which release v0.2 read, is accepted and changes nothing.
func TestStagesAreFixed(t *testing.T) {
	seconds := regexp.MustCompile(` +\d+ s\n`)
	for _, mode := range []string{"quick", "short", "all"} {
		plain, code := runStages(t, mode)
		if code != 0 || strings.Contains(plain, "-short") == (mode == "all") {
			t.Errorf("%s: exit %d\n%s", mode, code, plain)
		}
		rotated, code := runStages(t, mode, "ROTATION=13")
		if code != 0 || seconds.ReplaceAllString(rotated, "\n") != seconds.ReplaceAllString(plain, "\n") {
			t.Errorf("%s with ROTATION: exit %d\n%swant\n%s", mode, code, rotated, plain)
		}
	}
	if out, code := runStages(t, "short", "STAGES=units"); code != exitUsage {
		t.Errorf("an unknown stage: exit %d, want %d\n%s", code, exitUsage, out)
	}
}
