package external

import (
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"
)

func TestTheFolderOfAStoredPlan(t *testing.T) {
	root := t.TempDir()
	err := os.CopyFS(root, fstest.MapFS{
		"one/.git": {}, "one/a/node.py": {}, "one/b/node.py": {}, "one/tree/.git": {}, "one/tree/a/node.py": {},
		"two/.git": {}, "two/a/node.py": {}, "two/b/node.py": {}, "plain/node.py": {}, "other/.git": {}, "other/a/x": {},
	})
	if err != nil {
		t.Fatal(err)
	}
	at := func(name string) string { return filepath.Join(root, name) }
	for _, c := range []struct{ about, recorded, current, plan, want string }{
		{"unmoved", "one/a", "one/b", "one/out", "one/a"},
		{"from CI", "ci/repo/a", "two/b", "downloads", "two/a"},
		{"a second clone", "one/a", "two", "one/out", "two/a"},
		{"from a nested worktree", "one/tree/a", "two", "one/out", "two/a"},
		{"from a worktree in this checkout", "one/tree/a", "one", "one/out", "one/a"},
		{"in a nested worktree", "one/a", "one/tree", "one/out", "one/tree/a"},
		{"the plan's checkout", "one/a", "other", "two/out", "two/a"},
		{"without Git", "runner", "other", "plain/results/run", "plain"},
		{"only where it ran", "one/a", "other", "other/out", "one/a"},
		{"nowhere", "ci/repo/a", "other", "other/out", ""},
	} {
		for _, command := range [][]string{{"python3", "node.py"}, {"python3", "-m", "node"}, {at(c.recorded + "/node.py")}} {
			got := Search{[][]string{command}, at(c.recorded), at(c.current), at(c.plan)}.Folder()
			if got != at(c.want) && got+c.want != "" {
				t.Errorf("%s, %v: got %q, want %q", c.about, command, got, c.want)
			}
		}
	}
}
