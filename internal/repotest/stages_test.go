package repotest

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// standIn replaces a program that scripts/test.sh calls. It prints its command line, runs $ACTION if that line contains $AT, and
// fails if it contains $BROKEN. As go, it lists two packages, and reports that the tests of the first one pass.
const standIn = `#!/usr/bin/env bash
line="${0##*/} $*${PART:+ part $PART}"
case "$line" in
  'go list '*) printf 'example/first\nexample/second\n' ;;
  'go tool gotestsum --format '*example/first*)
    echo '{"Time":"now","Action":"pass","Package":"example/second","Test":"TestOne","Elapsed":1}' >"$8"
    echo '{"Time":"now","Action":"pass","Package":"example/first","Elapsed":1}' >>"$8"
    echo "$line" ;;
  *) echo "$line" ;;
esac
[[ $line != *"${AT:-nothing}"* ]] || eval "$ACTION"
[[ $line != *"${BROKEN:-nothing}"* ]]
`

// stubbedTree is a folder with some of the real scripts, and stand-ins for the programs that they call.
type stubbedTree struct {
	*testing.T
	root string
}

func newStubbedTree(t *testing.T) stubbedTree {
	tree := stubbedTree{t, t.TempDir()}
	for _, name := range []string{"bin/go", "bin/make", "bin/lgos-sim", "scripts/setup.sh", "scripts/external.sh", "scripts/tiptap.sh", "scripts/readers.sh", "scripts/web.sh", "scripts/each.sh", "scripts/mutants.sh"} {
		tree.write(name, standIn)
	}
	tree.useReal("scripts/test.sh")
	tree.useReal("scripts/resume.sh")
	return tree
}

func (s stubbedTree) write(name, text string) {
	s.Helper()
	file := filepath.Join(s.root, name)
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		s.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(text), 0o755); err != nil {
		s.Fatal(err)
	}
}

// useReal copies a file from the repository.
func (s stubbedTree) useReal(name string) {
	s.Helper()
	s.write(name, contentOf(s.T, filepath.Join("..", "..", name)))
}

// shell runs a command line in the tree, with the given environment alone, and returns its output and exit code.
func (s stubbedTree) shell(line string, env ...string) (string, int) {
	cmd := exec.Command("bash", "-c", line)
	cmd.Dir = s.root
	cmd.Env = append([]string{"PATH=" + filepath.Join(s.root, "bin") + string(os.PathListSeparator) + os.Getenv("PATH")}, env...)
	out, _ := cmd.CombinedOutput()
	return string(out), cmd.ProcessState.ExitCode()
}

// runStages runs scripts/test.sh, with its process id in $SCRIPT.
func (s stubbedTree) runStages(mode string, env ...string) (string, int) {
	return s.shell("SCRIPT=$$ exec scripts/test.sh "+mode, env...)
}

// TestFailingStageFailsTheRun checks that no stage can fail unnoticed, and that the summary names that stage alone.
func TestFailingStageFailsTheRun(t *testing.T) {
	tree := newStubbedTree(t)
	failedLine := regexp.MustCompile(`(?m)^FAIL +(\w+) +\d+ s +\d+ CPU-s$`)
	for _, c := range []struct{ modes, broken, stage string }{
		{"quick short all", "external.sh", "setup"},
		{"quick short all", "web.sh install", "setup"},
		{"quick short all", "make --no-print-directory build", "build"},
		{"quick", "check-format", "format"},
		{"short all", "internal/repotest/release", "release"},
		{"short all", "internal/repotest/doctest", "docs"},
		{"short all", "agents run ../build -check", "modules"},
		{"short all", "parsers run ../build -check", "modules"},
		{"quick", "lgos-sim run", "scenarios"},
		{"short all", "each.sh run", "scenarios"},
		{"short all", "propertycheck", "scenarios"},
		{"short", "lgos-sim twice", "digests"},
		{"all", "each.sh twice", "digests"},
		{"short all", "determinism", "builds"},
		{"all", "cross check-bench", "builds"},
		{"short", "mutants.sh listed", "mutants"},
		{"all", "mutants.sh part 0/4", "mutants"},
		{"all", "mutants.sh harmless", "mutants"},
		{"all", "-race ./internal/live", "race"},
		{"all", "-race -run", "race"},
		{"short all", "-run ^Test(TwoUsers", "pages"},
		{"quick", "./node/...", "unit"},
		{"short all", "go list", "unit"},
		{"short all", "example/second", "unit"},
	} {
		for _, mode := range strings.Fields(c.modes) {
			env := []string{"BROKEN=" + c.broken, "WIDE=1"}
			if testing.Short() && c.stage != "docs" { // the other stages make the test several times as slow
				env = append(env, "STAGES="+selecting(c.stage))
			}
			out, code := tree.runStages(mode, env...)
			failed := failedLine.FindAllStringSubmatch(out, -1)
			if code == 0 || len(failed) != 2 || failed[0][1] != c.stage || failed[1][1] != "total" {
				t.Errorf("%s with %q failing: exit %d, want stage %s to fail\n%s", mode, c.broken, code, c.stage, out)
			}
		}
	}
}

