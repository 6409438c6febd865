package ci

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// scenarios runs each scenario once, with its own seed or one derived from the commit: a user's file as written, the others at a small size.
func (r *runner) scenarios() error {
	r.begin("scenarios")
	runs, err := r.round(0)
	runs = r.withoutOmitted(runs)
	r.report.Scenarios = runs
	r.noteUnfinished(runs)
	r.report.Needed = r.sufficientBudget()
	if r.director == nil {
		r.time.holdForSweep(3) // the comparison and the rounds share the rest
	} else {
		r.time.holdForSweep(6) // the directed search generates runs too
	}
	// A mistake in one file does not hide the failures of the others.
	return errors.Join(err, r.collectFindings(runs, scenariosPhase))
}

// directAndCompare runs the directed search and the comparisons. Those that cannot fail the job come last.
func (r *runner) directAndCompare() error {
	behaviour := func() error {
		return r.compareBuilds(slices.Concat(r.report.Plans, r.report.Scenarios), scenariosPhase)
	}
	steps := []func() error{r.directed, r.comparePerformance, behaviour}
	if r.FailSlower != nil {
		steps = []func() error{r.comparePerformance, r.directed, behaviour}
	}
	for _, step := range steps {
		err := step()
		if err != nil {
			return err
		}
	}
	return nil
}

// withoutOmitted leaves out, from now on, the scenarios that turned out to need a missing model only when they ran.
func (r *runner) withoutOmitted(runs []Trial) (rest []Trial) {
	known := len(r.report.Omitted)
	all := r.chosen
	r.chosen = nil
	for i, c := range all {
		if runs[i].missing == "" {
			rest = append(rest, runs[i])
			r.chosen = append(r.chosen, c)
			continue
		}
		r.omit(c.Source, runs[i].missing)
		r.swept = slices.DeleteFunc(r.swept, func(s Source) bool { return s.Arg == c.Arg })
	}
	r.sayOmitted(r.report.Omitted[known:])
	return rest
}

// roundsPhase is the Phase of findings from rounds.
const roundsPhase = "a round of scenarios"

// rounds repeats the scenarios with other seeds for half of the remaining search time, because they reach situations
// that the sweep may not. As in the sweep, only failures count. The last round ends where the time does.
// A directed search takes their place.
func (r *runner) rounds() error {
	if r.directs() {
		return nil
	}
	if r.Own || len(r.chosen) == 0 || r.time.over() || r.Runs > 0 && r.Runs < len(r.chosen) {
		return nil // the sweep already runs these scenarios, or there is no room for a round
	}
	r.time.holdForSweep(2)
	r.begin("rounds")
	for n := 1; r.Runs == 0 || n <= r.Runs/len(r.chosen); n++ {
		if r.ctx.Err() != nil || r.hung.Load() || r.time.over() {
			break
		}
		runs, err := r.round(n)
		if err != nil {
			return err
		}
		planned := len(runs)
		runs = slices.DeleteFunc(runs, func(t Trial) bool { return t.unfinished && t.Why == cutBudget })
		r.started -= planned - len(runs)
		if err := r.collectFindings(runs, roundsPhase); err != nil {
			return err
		}
		if err := r.compareBuilds(runs, roundsPhase); err != nil {
			return err
		}
		for i := range runs {
			runs[i].Record, runs[i].plan = nil, nil // hundreds of these would exhaust memory
		}
		r.report.Rounds = append(r.report.Rounds, runs...)
	}
	return nil
}

// round runs every scenario once, with seeds derived from the commit and n. Odd rounds use node release 2, which is
// still in use and exposes bugs in shared code that the newest release masks.
func (r *runner) round(n int) ([]Trial, error) {
	runs := make([]Trial, len(r.chosen))
	do := func(i int) (err error) {
		src := &r.chosen[i].Source
		stream := "ci/" + src.Scenario.Name
		if n > 0 {
			stream += fmt.Sprintf("/%d", n)
		}
		set := r.firstSettings(src, stream)
		if n%2 == 1 && scenarios.Portable(src.Arg) {
			set.Set = map[string]string{"kernel": "2"}
		}
		set.Nodes = r.sizeOf(src, set)
		if n > 0 {
			runs[i], err = r.runScenario(src, set)
			return err
		}
		if src.Scenario.Seed != 0 { // its failure may need that seed, which means nothing at another size
			set.Seed, set.Nodes = src.Scenario.Seed, src.Scenario.Nodes
		}
		small, passed, err := r.runAtTestSize(&r.chosen[i], set)
		if passed || err != nil {
			runs[i] = small
			return err
		}
		runs[i], err = r.runUntilTested(src, set, stream)
		if r.Own && runs[i].idle() && set.Nodes != src.Scenario.Nodes { // the smaller size may be the cause
			set.Nodes = src.Scenario.Nodes
			runs[i], err = r.runUntilTested(src, set, stream)
		}
		return err
	}
	err := r.runAll(runs, runOrder(r.chosen, r.report.Seed), do)
	if n == 0 {
		err = errors.Join(err, r.tryAgainWithoutShares(runs, do))
	}
	return runs, err
}

// tryAgainWithoutShares repeats the runs that exceeded their share, with all the remaining search time. A share only
// protects the other scenarios, which have now run, and the job cannot pass without these. The first try may also have
// spent its time on compiling released nodes, which the second finds in the cache.
func (r *runner) tryAgainWithoutShares(runs []Trial, do func(i int) error) error {
	var cut []int
	for i := range runs {
		if runs[i].unfinished && runs[i].Why == cutShare {
			cut = append(cut, i)
		}
	}
	r.secondTry = true
	defer func() { r.secondTry = false }()
	return r.runAll(runs, cut, func(i int) error {
		first := runs[i].took
		err := do(i)
		runs[i].took = max(runs[i].took, first) // for the estimate, if the budget stops it sooner
		return err
	})
}

