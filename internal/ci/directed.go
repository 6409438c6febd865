package ci

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// directedPhase is the Phase of findings from the directed search, and from the runs that fill a corpus.
const directedPhase = "the directed search"

// buildDivisor is the fraction (1/n) of the search time in which the probes must be built.
const buildDivisor = 3

// buildProbes prepares the directed search, or says why there is none.
func (r *runner) buildProbes() error {
	switch {
	case r.Undirected != "":
		r.notDirected(r.Undirected)
		return nil
	case r.Own:
		return nil
	case r.Since == "":
		r.notDirected("there is no --base")
		if r.Corpus == "" {
			return nil
		}
	}
	ctx, cancel := r.shareOfSearchTime(buildDivisor)
	defer cancel()
	seed := sim.Seed(r.report.sweepSeed()).Stream("ci/directed").Uint64()>>12 + 1
	swarm := search.Swarm{Seed: seed, Nodes: r.Nodes, Generator: search.NewestGenerator, Against: r.Against, Set: r.enforceSetting()}
	d, err := search.NewDirector(ctx, search.DirectedOptions{Swarm: swarm, Since: r.Since, Corpus: r.Corpus, Jobs: r.Jobs, Say: r.say})
	explain := r.notDirected
	if r.Since == "" {
		explain = func(why string) { r.say("the corpus is not filled: " + why) }
	}
	switch {
	case err == nil:
		r.director = d
		r.report.testSizes = r.directs() && r.Nodes == 0 && r.Against.Build == ""
	case r.ctx.Err() != nil:
	case ctx.Err() != nil:
		explain("the probes were not built within a third of the search time")
	default:
		explain(err.Error())
	}
	return nil
}

// directs reports whether there is a change, and a build with probes in it.
func (r *runner) directs() bool { return r.director != nil && r.Since != "" }

// planRunner returns what runs a regression plan: with probes, if there are any.
func (r *runner) planRunner(name string, p *scenarios.PlanFile) func(scenarios.Settings) (*scenarios.Outcome, error) {
	if !r.directs() {
		return p.Run
	}
	return func(set scenarios.Settings) (*scenarios.Outcome, error) {
		return r.director.RunPlan(name, p, set, p.Run)
	}
}

// runAtTestSize runs a built-in scenario with as few nodes as make test does, which leaves more time for the directed search. It
// reports whether that run passed, and so can stand for the scenario. Other seeds are not promised to pass at that size.
func (r *runner) runAtTestSize(c *choice, set scenarios.Settings) (run Trial, passed bool, err error) {
	small := c.entry.Nodes > 0 && c.entry.Nodes < set.Nodes
	if !r.report.testSizes || !small || len(c.Scenario.Expect) > 0 {
		return run, false, nil
	}
	set.Nodes = c.entry.Nodes
	run, err = r.runScenario(&c.Source, set)
	if run.Outcome == results.Fail && run.Record != nil {
		r.grading.Lock()
		defer r.grading.Unlock()
		r.failedSmall = slices.DeleteFunc(r.failedSmall, func(t Trial) bool { return t.source == run.source }) // from its first try
		r.failedSmall = append(r.failedSmall, run)
	}
	return run, run.Outcome == results.Pass, err
}

// directed tests and searches where the node has changed, or fills the corpus. It pauses while a finding is investigated.
func (r *runner) directed() error {
	if r.director == nil || r.ctx.Err() != nil || r.hung.Load() {
		return nil
	}
	slices.SortFunc(r.failedSmall, func(a, b Trial) int { return cmp.Compare(a.Name, b.Name) })
	err := r.collectFindings(r.failedSmall, directedPhase)
	if err != nil {
		return err
	}
	if r.time.over() {
		if r.directs() {
			r.notDirected(cutBudget)
		}
		return nil
	}
	defer r.time.limitToDirectedShare()()
	if r.directs() {
		r.begin("directed")
		r.shortTests()
	} else {
		r.begin("corpus")
	}
	ctx, cancel := r.untilSearchTimeEnds()
	defer cancel()
	o := search.DirectedSearch{Runs: r.Runs, Limits: r.limits()}
	o.Limits.MaxWall, o.Limits.MaxWallFailed = r.time.runLimit(), r.time.failedRunLimit()
	if r.Budget > 0 { // otherwise the runs must not depend on the number of cores
		o.Ahead = r.director.AheadPerJob() * r.Jobs
	}
	o.Found = func(run *search.DirectedRun) bool {
		err = r.directedFound(run)
		return err == nil
	}
	unsaved := r.director.Search(ctx, o)
	if unsaved != nil {
		r.say(unsaved.Error())
	}
	r.started += r.director.Summary().Runs
	r.addDirectedWarnings()
	return err
}

// shortTests runs those of the changed packages, in the first shard, for at most half of the directed search's time.
func (r *runner) shortTests() {
	if r.SkipTests || r.Shard.Index > 1 {
		return
	}
	ctx, cancel := r.shareOfSearchTime(2)
	defer cancel()
	r.report.Tests = r.director.RunShortTests(ctx)
}

// shareOfSearchTime returns a context that ends after a fraction (1/n) of the remaining search time, if there is a budget.
func (r *runner) shareOfSearchTime(divisor time.Duration) (context.Context, context.CancelFunc) {
	if r.Budget == 0 {
		return context.WithCancel(r.ctx)
	}
	return context.WithTimeout(r.ctx, r.time.searchLeft()/divisor)
}

// untilSearchTimeEnds returns a context that ends with the search time, which findings can move.
func (r *runner) untilSearchTimeEnds() (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(r.ctx)
	go func() {
		for ctx.Err() == nil && !r.time.over() {
			time.Sleep(100 * time.Millisecond)
		}
		cancel()
	}()
	return ctx, cancel
}

// directedFound handles a failing run of the directed search. A new kind of failure counts only if this binary repeats it.
func (r *runner) directedFound(run *search.DirectedRun) error {
	rec, scenario := run.Record, cmp.Or(run.Scenario, drawnName)
	kinds, _ := r.splitKnown(rec, scenario, rec.Seed)
	if len(kinds) == 0 {
		r.report.Excused++
		return nil
	}
	isNew := slices.ContainsFunc(kinds, func(k search.Kind) bool { return r.seen[keyOf(k, results.Fail, scenario)] == nil })
	if isNew && !r.director.Confirm(r.ctx, run) {
		return nil
	}
	f := &Find{Outcome: results.Fail, Phase: directedPhase, Run: run.Name, Why: rec.Why, Runs: r.started + run.Number + 1}
	if run.Recipe != nil && r.DirectedLine != nil {
		f.Line = r.DirectedLine(run)
	}
	_, err := r.addFinding(kinds, f, scenario, rec.Seed, run.Plan, rec)
	return err
}

// addDirected adds to a report what the director has done so far.
func (r *runner) addDirected(p *Report) {
	if r.director == nil {
		return
	}
	s := r.director.Summary()
	p.Directed, p.failedSmall = &s, len(r.failedSmall)
	if s.Differs != "" {
		why := fmt.Sprintf("%s: %s differs between this binary and a build of the working folder; "+
			"rebuild, or give --undirected; if it still differs, the node is not deterministic", directedPhase, s.Differs)
		p.Left = append(slices.Clip(p.Left), why)
	}
}
