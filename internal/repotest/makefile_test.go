package repotest

import (
	"regexp"
	"strings"
	"testing"
)

// makefileTree returns an empty clone with the real Makefile.
func makefileTree(t *testing.T) stubbedTree {
	tree := stubbedTree{t, t.TempDir() + "/clone"}
	tree.write("Makefile", contentOf(t, "../../Makefile"))
	return tree
}

func TestMakeHelpIsGroupedAndFits(t *testing.T) {
	const columns = 100
	out, code := makefileTree(t).shell("make --no-print-directory")
	want := regexp.MustCompile(`(?s)^Run:\n  make run .*\n\nBuild:\n.*\n\nTest:\n.*\n  make digests .*\n\nVariables:\n`)
	if code != 0 || !want.MatchString(out) {
		t.Errorf("want groups with make digests, got exit %d and\n%s", code, out)
	}
	for line := range strings.SplitSeq(out, "\n") {
		if len(line) > columns {
			t.Errorf("over %d columns: %s", columns, line)
		}
	}
}

// TestMakeBenchFindsTheDataSets adds one folder after another, each of which takes precedence, as in datasets.Folder.
func TestMakeBenchFindsTheDataSets(t *testing.T) {
	tree := makefileTree(t)
	for _, c := range []struct{ folder, env string }{{"../shared/data", ""}, {"third_party/data", ""}, {"named", "named"}} {
		file := c.folder + "/conformance.json.gz"
		tree.write(file, "")
		out, _ := tree.shell("make --dry-run bench", "LGOS_DATA="+c.env)
		if !strings.Contains(out, "--conformance "+file) {
			t.Errorf("want %s, got\n%s", file, out)
		}
	}
}
