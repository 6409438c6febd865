package repotest

import (
	"strings"
	"testing"
)

const commitAll = "git add --all && git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit --quiet --allow-empty -m test"

// newStubbedCheckout returns a stubbed tree that is a git checkout, with the committed file source.go.
func newStubbedCheckout(t *testing.T) stubbedTree {
	tree := newStubbedTree(t)
	tree.write(".gitignore", "/bin/\n/results/runs/\n")
	tree.write("source.go", "first\n")
	tree.mustShell("git init --quiet && " + commitAll)
	return tree
}

func (s stubbedTree) mustShell(line string) {
	s.Helper()
	if out, code := s.shell(line); code != 0 {
		s.Fatalf("%s: exit %d\n%s", line, code, out)
	}
}

// TestResumeRunsWhatHasNotPassed continues after a killed run, then after a failed one, and then starts anew.
func TestResumeRunsWhatHasNotPassed(t *testing.T) {
	tree := newStubbedCheckout(t)
	for i, c := range []struct {
		env           []string
		passes        bool
		runs, skipped []string
	}{
		{
			env:  []string{"AT=part 2/8", "ACTION=kill -9 $SCRIPT $PPID", "TMPDIR=" + t.TempDir()},
			runs: []string{"internal/repotest/doctest", "each.sh run", "part 1/8"}, skipped: []string{"part 3/8"},
		},
		{
			env:     []string{"RESUME=1", "BROKEN=example/second"},
			runs:    []string{"directory build", "--reuse results/runs/test-all/scenarios part 2/8", "mutants.sh part 3/4", "example/first"},
			skipped: []string{"internal/repotest/doctest", "each.sh run", "part 1/8"},
		},
		{env: []string{"RESUME=1"}, passes: true, runs: []string{"example/second"}, skipped: []string{"example/first", "mutants.sh"}},
		{env: []string{"STAGES=unit"}, passes: true, runs: []string{"-count=1", "example/first"}},
	} {
		out, code := tree.runStages("all", c.env...)
		if (code == 0) != c.passes {
			t.Errorf("run %d: exit %d, want it to pass: %t\n%s", i+1, code, c.passes, out)
		}
		for _, command := range c.runs {
			if !strings.Contains(out, command) {
				t.Errorf("run %d lacks %q:\n%s", i+1, command, out)
			}
		}
		for _, command := range c.skipped {
			if strings.Contains(out, command) {
				t.Errorf("run %d has %q:\n%s", i+1, command, out)
			}
		}
	}
}

// TestResumeTakesNothingFromAnotherTree makes one change after another, and asks to resume after each.
func TestResumeTakesNothingFromAnotherTree(t *testing.T) {
	tree := newStubbedCheckout(t)
	for _, c := range []struct{ name, before, env, during, want string }{
		{name: "the first run", want: "no progress is saved"},
		{name: "an ignored file and an unrelated variable", before: "touch bin/other", env: "COLUMNS=90", want: "test: resuming"},
		{name: "an uncommitted edit", before: "echo second >source.go", want: "differs in its files"},
		{name: "an untracked file", before: "echo first >new.go", want: "differs in its files"},
		{name: "a commit", before: commitAll, want: "differs in its commit\n"},
		{name: "a deleted file", before: "rm new.go", during: "sleep 0.02; echo third >source.go; echo second >source.go", want: "differs in its files"},
		{name: "an edit that was undone during the last run", during: "touch brief.go", want: "source.go was written"},
		{name: "a file that was added during the last run", before: "rm brief.go", want: "no progress is saved"},
		{name: "a switch", env: "GPU=off", want: "differs in its switches"},
	} {
		tree.mustShell(c.before)
		out, code := tree.runStages("all", append(strings.Fields(c.env), "STAGES=docs", "RESUME=1", "AT=doctest", "ACTION="+c.during)...)
		resumed := !strings.Contains(out, "internal/repotest/doctest")
		if code != 0 || !strings.Contains(out, c.want) || resumed != (c.want == "test: resuming") {
			t.Errorf("%s: exit %d, want %q\n%s", c.name, code, c.want, out)
		}
	}
}

func TestResumeMistakes(t *testing.T) {
	tree := newStubbedTree(t)
	for _, c := range []struct{ mode, env, want string }{
		{"all", "RESUME=yes", "write RESUME=1"},
		{"short", "RESUME=1", "only make test-all"},
		{"all", "RESUME=1", "needs a git checkout"},
	} {
		if out, code := tree.runStages(c.mode, c.env); code != usageCode || !strings.Contains(out, c.want) {
			t.Errorf("%s with %s: want exit %d and %q, got %d\n%s", c.mode, c.env, usageCode, c.want, code, out)
		}
	}
}
