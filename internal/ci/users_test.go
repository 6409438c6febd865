package ci

import (
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
	"github.com/lifegraph-os/lgos-sim/internal/run/priority"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

const tiny = "nodes: 4\nduration: 8s\nwork: [{kind: chat, operations: 10}]\n"

func sourceOf(t *testing.T, name, text string) Source {
	t.Helper()
	s, err := scenarios.Parse(name+".yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return Source{name + ".yaml", s}
}

func builtIn() (list []Source) {
	for _, s := range scenarios.All() {
		list = append(list, Source{s.Name, s})
	}
	return list
}

// TestShardsSplitTheWork checks that every plan and scenario is in one shard, and that the shards are about as costly.
func TestShardsSplitTheWork(t *testing.T) {
	t.Setenv("GPU", "off")
	all := builtIn()
	plans, err := ReadPlans("")
	if err != nil {
		t.Fatal(err)
	}
	times, seeds := map[string]int{}, map[uint64]bool{}
	var costs []time.Duration
	for i := range 4 {
		shard, err := ParseShard(fmt.Sprintf("%d/4", i))
		if err != nil {
			t.Fatal(err)
		}
		r := &runner{Options: Options{Scenarios: all, Plans: plans, Shard: shard}}
		r.choose()
		var cost time.Duration
		for _, c := range r.chosen {
			times[c.Arg]++
			cost += c.entry.CostAt(min(c.Scenario.Nodes, SmallNodes))
		}
		for _, o := range r.report.Omitted {
			times[o.Scenario]++
		}
		for _, p := range r.Plans {
			times[p.File]++
		}
		costs = append(costs, cost)
		seeds[shard.seed(1)] = true
	}
	for name, n := range times {
		if n != 1 {
			t.Errorf("%s is in %d shards", name, n)
		}
	}
	if len(times) != len(all)+len(plans) || len(seeds) != 4 || slices.Max(costs) > slices.Min(costs)*11/10 {
		t.Errorf("%d of %d plans and scenarios, %d sweeps, costs %v", len(times), len(all)+len(plans), len(seeds), costs)
	}
	for _, text := range []string{"", "1", "3/2", "-1/2", "0/0", "a/b", "1/2/3"} {
		_, err := ParseShard(text)
		if err == nil {
			t.Errorf("%q is taken for a shard", text)
		}
	}
}

// TestSurplusShardSweeps checks that a shard without a scenario still does its part of the sweep.
func TestSurplusShardSweeps(t *testing.T) {
	o := options(t, sourceOf(t, "tiny", tiny))
	o.Shard, o.Runs = Shard{2, 2}, 3
	r := do(t, o)
	if r.Outcome() != results.Pass || len(r.Scenarios) != 0 || r.Sweep.Runs != 2 {
		t.Errorf("%s\n%s", r.Outcome(), r.Text())
	}
}

// TestOrderOfScenarios checks that on every commit the same few scenarios come first, and that the table has every property.
func TestOrderOfScenarios(t *testing.T) {
	all := builtIn()
	choices := rank(all, false)
	one, other := runOrder(choices, 1), runOrder(choices, 2)
	covered := map[string]bool{}
	n := 0
	for _, e := range priority.BuiltIn() {
		if len(e.Properties) == 0 {
			break
		}
		if all[one[n]].Arg != e.Scenario || other[n] != one[n] {
			t.Fatalf("place %d: want %s, got %s and %s", n, e.Scenario, all[one[n]].Arg, all[other[n]].Arg)
		}
		for _, id := range e.Properties {
			covered[id] = true
		}
		n++
	}
	if one[n] == other[n] || !slices.Equal(slices.Sorted(slices.Values(one)), inOrder(len(all))) {
		t.Errorf("the other scenarios do not rotate, or some are missing: %v", one)
	}
	// internal/repotest/propertycheck compares the table with the records of all scenarios.
	if declared := len(checkers.Properties()); len(covered) < declared*9/10 || n > len(all)/3 {
		t.Errorf("%d scenarios cover %d of %d properties: make %s anew", n, len(covered), declared, priority.File)
	}

	own := []Source{sourceOf(t, "plain", tiny), sourceOf(t, "faulty", tiny+"faults: [{kind: partition}]\n")}
	if order := runOrder(rank(own, true), 0); order[0] != 1 {
		t.Errorf("the file with more subjects is not first: %v", order)
	}
}

// TestModelsAreForeseen checks that ci leaves out just the scenarios that the catalogue marks.
func TestModelsAreForeseen(t *testing.T) {
	t.Setenv("GPU", "off")
	var check scenarios.ModelCheck
	for _, s := range scenarios.All() {
		if got, want := check.Missing(s), scenarios.RuledOut(s.Name); got != want {
			t.Errorf("%s: want %q, got %q", s.Name, want, got)
		}
	}
}

func TestBudgetEstimate(t *testing.T) {
	const s = time.Second
	times := expectedTimes([]work{{took: 4 * s, cost: 2 * s, finished: true}, {cost: 10 * s}, {}, {took: 30 * s, cost: s}})
	if want := []time.Duration{4 * s, 20 * s, 4 * s, 60 * s}; !slices.Equal(times, want) {
		t.Errorf("want %v, got %v", want, times)
	}
	outlier := expectedTimes([]work{{took: 40 * s, cost: s, finished: true}, {took: s, cost: s, finished: true}, {cost: 10 * s}})
	if outlier[2] != 10*s {
		t.Errorf("one slow run makes another take %v", outlier[2])
	}
	// With the estimate, every run starts in time and gets as long as it needs.
	needed := budgetFor(times, 1, 10*s)
	var spent time.Duration
	b := newBudget(needed)
	b.now = func() time.Time { return b.began.Add(spent) }
	for _, took := range times {
		if b.searchLeft() < took || b.runLimit() < took {
			t.Errorf("with %v, a run of %v is stopped after %v", needed, took, spent)
		}
		spent += took
	}
}

// TestOutOfBudget checks that a ci whose time is up says so in every report, with a budget that is larger.
func TestOutOfBudget(t *testing.T) {
	o := options(t, sourceOf(t, "tiny", tiny))
	r := &runner{Options: o, ctx: t.Context(), time: newBudget(time.Minute), seen: map[failureKey]*Find{}}
	r.Budget, r.Jobs, r.Out, r.report.Nodes = time.Minute, 1, t.TempDir(), SmallNodes
	r.time.began = time.Now().Add(-time.Minute)
	report := r.snapshot(r.phases())
	for _, text := range []string{report.Text(), report.Markdown()} {
		if report.Outcome() != results.Unknown || !strings.Contains(text, "--budget 2m should suffice") {
			t.Errorf("%s:\n%s", report.Outcome(), text)
		}
	}
	if names := caseNames(report); !slices.Equal(names, []string{"tiny / lgos-sim.tiny / run", "sweep / lgos-sim.sweep / sweep"}) {
		t.Errorf("the cases are %q", names)
	}
}

// TestReportSurvives checks what remains of a ci that is killed or panics when its sweep begins.
func TestReportSurvives(t *testing.T) {
	o := options(t, sourceOf(t, "tiny", tiny))
	o.Phase = func(_ *Report, phase string) {
		if phase != "sweep" {
			return
		}
		b, err := os.ReadFile(filepath.Join(o.Out, JUnitName))
		if err != nil || !strings.Contains(string(b), "was killed") || !strings.Contains(string(b), `"lgos-sim.tiny"`) {
			t.Errorf("a kill would leave (%v):\n%s", err, b)
		}
		panic("oops")
	}
	r, err := Run(o)
	if err == nil || r == nil || r.Outcome() != results.Unknown || !strings.Contains(r.Markdown(), "ci panicked: oops") {
		t.Errorf("%v: %+v", err, r)
	}
}

// TestIdleSeeds checks that a fault without effect fails ci only if that is so with most seeds.
func TestIdleSeeds(t *testing.T) {
	const rare = tiny + "faults: [{kind: lossy, share: 1, loss: %v, begin: 2s, end: 3s}]\n"
	retried := 0
	for n := range 12 {
		o := options(t, sourceOf(t, "sometimes", fmt.Sprintf(rare, 0.03)))
		o.Commit, o.Runs = fmt.Sprintf("%07d", n), 1
		r := do(t, o)
		if r.Outcome() != results.Pass {
			t.Errorf("commit %s:\n%s", o.Commit, r.Text())
		}
		if strings.Contains(r.Text(), "seeds, fault lossy: ") {
			retried++
		}
	}
	if retried == 0 {
		t.Error("no commit had an idle seed, so this tests nothing")
	}
	r := do(t, options(t, sourceOf(t, "always", fmt.Sprintf(rare, "0.00001"))))
	if r.Outcome() != results.Invalid || len(r.Finds) != 1 || !strings.Contains(r.Text(), "in 5 of 5 seeds, fault lossy: ") {
		t.Errorf("%s\n%s", r.Outcome(), r.Text())
	}
}

// TestModelOfOwnAgent checks that a scenario is also left out if it shows only in its run that it needs a model.
func TestModelOfOwnAgent(t *testing.T) {
	t.Setenv(modelstore.FolderVariable, t.TempDir())
	t.Setenv("HF_HUB_OFFLINE", "1")
	packed, err := os.ReadFile("../jobs/agents/search.wasm.gz")
	if err != nil {
		t.Fatal(err)
	}
	z, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		t.Fatal(err)
	}
	module, err := io.ReadAll(z)
	file := filepath.Join(t.TempDir(), "mine.wasm")
	err = errors.Join(err, os.WriteFile(file, module, 0o644))
	if err != nil {
		t.Fatal(err)
	}
	agent := fmt.Sprintf("nodes: 4\nduration: 12s\nwork: [{kind: agents, groups: [people], operations: 1, file: %q, args: {query: trip}}]\n", file)
	r := do(t, options(t, sourceOf(t, "agent", agent), sourceOf(t, "tiny", tiny)))
	if r.Outcome() != results.Pass || len(r.Omitted) != 1 || !slices.Equal(r.SweepArgs, []string{"tiny.yaml"}) {
		t.Errorf("%s, with a sweep of %q\n%s", r.Outcome(), r.SweepArgs, r.Text())
	}
}