// firstSettings returns the settings of a scenario's run before its size is chosen.
func (r *runner) firstSettings(src *Source, stream string) scenarios.Settings {
	set := scenarios.Settings{Seed: r.seedOf(stream)}
	if !src.IsFile() {
		set.Set = shortTrace(&src.Scenario)
	}
	return set
}

// runsAsWritten reports whether a scenario keeps its size, however large that is.
func (r *runner) runsAsWritten(src *Source) bool { return r.Nodes == 0 && src.IsFile() }

// sizeOf returns the number of nodes with which a scenario runs.
func (r *runner) sizeOf(src *Source, set scenarios.Settings) int {
	switch {
	case r.runsAsWritten(src):
		return src.Scenario.Nodes
	case r.ctx.Err() != nil || r.time.over(): // it will not run, and a plan takes time
		return min(src.Scenario.Nodes, r.report.Nodes)
	}
	return search.NodesWithin(src.Scenario, set, r.report.Nodes)
}

func (r *runner) seedOf(stream string) uint64 {
	return sim.Seed(r.report.Seed).Stream(stream).Uint64()>>12 + 1
}

// A scenario counts as idle once the seeds in which one of its parts is idle lead by idleLead, or if maxSeeds leave that
// open. A part that is idle with a fifth of the seeds gets there on a few commits in 1,000.
const (
	idleLead = 5
	maxSeeds = 15
)

// enoughSeeds reports whether a scenario has had so many seeds that ci, which chose them, may blame it for the idle ones.
func enoughSeeds(t *search.IdleTally) bool { return t.Lead() >= idleLead || t.Runs >= maxSeeds }

// idleText says which part was idle most often, and in how many seeds.
func idleText(t *search.IdleTally) string {
	worst := t.Worst()
	return fmt.Sprintf("in %d of %s, %s", worst.Runs, plural.Count(t.Runs, "seed"), worst.First.Why)
}

// runUntilTested runs a scenario. If a checker or fault has nothing to do, it tries further seeds until each is idle in
// a minority of them. It returns the run that decides.
func (r *runner) runUntilTested(src *Source, set scenarios.Settings, stream string) (Trial, error) {
	var tally search.IdleTally
	var runs []Trial
	var took time.Duration
	for {
		run, err := r.runScenario(src, set)
		took += run.took
		run.took = took
		idle := run.idle()
		if err != nil || !idle && (run.Outcome != results.Pass || len(runs) == 0) {
			return run, err
		}
		tally.AddRecord(len(runs), run.Record)
		runs = append(runs, run)
		if tally.Outcome() != results.Pass && !enoughSeeds(&tally) {
			set.Seed = r.seedOf(fmt.Sprintf("%s/again/%d", stream, len(runs)))
			continue
		}
		run = decidingRun(runs, &tally)
		run.Idle = idleText(&tally)
		run.took = took
		return run, nil
	}
}

// decidingRun returns the run that stands for all seeds of a scenario, each of which passed or was idle.
func decidingRun(runs []Trial, tally *search.IdleTally) Trial {
	if tally.Outcome() != results.Pass {
		return runs[tally.Worst().First.Number]
	}
	var records []*results.Record
	for _, run := range runs {
		if run.Outcome == results.Pass {
			return run
		}
		records = append(records, run.Record)
	}
	results.ExcuseMinorities(records) // each seed had another idle part
	run := runs[0]
	run.Outcome, run.Kinds = run.Record.Grade().Outcome, nil
	return run
}

// idle reports whether the run did not pass only because a checker or fault had nothing to do, and is no known failure.
func (run *Trial) idle() bool {
	return run.Record != nil && !run.unfinished && !run.Excused() && search.Idle(run.Record)
}

// runScenario runs a scenario with the seed, size and overrides of set.
func (r *runner) runScenario(src *Source, set scenarios.Settings) (Trial, error) {
	s := src.Scenario
	run := Trial{Name: fmt.Sprintf("%s@%d", s.Name, set.Seed), Scenario: s.Name, Seed: set.Seed, source: src, nodes: set.Nodes}
	run.written = r.runsAsWritten(src)
	if set.Nodes != s.Nodes || set.Set["trace"] != "" {
		set.Set = s.ForVariation(set.Set)
	}
	run.leftOut.Add(&s, set)
	err := r.runOne(&run, func(limits scenarios.Settings) (*scenarios.Outcome, error) {
		limits.Seed, limits.Nodes, limits.Set = set.Seed, set.Nodes, set.Set
		r.Against.Apply(&s, &limits)
		execute := scenarios.Run
		if r.directs() {
			execute = r.director.RunScenario
		}
		o, err := execute(s, limits)
		if err == nil {
			o.Record.Strict = r.Strict
			run.plan = o.Plan
			if src.Arg != s.Name {
				o.Record.Source = src.Arg
			}
			run.Line = o.Record.Command()
		}
		return o, err
	})
	if errors.Is(err, scenarios.ErrNoModel) {
		run.missing = err.Error()
		return run, nil
	}
	return run, err
}

// shortTrace returns the settings that replace a recorded editing trace, which not every machine has, by a short
// generated one. Other scenarios need none.
func shortTrace(s *scenarios.Scenario) map[string]string {
	if slices.ContainsFunc(scenarios.Keys(*s), func(k scenarios.KeyDoc) bool { return k.Name == "trace" }) {
		return map[string]string{"trace": "generated", "limit": "400", "duration": "2m"}
	}
	return nil
}
