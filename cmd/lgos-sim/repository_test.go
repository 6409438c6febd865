package main

import (
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/internal/source/gitrepo"
	"github.com/lifegraph-os/lgos-sim/internal/source/gobuild"
	"github.com/lifegraph-os/lgos-sim/internal/wasmnode"
)

func gitIn(t *testing.T, dir string, args ...string) {
	t.Helper()
	out, err := gitrepo.Command(t.Context(), dir, append([]string{"-c", "user.name=test", "-c", "user.email=test@localhost"}, args...)...).CombinedOutput()
	if err != nil {
		t.Fatalf("git %v: %v\n%s", args, err, out)
	}
}

// enterRepository enters a repository with two commits of a node, whose index git would like to refresh.
func enterRepository(t *testing.T) {
	enterFolder(t, map[string]string{"go.mod": "module example\n", "node/a.go": "package node\n", "t.yaml": tinyScenario})
	gitIn(t, "", "init", "-q")
	gitIn(t, "", "add", ".")
	gitIn(t, "", "commit", "-q", "-m", "first")
	putFile(t, "node/a.go", "package node\n\nfunc f() int {\n\treturn 1\n}\n")
	gitIn(t, "", "commit", "-q", "-a", "-m", "second")
	backdate(t, "node")
}

// contentsBelow returns the files below a folder by path.
func contentsBelow(t *testing.T, dir string) map[string]string {
	files := map[string]string{}
	err := filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		b, err := os.ReadFile(path)
		files[path] = string(b)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// TestGitIsOnlyRead calls what reads a repository, as the hook of another repository would.
func TestGitIsOnlyRead(t *testing.T) {
	makefile, err := filepath.Abs(filepath.Join("..", "..", "Makefile"))
	if err != nil {
		t.Fatal(err)
	}
	hooked := t.TempDir()
	gitIn(t, hooked, "init", "-q")
	enterRepository(t)
	own, ofHook := contentsBelow(t, ".git"), contentsBelow(t, hooked)
	build := exec.Command("make", "-f", makefile, "--eval", "probe: ; @echo $(STAMP)", "probe")
	if out, err := build.CombinedOutput(); err != nil || strings.Contains(string(out), "dirty") {
		t.Errorf("the stamp of make: %v\n%s", err, out)
	}
	t.Setenv("GIT_DIR", filepath.Join(hooked, ".git"))
	t.Setenv("GIT_INDEX_FILE", filepath.Join(hooked, ".git", "index"))

	if hasSourceChanges(t.Context(), "HEAD") || !hasSourceChanges(t.Context(), "HEAD~1") {
		t.Error("want changes since HEAD~1, and none since HEAD, whose files were only touched")
	}
	if node, err := change.ReadCommit(t.Context(), ".", "HEAD~1"); string(node["node/a.go"]) != "package node\n" {
		t.Errorf("the node of HEAD~1 is %q, %v", node, err)
	}
	if _, err := change.Since(t.Context(), ".", "HEAD~1"); err != nil {
		t.Error(err)
	}
	if commits, err := wasmnode.History("HEAD~1", "HEAD"); len(commits) != 2 {
		t.Errorf("want 2 commits to bisect, got %v, %v", commits, err)
	}
	asGo := exec.Command("git", "status", "--porcelain")
	asGo.Env = gobuild.Env()
	for _, c := range []*exec.Cmd{asGo, exec.Command("make", "-s", "-f", makefile, "--eval", "probe: ; @git status --porcelain", "probe")} {
		if out, err := c.CombinedOutput(); err != nil || len(out) > 0 {
			t.Errorf("%s: want a clean status, got %v\n%s", c, err, out)
		}
	}
	if !maps.Equal(own, contentsBelow(t, ".git")) || !maps.Equal(ofHook, contentsBelow(t, hooked)) {
		t.Error("a repository has changed")
	}
}

func TestMissingRevisionsAreExplained(t *testing.T) {
	enterRepository(t)
	full, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	shallow, none := t.TempDir(), t.TempDir()
	t.Setenv("GIT_CEILING_DIRECTORIES", filepath.Dir(none))
	t.Setenv("GITHUB_STEP_SUMMARY", "")
	gitIn(t, shallow, "clone", "-q", "--depth", "1", "file://"+full, ".")
	gitIn(t, full, "branch", "d6ac504", "HEAD~1") // it stands in for the commit of v0.4
	if err := checkOther(t.Context(), "--base", "v0.4"); err != nil {
		t.Error(err)
	}
	if _, err := change.Since(t.Context(), ".", "v0.4"); err != nil {
		t.Error(err)
	}
	for _, c := range []struct{ dir, line, want string }{
		{shallow, "ci --base HEAD~1 --commit abc1234", "git fetch --unshallow"},
		{none, "ci --base v0.4 --commit abc1234", "run this in a clone of lgos-sim"},
		{none, "bisect calm-day@1 --nodes 8 --good v0.4", "v0.4: run this in a clone of lgos-sim"},
	} {
		t.Chdir(c.dir)
		code, _, errs := command(t, strings.Fields(c.line)...)
		if code != exitUsage || !strings.Contains(unwrapped(errs), c.want) || strings.Contains(errs, "name a release") {
			t.Errorf("%s: want exit %d and %q, got %d: %s", c.line, exitUsage, c.want, code, errs)
		}
	}
}