// selecting returns a value of STAGES under which a stage runs. The stages setup and build always do, and cannot be named.
func selecting(stage string) string {
	if stage == "setup" || stage == "build" {
		return "scenarios"
	}
	return stage
}

// TestModes checks that only make test-all runs the slow tests, and that a misspelt stage is refused.
func TestModes(t *testing.T) {
	tree := newStubbedTree(t)
	for _, mode := range []string{"quick", "short", "all"} {
		out, code := tree.runStages(mode)
		if code != 0 || strings.Contains(out, "-short") == (mode == "all") {
			t.Errorf("%s: exit %d\n%s", mode, code, out)
		}
	}
	if out, code := tree.runStages("short", "STAGES=units"); code != usageCode {
		t.Errorf("an unknown stage: exit %d, want %d\n%s", code, usageCode, out)
	}
}

// TestWide checks that CI and make test-all run what a plain make test leaves out.
func TestWide(t *testing.T) {
	tree := newStubbedTree(t)
	tree.write("scripts/each.sh", "#!/usr/bin/env bash\necho covering=$COVERING\n")
	tree.useReal(".ci/run")
	if out, _ := tree.shell(".ci/run"); !strings.Contains(out, "test check WIDE=1") {
		t.Errorf(".ci/run calls %s", out)
	}
	for _, c := range []struct {
		mode, env string
		isWide    bool
	}{{"short", "WIDE=", false}, {"short", "WIDE=1", true}, {"all", "WIDE=0", true}} {
		out, code := tree.runStages(c.mode, c.env)
		for _, sign := range []string{"== modules", "== mutants", "== pages", "covering=0"} {
			if code != 0 || strings.Contains(out, sign) != c.isWide {
				t.Errorf("%s with %s: exit %d; want %q: %t\n%s", c.mode, c.env, code, sign, c.isWide, out)
			}
		}
	}
	if out, code := tree.runStages("short", "WIDE=yes"); code != usageCode {
		t.Errorf("WIDE=yes: exit %d, want %d\n%s", code, usageCode, out)
	}
}

// TestDigestsReuseOnlyFreshRuns checks that records are reused only if the stage scenarios has just passed.
func TestDigestsReuseOnlyFreshRuns(t *testing.T) {
	tree := newStubbedTree(t)
	for _, c := range []struct {
		env  []string
		want bool
	}{
		{[]string{"STAGES=scenarios digests"}, true},
		{[]string{"STAGES=scenarios digests", "BROKEN=each.sh run"}, false},
		{[]string{"STAGES=digests"}, false},
	} {
		if out, _ := tree.runStages("short", c.env...); strings.Contains(out, "--reuse results/runs/test") != c.want {
			t.Errorf("%q: want --reuse: %t\n%s", c.env, c.want, out)
		}
	}
}

// usageCode is the exit code of a script that is called wrongly, as of the command.
const usageCode = 3
