package ci

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/source/gotest"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestDirectedShare uses the README's budget, of which the probes, plans and scenarios take more or less.
func TestDirectedShare(t *testing.T) {
	for before, want := range map[time.Duration]time.Duration{
		45 * time.Second:  6 * time.Minute,
		525 * time.Second: 3 * time.Minute,
		705 * time.Second: 50 * time.Second,
	} {
		b := newBudget(15 * time.Minute)
		advance := fakeClock(b)
		advance(before)
		b.holdForSweep(6)
		sweep := b.held
		release := b.limitToDirectedShare()
		if got := b.searchLeft(); got != want {
			t.Errorf("after %v: want %v, got %v", before, want, got)
		}
		advance(want)
		release()
		b.startSweep()
		if b.searchLeft() < sweep || b.searchLeft() != 765*time.Second-before-want {
			t.Errorf("after %v: the sweep gets %v", before, b.searchLeft())
		}
	}
}

func TestUnreachedLinesAreReported(t *testing.T) {
	r := &Report{Directed: &search.DirectedSummary{
		Runs: 1, Tally: map[results.Outcome]int{results.Pass: 1}, Lines: 5, Unreached: []search.LineRange{{File: "node/boot.go", First: 7, Last: 8}},
	}}
	for _, text := range []string{r.Text(), r.Markdown()} {
		if !strings.Contains(text, "3 of 5 changed lines of the node ran") || !strings.Contains(text, "node/boot.go:7-8") {
			t.Error(text)
		}
	}
	got := r.Annotations()[0].GitHub()
	if !strings.HasPrefix(got, "::warning title=no run reached node/boot.go%3A7-8,file=node/boot.go,line=7::") || r.Outcome() != results.Pass {
		t.Errorf("%s, with the outcome %s", got, r.Outcome())
	}
	if !slices.Contains(caseNames(r), "directed / lgos-sim.directed / directed") {
		t.Errorf("the cases are %q", caseNames(r))
	}
	r.Shard = Shard{2, 4}
	if a := r.Annotations()[0]; a.Level != "notice" || !strings.Contains(r.Text(), "ran in this shard") {
		t.Errorf("a shard speaks for all: %+v\n%s", a, r.Text())
	}
}

func TestUntestedConditionsAreReported(t *testing.T) {
	file := search.ChangedFile{Name: "node/boot.go", Lines: []int{7}}
	file.Expressions = []search.ChangedExpression{{Line: 7, Text: "a || *b", Condition: true, NeverDiffered: true}, {Line: 7, Text: "tested"}}
	r := &Report{Directed: &search.DirectedSummary{Runs: 1, Tally: map[results.Outcome]int{results.Pass: 1}, Lines: 1, Files: []search.ChangedFile{file}}}
	for text, want := range map[string]string{
		r.Text():     "gap     node/boot.go:7: `a || *b` never differed from the old condition\n",
		r.Markdown(): "- `node/boot.go:7`: `a || *b` never differed from the old condition\n",
	} {
		if !strings.Contains(text, want) || strings.Contains(text, "`tested`") || r.Outcome() != results.Pass {
			t.Errorf("want %q in\n%s", want, text)
		}
	}
}

func TestShortTestsDecideOnlyIfTheyFail(t *testing.T) {
	for outcome, want := range map[results.Outcome]results.Outcome{results.Pass: results.Pass, results.Unknown: results.Pass, results.Fail: results.Fail} {
		r := &Report{Directed: &search.DirectedSummary{Lines: 1}, Tests: &gotest.Result{Packages: []string{"./node/op"}, Outcome: outcome}}
		said := r.Tests.String()
		if r.Outcome() != want || !strings.Contains(r.Text(), "tests   the short tests") || !strings.Contains(r.Markdown(), "| short tests |") {
			t.Errorf("%s: the outcome is %s\n%s", said, r.Outcome(), r.Text())
		}
		isError := func(a Annotation) bool { return a.Level == "error" && a.Text == said }
		isOnPage := strings.Contains(strings.Join(r.pageWarnings(), ""), said)
		fails := want == results.Fail
		if shows(r.directedSuites(), results.Fail) != fails || slices.ContainsFunc(r.Annotations(), isError) != fails || isOnPage != fails {
			t.Errorf("%s: JUnit has %+v, and the annotations are %+v", said, r.directedSuites(), r.Annotations())
		}
	}
}

func TestWithoutACloneTheSearchIsNotDirected(t *testing.T) {
	t.Chdir(t.TempDir())
	var said []string
	r := &runner{Options: Options{Since: "HEAD", Say: func(what string) { said = append(said, what) }}, ctx: t.Context(), time: newBudget(0)}
	err := r.buildProbes()
	if err != nil || r.directs() || len(said) != 1 || !strings.HasPrefix(said[0], "the search is not directed: it needs the go command and a clone") {
		t.Errorf("%q (%v)", said, err)
	}
}

// TestFailingRunWithoutARecipe checks that a run without a recipe is saved and shrunk, unless this binary does not repeat it.
func TestFailingRunWithoutARecipe(t *testing.T) {
	slow.Skip(t)
	p, err := scenarios.NewPlan(broken(t).Scenario, scenarios.Settings{Seed: 1, Nodes: 12})
	if err != nil {
		t.Fatal(err)
	}
	p.LuckAt = sim.Perturb{From: 3 * time.Second, Luck: 7}
	o, err := p.Run(scenarios.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	found := func(rec results.Record) *Report {
		r := &runner{Options: options(t), ctx: t.Context(), time: newBudget(0), seen: map[failureKey]*Find{}, director: &search.Director{}}
		err := r.directedFound(&search.DirectedRun{Name: "broken@1", Scenario: "broken", Record: &rec, Plan: o.Plan})
		if err != nil {
			t.Fatal(err)
		}
		return r.snapshot(nil)
	}

	foreign := o.Record
	foreign.Digest = "of another build"
	r := found(foreign)
	if len(r.Finds) > 0 || r.Outcome() != results.Unknown || !strings.Contains(r.unfinished(), "broken@1 differs between this binary") {
		t.Errorf("a failure of another build gives\n%s", r.Text())
	}

	r = found(o.Record)
	if len(r.Finds) != 1 || r.Outcome() != results.Fail || r.Finds[0].Shrunk == nil {
		t.Fatalf("a failure gives\n%s", r.Text())
	}
	f := r.Finds[0]
	first := filepath.Join(f.Dir, unshrunkName)
	text, err := os.ReadFile(first)
	if err != nil || !strings.Contains(string(text), "luck-at:") || f.Line != replayCommand(first) || f.Shrunk.Plan.LuckAt.Luck != 0 {
		t.Errorf("want luck-at only in the first plan (%v):\n%s", err, f.Text())
	}
}
