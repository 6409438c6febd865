//go:build !js && !wasip1

package simtest

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// newModule copies a folder into a module of its own, which cannot import internal packages.
func newModule(t *testing.T, folder string) string {
	root, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(folder)); err != nil {
		t.Fatal(err)
	}
	// In a workspace the user's module needs no download, and shares our compiled packages in Go's build cache.
	for _, args := range [][]string{{"mod", "init", "example.com/user"}, {"work", "init", ".", root}} {
		cmd := exec.Command("go", args...)
		cmd.Dir = dir
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%v: %v\n%s", cmd, err, out)
		}
	}
	return dir
}

func TestFromAnotherModule(t *testing.T) {
	slow.Skip(t)
	dir := newModule(t, "testdata/user")
	cmd := exec.Command("go", "test", "-v", "-vet=off", "-ldflags=-s -w", ".")
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "PLANS="+dir)
	out, _ := cmd.CombinedOutput() // some tests fail on purpose
	for _, want := range []string{
		"--- PASS: TestPartitionHeal/seed=2", "--- PASS: TestNotes/seed=3", "--- PASS: TestNotes ", "--- FAIL: TestFailsOnPurpose/seed=2",
		"fail: uptime: host 2 booted 2 times", "repeat: go test -run '^TestFailsOnPurpose$/^seed=1$'",
		"0 client scripts, 1 fault window", filepath.Join(dir, "notes-1-shrunk.yaml"),
		"--- PASS: TestTools ", "--- PASS: TestSweep ", "--- FAIL: TestGeneratedFailsOnPurpose ", filepath.Join(dir, "generated-1-0.yaml"),
		"fail: sweep of 2 runs: 2 fail", "fail in run 0: uptime: host 2 booted 2 times",
		"--- FAIL: TestSweepFailsOnPurpose/strict", "--- PASS: TestSweepFailsOnPurpose/lenient",
	} {
		if !strings.Contains(string(out), want) {
			t.Errorf("the output lacks %q", want)
		}
	}
	for _, failed := range regexp.MustCompile(`--- FAIL: \S+`).FindAllString(string(out), -1) {
		if !strings.Contains(failed, "OnPurpose") {
			t.Error(failed)
		}
	}
	t.Logf("%s", out)
	checkGoDoc(t, dir)
}

// checkGoDoc follows the commands in the documentation of aliases, which must lead to their fields.
func checkGoDoc(t *testing.T, dir string) {
	doc := func(name string) string {
		cmd := exec.Command("go", "doc", name)
		cmd.Dir = dir
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%v: %v\n%s", cmd, err, out)
		}
		return string(out)
	}
	for alias, field := range map[string]string{"scenarios.Scenario": "Faults", "scenarios.Settings": "Seed", "checkers.Truth": "Hosts"} {
		next := regexp.MustCompile(`go doc (\S+)`).FindStringSubmatch(doc("github.com/lifegraph-os/lgos-sim/" + alias))
		if next == nil || !strings.Contains(doc(next[1]), "\t"+field+" ") {
			t.Errorf("go doc %s does not lead to the field %s", alias, field)
		}
	}
}
