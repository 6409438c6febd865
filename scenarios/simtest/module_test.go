//go:build !js && !wasip1

package simtest

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// TestFromAnotherModule runs the tests of testdata/user in a module of their own, which cannot import internal packages.
func TestFromAnotherModule(t *testing.T) {
	root, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("testdata/user")); err != nil {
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
	cmd := exec.Command("go", "test", "-v", "-vet=off", ".")
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "PLANS="+dir)
	out, _ := cmd.CombinedOutput() // one test fails on purpose
	for _, want := range []string{
		"--- PASS: TestPartitionHeal/seed=2", "--- PASS: TestNotes/seed=3", "--- PASS: TestNotes ", "--- FAIL: TestFailsOnPurpose/seed=2",
		"fail: uptime: host 2 booted 2 times", "repeat: go test -run '^TestFailsOnPurpose$/^seed=1$'",
		"0 client scripts, 1 fault window", filepath.Join(dir, "notes-1-shrunk.yaml"),
	} {
		if !strings.Contains(string(out), want) {
			t.Errorf("the output lacks %q", want)
		}
	}
	t.Logf("%s", out)
}
