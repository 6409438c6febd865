package repotest

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
)

// group is a folder directly under internal, and what belongs there.
type group struct{ name, holds string }

// groups lists them from the bottom up. Apart from its tests, a group imports only itself and those before it.
var groups = []group{
	{"text", "Formats words, file names and lines for terminals and logs"},
	{"fold", "Compares texts as the node, the agents and the checkers do"},
	{"input", "Reads and checks what users write, and lists what they may write"},
	{"source", "Knows git revisions, releases, Go builds and what a commit changes"},
	{"run", "Small parts that the pieces of one run share"},
	{"models", "Fetches and runs pretrained models"},
	{"jobs", "Runs a node's jobs: the runner, the sandbox, and the agents and parsers that are compiled for it"},
	{"wasmnode", "Compiles and runs the node of another revision"},
	{"external", "Runs another program as a node"},
	{"live", "LGOS's real server and its native node"},
	{"measure", "Turns runs into figures, compares them, and tests the checkers with mutants"},
	{"output", "Shows runs and sweeps to users, as text, pages and traces"},
	{"ci", "What the command ci runs and reports, and its trend over commits"},
	{"realrun", "Replays and checks the recordings of real nodes"},
	{"testkit", "Helpers for the tests of several packages"},
	{"repotest", "Tests of the repository as a whole: its architecture, scripts, manual, mutants and releases"},
}

// rankOf returns the position in groups of a package's group, or -1.
func rankOf(folder string) int {
	return slices.IndexFunc(groups, func(g group) bool { return covers("internal/"+g.name, folder) })
}

// groupBreaches checks an import of a file that is not a test.
func groupBreaches(file, folder, target string) []breach {
	own := rankOf(folder)
	if own < 0 || rankOf(target) <= own {
		return nil
	}
	return []breach{{file, "imports", fmt.Sprintf("%s may not import %s, whose group is above its own", folder, target)}}
}

// strayEntries returns the entries of a folder that are no group.
func strayEntries(t *testing.T, folder string) (stray []string) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		if rankOf("internal/"+e.Name()) < 0 && !strings.HasPrefix(e.Name(), ".") {
			stray = append(stray, e.Name())
		}
	}
	return stray
}

func TestArchitectureOfInternal(t *testing.T) {
	for _, name := range strayEntries(t, "..") {
		t.Errorf("internal/%s: move it into one of the groups that docs/contributing/architecture.md lists", name)
	}
	page, err := os.ReadFile("../../docs/contributing/architecture.md")
	if err != nil {
		t.Fatal(err)
	}
	var rows string
	for _, g := range groups {
		rows += fmt.Sprintf("| `%s` | %s |\n", g.name, g.holds)
	}
	if !strings.Contains(string(page), rows) {
		t.Errorf("docs/contributing/architecture.md must have these rows:\n%s", rows)
	}
}

func TestGroupsAreSeenFailing(t *testing.T) {
	folder := t.TempDir()
	for _, name := range []string{"text", "texts"} {
		if err := os.Mkdir(folder+"/"+name, 0o700); err != nil {
			t.Fatal(err)
		}
	}
	if got := strayEntries(t, folder); !slices.Equal(got, []string{"texts"}) {
		t.Errorf("got the stray entries %v, want texts", got)
	}
	for _, c := range []struct {
		file, target string
		allowed      bool
	}{
		{"internal/measure/gate/a.go", "internal/text/plural", true},
		{"internal/measure/gate/a.go", "internal/measure/delays", true},
		{"internal/measure/gate/a.go", "internal/output/triage", false},
		{"internal/measure/gate/a.go", "internal/testkit/slow", false},
		{"internal/measure/gate/a_test.go", "internal/testkit/slow", true},
	} {
		found := importsOf(c.file, fmt.Appendf(nil, "package a\nimport %q", module+"/"+c.target))
		if isAllowed := len(found) == 0; isAllowed != c.allowed {
			t.Errorf("%s imports %s: got %v, want allowed: %t", c.file, c.target, found, c.allowed)
		}
	}
}
