package main

import (
	"os"
	"os/exec"
	"testing"
)

// TestEdited checks that an untracked plan is not a source change. Otherwise a commit would be compared with itself,
// and pass.
func TestEdited(t *testing.T) {
	t.Chdir(t.TempDir())
	git := func(args ...string) {
		t.Helper()
		if out, err := exec.Command("git", append([]string{"-c", "user.name=test", "-c", "user.email=test@localhost"}, args...)...).CombinedOutput(); err != nil {
			t.Fatalf("git %v: %v\n%s", args, err, out)
		}
	}
	write := func(name, text string) {
		t.Helper()
		if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	git("init", "-q")
	write("a.go", "package a\n")
	git("add", ".")
	git("commit", "-q", "-m", "first")
	if write("least.yaml", "seed: 1\n"); hasSourceChanges(t.Context(), "HEAD") {
		t.Error("a new plan counts as a change")
	}
	if write("b.go", "package a\n"); !hasSourceChanges(t.Context(), "HEAD") {
		t.Error("a new Go file does not count")
	}
	git("add", ".")
	git("commit", "-q", "-m", "second")
	if write("a.go", "package a // changed\n"); !hasSourceChanges(t.Context(), "HEAD") {
		t.Error("a changed file does not count")
	}
	if git("commit", "-q", "-a", "-m", "third"); !hasSourceChanges(t.Context(), "HEAD~1") {
		t.Error("what was committed after the build does not count")
	}
}
