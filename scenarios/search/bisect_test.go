package search

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestBisectFindsTheFirstBadCommit searches histories in which any commits must be skipped.
func TestBisectFindsTheFirstBadCommit(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		skipped := rapid.SliceOfN(rapid.Bool(), 2, 40).Draw(t, "skipped")
		broken := rapid.IntRange(0, len(skipped)).Draw(t, "broken")
		tried := map[int]bool{}
		found, err := bisect(len(skipped), func(i int) (TriedCommit, error) {
			if tried[i] {
				t.Fatalf("commit %d is tried twice", i)
			}
			tried[i] = true
			c := TriedCommit{Hash: strconv.Itoa(i), Verdict: GoodCommit}
			if skipped[i] {
				c.Verdict = SkippedCommit
			} else if i >= broken {
				c.Verdict = BadCommit
			}
			return c, nil
		})
		first := slices.Index(skipped[broken:], false)
		if first < 0 || broken+first == 0 {
			if !errors.Is(err, ErrNothingToBisect) {
				t.Fatalf("want nothing to bisect, got %+v, %v", found, err)
			}
			return
		}
		first += broken
		candidates := 0
		for candidates < first && skipped[first-candidates-1] {
			candidates++
		}
		if err != nil || found.First.Hash != strconv.Itoa(first) || len(found.Skipped) != candidates {
			t.Fatalf("want commit %d after %d skipped ones, got %+v, %v", first, candidates, found, err)
		}
		if !slices.Contains(skipped, true) && len(tried) > 8 {
			t.Fatalf("%d tries for %d commits", len(tried), len(skipped))
		}
	})
}

// TestBisectARepository compiles the nodes of a small history: a good commit, one that does not compile, its repair, a change
// outside the node, and a bug.
func TestBisectARepository(t *testing.T) {
	slow.Skip(t)
	root, _ := filepath.Abs("../..")
	p := planOfFile(t, "testdata/crash-after-confirming-a-task.yaml")
	var mutant struct{ File, Find, Replace string }
	text, err := os.ReadFile(filepath.Join(root, "checkers/mutants/task-not-resumed.yaml"))
	if err == nil {
		err = yaml.Unmarshal(text, &mutant)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	shell := func(script string) {
		out, err := exec.Command("sh", "-ec", script, "sh", root).CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v\n%s", script, err, out)
		}
	}
	commit := func(subject string) {
		shell("git add -A; git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit -qm " + subject)
	}
	shell(`git init -q; tar -C "$1" --exclude node/browser -c go.mod go.sum node internal/fold internal/wasmnode/abi internal/wasmnode/guest | tar -x`)
	commit("good")
	shell("echo 'package node; var _ = missing' > node/broken.go")
	commit("broken")
	shell("rm node/broken.go")
	commit("repaired")
	shell("echo text > README.md")
	commit("docs")
	source, err := os.ReadFile(mutant.File)
	if err == nil {
		err = os.WriteFile(mutant.File, []byte(strings.Replace(string(source), mutant.Find, mutant.Replace, 1)), 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
	commit("bug")

	var tried []string
	found, err := Bisect(p, Bisecting{Good: "HEAD~4", Say: func(c TriedCommit) {
		t.Logf("%+v", c)
		tried = append(tried, c.Subject+" is "+string(c.Verdict))
	}})
	want := []string{"bug is bad", "broken is skipped", "repaired is good"}
	if err != nil || found.First.Subject != "bug" || len(found.Skipped) > 0 || !slices.Equal(tried, want) {
		t.Errorf("want the commit bug after %q, got %+v after %q: %v", want, found, tried, err)
	}
	_, err = Bisect(p, Bisecting{Good: "HEAD", Bad: "HEAD~1"})
	if err == nil || !strings.Contains(err.Error(), "not an ancestor") {
		t.Errorf("want a reversed range to be refused, got %v", err)
	}
}

// TestBisectSkipsWhatCannotRunThePlan tries the released nodes, which need no compilation.
func TestBisectSkipsWhatCannotRunThePlan(t *testing.T) {
	slow.Skip(t)
	task := planOfFile(t, "testdata/crash-after-confirming-a-task.yaml")
	const chat = "{nodes: 3, duration: 6s, work: [{kind: chat, operations: 4}], node: {kernel: %d}}"
	for _, c := range []struct {
		plan            *scenarios.PlanFile
		property, build string
		want            CommitVerdict
		why             string
	}{
		{task, "compute/task-ends", "v0.1", SkippedCommit, "run_task"},
		{task, "compute/task-ends", "v0.2", GoodCommit, ""},
		{planOfText(t, fmt.Sprintf(chat, 5)), "convergence/acknowledged-writes", "v0.2", SkippedCommit, "charters"},
		{planOfText(t, fmt.Sprintf(chat, 4)), "convergence/acknowledged-writes", "v0.2", GoodCommit, ""},
		{planOfText(t, fmt.Sprintf(chat, 4)), "convergence/goals-views", "v0.2", SkippedCommit, "no case"},
	} {
		checker, _, _ := strings.Cut(c.property, "/")
		trial := &buildTrial{o: &Bisecting{Context: t.Context()}, plan: c.plan, kind: Kind{checker, c.property}}
		verdict, why := trial.try(c.build)
		if verdict != c.want || !strings.Contains(why, c.why) {
			t.Errorf("%s on %s: want %s with %q, got %s: %s", c.property, c.build, c.want, c.why, verdict, why)
		}
	}
}
