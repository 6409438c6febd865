package search

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/probed"
)

// fourBlocks is a change with a line for each block.
func fourBlocks() *change.Change {
	c := &change.Change{}
	for i, function := range []string{"node.common", "node.rare", "node.never", "node.never"} {
		c.Blocks = append(c.Blocks, change.Block{Function: function})
		c.Lines = append(c.Lines, change.Line{File: "node/node.go", Number: 10 + i, Blocks: []int{i}})
	}
	return c
}

// pretending returns a director whose runs are not made. Every run reaches block 0, and those with an even seed block 1 and its
// function too.
func pretending(o DirectedOptions, c *change.Change, outcome func(*scenarios.PlanFile) results.Outcome) *Director {
	if o.Seed == 0 {
		o.Swarm = Swarm{Seed: 1, Generator: 1, Nodes: 8}
	}
	d := newDirector(o, c)
	d.execute = func(_ context.Context, q probed.Request) (*probed.Result, error) {
		p, err := scenarios.ReadPlan("plan", q.Plan)
		if err != nil {
			return nil, err
		}
		r := &probed.Result{Plan: q.Plan, Record: &results.Record{Outcome: outcome(p), Events: p.Settings.Seed % 1000}}
		r.Record.Verdicts = []results.Verdict{{Checker: "delivery", Outcome: r.Record.Outcome}}
		blocks := 2 - int(p.Settings.Seed%2)
		for block := range min(blocks, q.Blocks) {
			r.Reached = append(r.Reached, probed.Reach{Block: block, Steps: 1})
		}
		if q.Functions > 0 {
			r.Functions = []byte{1<<blocks - 1}
		}
		return r, nil
	}
	return d
}

func TestDirectedSearchDoesNotDependOnJobs(t *testing.T) {
	var found []string
	for _, jobs := range []int{1, 3} {
		d := pretending(DirectedOptions{Since: "HEAD", Jobs: jobs}, fourBlocks(), func(p *scenarios.PlanFile) results.Outcome {
			if p.Settings.Seed%8 == 0 {
				return results.Fail
			}
			return results.Pass
		})
		err := d.Search(t.Context(), DirectedSearch{Runs: 100, Ahead: 3, Found: func(run *DirectedRun) bool {
			found = append(found, fmt.Sprint(run.Number, run.Name, string(run.Plan)))
			return false
		}})
		s := d.Summary()
		if err != nil || s.Tally[results.Fail] != 1 || s.Runs == 100 {
			t.Fatalf("want an end at the first failure, got %s (%v)", s.RunsText(), err)
		}
		if got := s.LinesText() + fmt.Sprint(s.UnreachedText(5)); got != "2 of 4 changed lines of the node ran[node/node.go:12-13]" {
			t.Error(got)
		}
	}
	if found[0] != found[1] {
		t.Errorf("one job finds %.80s, and three %.80s", found[0], found[1])
	}
}

func TestFocusedSearchDoesNotDependOnJobs(t *testing.T) {
	var plans [2][]string
	for i, jobs := range []int{1, 4} {
		var mu sync.Mutex
		o := DirectedOptions{Swarm: Swarm{Seed: 1, Generator: NewestGenerator, Themes: Themes()[:3]}, Since: "HEAD", Jobs: jobs}
		d := pretending(o, fourBlocks(), func(p *scenarios.PlanFile) results.Outcome {
			mu.Lock()
			defer mu.Unlock()
			plans[i] = append(plans[i], fmt.Sprint(p.Settings.Seed, p.Plan.Scripts, len(p.Plan.Faults)))
			return results.Pass
		})
		err := d.Search(t.Context(), DirectedSearch{Runs: 30, Ahead: 4})
		if s := d.Summary(); err != nil || len(s.Effort) != 3 {
			t.Fatalf("want three themes, got %s of %v (%v)", s.RunsText(), s.Effort, err)
		}
		slices.Sort(plans[i])
	}
	if !slices.Equal(plans[0], plans[1]) {
		t.Error("one job makes other runs than four")
	}
}

func TestOwningScenarioRunsWithNewSeeds(t *testing.T) {
	c := fourBlocks()
	c.Blocks[0].File = "node/budget.go"
	o := DirectedOptions{Swarm: Swarm{Seed: 1, Generator: NewestGenerator}, Since: "HEAD"}
	d := pretending(o, c, func(p *scenarios.PlanFile) results.Outcome {
		if p.Scenario.Name == "browser-quota" {
			return results.Fail
		}
		return results.Pass
	})
	var names []string
	err := d.Search(t.Context(), DirectedSearch{Runs: 100, Ahead: 1, Found: func(run *DirectedRun) bool {
		p, err := scenarios.ReadPlan("plan", run.Plan)
		if err != nil || run.Recipe != nil || run.Scenario != "browser-quota" || p.Settings.Nodes != 14 {
			t.Fatalf("%s has the recipe %v, or another size than its test size (%v)", run.Name, run.Recipe, err)
		}
		names = append(names, run.Name)
		return len(names) < 2
	}})
	if err != nil || len(names) != 2 || names[0] == names[1] || !strings.HasPrefix(names[0], "browser-quota@") {
		t.Errorf("got %q (%v)", names, err)
	}
}

