package gitrepo

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/source/released"
)

func git(t *testing.T, dir string, args ...string) string {
	t.Helper()
	out, err := Command(t.Context(), dir, append([]string{"-c", "user.name=test", "-c", "user.email=test@localhost"}, args...)...).CombinedOutput()
	if err != nil {
		t.Fatalf("git %v: %v\n%s", args, err, out)
	}
	return strings.TrimSpace(string(out))
}

// newRepository returns a folder with two commits.
func newRepository(t *testing.T) string {
	dir := t.TempDir()
	git(t, dir, "init", "-q")
	git(t, dir, "commit", "-q", "--allow-empty", "-m", "first of "+dir)
	git(t, dir, "commit", "-q", "--allow-empty", "-m", "second")
	return dir
}

func TestResolveTakesReleases(t *testing.T) {
	dir, release := newRepository(t), released.Newest()
	first, second := git(t, dir, "rev-parse", "HEAD~1"), git(t, dir, "rev-parse", "HEAD")
	git(t, dir, "branch", release.Commit, first) // it stands in for the commit with that hash
	got, err := Resolve(t.Context(), dir, release.Name)
	if got != first || err != nil {
		t.Errorf("want the release's commit %s, got %s, %v", first, got, err)
	}
	git(t, dir, "tag", release.Name, second)
	got, err = Resolve(t.Context(), dir, release.Name)
	if got != second || err != nil {
		t.Errorf("want the tag's commit %s, got %s, %v", second, got, err)
	}
}

func TestForkPoint(t *testing.T) {
	dir := newRepository(t)
	first, theirs := git(t, dir, "rev-parse", "HEAD~1"), git(t, dir, "rev-parse", "HEAD")
	git(t, dir, "checkout", "-q", "-b", "mine", first)
	git(t, dir, "commit", "-q", "--allow-empty", "-m", "mine")
	if got, err := Resolve(t.Context(), dir, theirs+"..."); got != first {
		t.Errorf("want the merge base %s, got %s, %v", first, got, err)
	}
	git(t, dir, "checkout", "-q", "--orphan", "unrelated")
	git(t, dir, "commit", "-q", "--allow-empty", "-m", "unrelated")
	if got, err := ForkPoint(t.Context(), dir, theirs); got != theirs {
		t.Errorf("without a merge base, want the commit %s, got %s, %v", theirs, got, err)
	}
	if got, err := ForkPoint(t.Context(), dir, theirs+"..."); err == nil {
		t.Errorf("the merge base of unrelated commits is %s", got)
	}
}

func TestResolveSaysWhatToDo(t *testing.T) {
	full, shallow, none := newRepository(t), t.TempDir(), t.TempDir()
	t.Setenv("GIT_CEILING_DIRECTORIES", filepath.Dir(none))
	git(t, shallow, "clone", "-q", "--depth", "1", "file://"+full, ".")
	for _, c := range []struct{ dir, name, want string }{
		{full, "HEAD~2", "no such revision"},
		{full, "--all", "no such revision"},
		{full, released.V04, "lacks commit d6ac504 of that release; run this in a clone of lgos-sim"},
		{shallow, "HEAD~1", "git fetch --unshallow"},
		{shallow, released.V04, "git fetch --unshallow"},
		{none, released.V04, "run this in a clone of lgos-sim"},
	} {
		_, err := Resolve(t.Context(), c.dir, c.name)
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: want an error with %q, got %v", c.name, c.want, err)
		}
	}
	t.Setenv("PATH", none)
	_, err := Resolve(t.Context(), full, "HEAD")
	if err == nil || !strings.Contains(err.Error(), "needs git") {
		t.Errorf("without git: got %v", err)
	}
}

// TestHookVariablesAreDropped stages a file in one repository while the variables of a hook name another.
func TestHookVariablesAreDropped(t *testing.T) {
	hooked, other := newRepository(t), newRepository(t)
	t.Setenv("GIT_DIR", filepath.Join(hooked, ".git"))
	t.Setenv("GIT_INDEX_FILE", filepath.Join(hooked, ".git", "index"))
	t.Setenv("GIT_WORK_TREE", hooked)
	err := os.WriteFile(filepath.Join(other, "file"), nil, 0o644)
	if err != nil {
		t.Fatal(err)
	}
	git(t, other, "add", "file")
	if inHooked, inOther := git(t, hooked, "ls-files"), git(t, other, "ls-files"); inHooked != "" || inOther != "file" {
		t.Errorf("want the file staged in its own repository only, got %q there and %q in the hook's", inOther, inHooked)
	}
}