func TestCorpusSuggestsRunsThatReachTheChange(t *testing.T) {
	passes := func(*scenarios.PlanFile) results.Outcome { return results.Pass }
	corpus := filepath.Join(t.TempDir(), "corpus")
	nightly := pretending(DirectedOptions{Corpus: corpus}, &change.Change{}, passes)
	nightly.functions = []string{"node.common", "node.rare"}
	err := nightly.Search(t.Context(), DirectedSearch{Runs: 8})
	if err != nil || nightly.Summary().Indexed != 8 {
		t.Fatalf("%+v (%v)", nightly.Summary(), err)
	}
	err = os.WriteFile(filepath.Join(corpus, "reach-damaged.json"), []byte(`{"lgos-sim-corpus": 1, "functions": ["f"], "runs": [{}]}`), 0o644)
	if err != nil {
		t.Fatal(err)
	}
	var said string
	c := fourBlocks()
	c.Blocks = c.Blocks[1:]
	d := pretending(DirectedOptions{Since: "HEAD", Corpus: corpus, Say: func(what string) { said += what }}, c, passes)
	s := d.newSchedule()
	if s.sources[0].next != 8 {
		t.Errorf("new runs begin with recipe %d, which the corpus has", s.sources[0].next)
	}
	suggested := s.suggested
	if len(suggested) == 0 || len(suggested) == 8 || !strings.Contains(said, "reach-damaged.json is ignored, and you can delete it: runs[0].reached") {
		t.Fatalf("%d suggestions, and the notes %q", len(suggested), said)
	}
	for i, run := range suggested {
		_, set, _, err := d.o.make(Recipe{run.Recipe})
		if err != nil || set.Seed%2 != 0 || run.Events < suggested[max(i-1, 0)].Events {
			t.Errorf("suggestion %d is %+v with seed %d (%v)", i, run, set.Seed, err)
		}
	}
}

// TestFillingContinuesTheCorpus fills it again after the node has got a new function.
func TestFillingContinuesTheCorpus(t *testing.T) {
	corpus := t.TempDir()
	fill := func(runs int, functions ...string) (*Director, DirectedSummary) {
		d := pretending(DirectedOptions{Corpus: corpus}, &change.Change{}, func(*scenarios.PlanFile) results.Outcome { return results.Pass })
		d.functions = functions
		err := d.Search(t.Context(), DirectedSearch{Runs: runs})
		if err != nil {
			t.Fatal(err)
		}
		return d, d.Summary()
	}
	fill(5, "node.common", "node.rare")
	d, s := fill(2, "node.new", "node.rare", "node.common")
	if got := s.RunsText(); got != "2 runs: 2 pass; 2 added to the corpus, after 5 of this seed that it had" {
		t.Error(got)
	}
	x := d.readCorpus()[0]
	recipes := func(function string) (list []int) {
		for _, run := range x.reaching(function) {
			list = append(list, run.Recipe)
		}
		return list
	}
	if got := fmt.Sprint(recipes("node.common"), recipes("node.new")); got != "[0 1 2 3 4] [5 6]" {
		t.Errorf("the runs that reach the first function of each node are %s", got)
	}
}

func TestCorpusOfAnEarlierGeneratorKeepsItsRuns(t *testing.T) {
	corpus := t.TempDir()
	const index = `{"lgos-sim-corpus": 1, "generator": 5, "seed": 1, "functions": ["node.rare"], "runs": [{"recipe": 5, "reached": "AQ=="}]}`
	err := os.WriteFile(filepath.Join(corpus, "reach-5-0-1.json"), []byte(index), 0o644)
	if err != nil {
		t.Fatal(err)
	}
	d := newDirector(DirectedOptions{Swarm: Swarm{Seed: 1, Generator: NewestGenerator, Set: enforceAll()}, Since: "HEAD", Corpus: corpus}, fourBlocks())
	s := d.newSchedule()
	if len(s.suggested) != 1 || s.sources[0].next != 0 {
		t.Fatalf("the suggestions are %v, and new runs begin with recipe %d", s.suggested, s.sources[0].next)
	}
	var trial *directedTrial
	for n := 0; len(s.suggested) > 0; n++ {
		trial = s.choose(n)
	}
	err = d.plan(trial)
	if err != nil {
		t.Fatal(err)
	}
	scenario, set, _, err := (&Swarm{Seed: 1, Generator: 5, Set: enforceAll()}).make(Recipe{5})
	if err != nil || !slices.Equal(trial.Plan, planOf(scenario, set)) || trial.Name != "recipe 5 of seed 1 and generator 5" {
		t.Errorf("%s is not the run of generator 5 (%v)", trial.Name, err)
	}
	own := s.generate(sweepOrigin{seed: 1, generator: s.swarm.Generator}, Recipe{5}).Name
	if want := fmt.Sprint("recipe 5 of seed 1 and generator ", s.swarm.Generator); own != want {
		t.Errorf("want %q, got %q", want, own)
	}
}

func TestUselessCorpusGetsANote(t *testing.T) {
	other := t.TempDir()
	err := os.WriteFile(filepath.Join(other, "reach-5-0-1.json"), []byte(`{"lgos-sim-corpus": 1, "generator": 5}`), 0o644)
	if err != nil {
		t.Fatal(err)
	}
	for corpus, want := range map[string]string{filepath.Join(other, "typo"): "does not exist", t.TempDir(): "is empty", other: "has no runs of this generator"} {
		var said string
		pretending(DirectedOptions{Since: "HEAD", Corpus: corpus, Say: func(what string) { said += what }}, fourBlocks(), nil).newSchedule()
		if !strings.Contains(said, "the corpus "+corpus+" "+want) {
			t.Errorf("want a note that it %s, got %q", want, said)
		}
	}
}

func TestOldIndexesAreRemoved(t *testing.T) {
	corpus := t.TempDir()
	for i := range maxIndexes + 1 {
		file := filepath.Join(corpus, fmt.Sprintf("reach-%d.json", i))
		err := os.WriteFile(file, nil, 0o644)
		if err == nil {
			err = os.Chtimes(file, time.Time{}, time.Now().Add(-time.Duration(i)*time.Hour))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	err := removeOldIndexes(corpus)
	left, _ := os.ReadDir(corpus)
	_, missing := os.Stat(filepath.Join(corpus, fmt.Sprintf("reach-%d.json", maxIndexes)))
	if err != nil || len(left) != maxIndexes || missing == nil {
		t.Errorf("left are %v (%v)", left, err)
	}
}

func FuzzParseIndex(f *testing.F) {
	f.Add([]byte(`{"lgos-sim-corpus":1,"generator":4,"seed":1,"functions":["a","b"],"runs":[{"recipe":3,"events":9,"reached":"Ag=="}]}`))
	f.Add([]byte(`{"lgos-sim-corpus":1,"functions":["a"],"runs":[{"recipe":-1}]}`))
	f.Fuzz(func(t *testing.T, text []byte) {
		x, err := parseIndex(text)
		if err != nil {
			return
		}
		for _, function := range x.Functions {
			for _, run := range x.reaching(function) {
				_, err := ParseRecipe(Recipe{run.Recipe}.String())
				if err != nil {
					t.Error(err)
				}
			}
		}
	})
}

func TestNewRunsResembleThoseThatReachedTheBlock(t *testing.T) {
	d := newDirector(DirectedOptions{Swarm: Swarm{Seed: 1, Generator: 5}}, &change.Change{Blocks: make([]change.Block, 1)})
	s := d.newSchedule()
	var fresh, rollouts int
	for n := 0; fresh < 100; n++ {
		trial := s.choose(n)
		scenario, _, _, err := d.o.make(trial.Recipe)
		if err != nil {
			t.Fatal(err)
		}
		fresh++
		trial.traits = traitsOf(&scenario)
		result := &probed.Result{Record: &results.Record{}}
		if scenario.Rollout != nil { // about one run in nine
			result.Reached = []probed.Reach{{Block: 0}}
			rollouts++
		}
		trial.result = result
		s.learn(trial, results.Pass)
	}
	if rollouts < 40 || rollouts > 85 {
		t.Errorf("%d of %d new runs reach a block of the launcher, want most, and a share that is undirected", rollouts, fresh)
	}
}

func TestCorpusNamesWhatItLeavesOut(t *testing.T) {
	corpus := t.TempDir()
	const index = `{"lgos-sim-corpus": 1, "generator": 5, "nodes": %d}`
	files := map[string]int{"reach-used.json": 0, "reach-other-size.json": 99, "renamed.json": 0, "below/reach-5-0-1.json": 0}
	for name, nodes := range files {
		file := filepath.Join(corpus, name)
		if os.MkdirAll(filepath.Dir(file), 0o755) != nil || os.WriteFile(file, fmt.Appendf(nil, index, nodes), 0o644) != nil {
			t.Fatal("cannot write", file)
		}
	}
	var notes string
	d := Director{o: DirectedOptions{Corpus: corpus, Since: "HEAD", Say: func(note string) { notes += note + "\n" }}}
	d.o.Generator = 5
	used := d.readCorpus()
	for _, name := range []string{"reach-other-size.json", "renamed.json", "below"} {
		if len(used) != 1 || !strings.Contains(notes, name) || strings.Contains(notes, "reach-used") {
			t.Errorf("want one index, and a note on %s; got %d and:\n%s", name, len(used), notes)
		}
	}
}
