package ci

import (
	"fmt"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/shell"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Trial is one run of a regression plan or a scenario.
type Trial struct {
	Name     string // of the plan's file, or SCENARIO@SEED
	Scenario string // its name in known failures
	Seed     uint64
	File     string // of a plan
	Line     string // the command that reproduces it
	Record   *results.Record
	Outcome  results.Outcome
	Why      string            // why it did not pass
	Kinds    []search.Kind     // its failures, without the known ones
	Known    map[string]string // by checker, why its failure does not count
	Find     *Find

	plan       []byte
	unfinished bool // ci stopped it or never started it; Why says why
}

// Excused reports whether the run has failures and all of them are known.
func (r *Trial) Excused() bool {
	return r.Outcome != results.Pass && len(r.Kinds) == 0 && len(r.Known) > 0
}

// The reasons why ci stops a run.
const (
	cutInterrupted = "interrupted"
	cutBudget      = "the budget ran out"
	cutShare       = "a run exceeded its share of the budget"
	cutAfterHang   = "an earlier run hung and still uses a core"
	cutHung        = "the run hung: no event was processed"
)

// hangTimeout is how long a run may go without progress. It catches what the simulator's watchdog cannot, such as a
// hang during setup, and is longer than the watchdog's limits.
const hangTimeout = 15 * time.Minute

// plans replays the regression plans.
func (r *runner) plans() error {
	r.begin("plans")
	files := make([]*scenarios.PlanFile, len(r.Plans))
	runs := make([]Trial, len(r.Plans))
	for i, p := range r.Plans {
		var err error
		if files[i], err = scenarios.ReadPlan(p.File, p.Text); err != nil {
			return err
		}
		runs[i] = Trial{Name: filepath.Base(p.File), Scenario: planName(p.File), Seed: files[i].Settings.Seed, File: p.File, Line: "lgos-sim replay " + shell.Path(p.File), plan: p.Text}
	}
	err := r.runAll(runs, 0, func(i int, set scenarios.Settings) (*scenarios.Outcome, error) { return files[i].Run(set) })
	r.report.Plans = runs
	r.noteUnfinished(runs)
	if err != nil {
		return err
	}
	return r.collectFindings(runs, "a regression plan")
}

// scenarios runs each scenario once at a small size, with a seed derived from the commit.
func (r *runner) scenarios() error {
	r.begin("scenarios")
	runs, err := r.round(0)
	r.report.Scenarios = runs
	r.noteUnfinished(runs)
	if err != nil {
		return err
	}
	if err := r.collectFindings(runs, "a scenario"); err != nil {
		return err
	}
	return r.compareBuilds(slices.Concat(r.report.Plans, runs), "a scenario")
}

// roundsPhase is the Phase of findings from rounds.
const roundsPhase = "a round of scenarios"

// rounds repeats the scenarios with other seeds for half of the remaining search time, because they reach situations
// that the sweep may not. As in the sweep, only failures count.
func (r *runner) rounds() error {
	if r.Own || len(r.Scenarios) == 0 || r.time.over() || r.Runs > 0 && r.Runs < len(r.Scenarios) {
		return nil // the sweep already runs these scenarios, or there is no room for a round
	}
	r.begin("rounds")
	half := r.time.searchLeft() / 2
	for n := 1; r.ctx.Err() == nil && (r.Budget == 0 || r.time.searchLeft() > half) && (r.Runs == 0 || n <= r.Runs/len(r.Scenarios)); n++ {
		runs, err := r.round(n)
		if err != nil {
			return err
		}
		failed := slices.DeleteFunc(slices.Clone(runs), func(t Trial) bool { return t.Outcome != results.Fail })
		if err := r.collectFindings(failed, roundsPhase); err != nil {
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
	runs := make([]Trial, len(r.Scenarios))
	sets := make([]scenarios.Settings, len(r.Scenarios))
	for i := range r.Scenarios {
		s := &r.Scenarios[i].Scenario
		stream := "ci/" + s.Name
		if n > 0 {
			stream += fmt.Sprintf("/%d", n)
		}
		sets[i] = scenarios.Settings{Seed: sim.Seed(r.report.Seed).Stream(stream).Uint64()>>12 + 1, Set: shortTrace(s)}
		if n%2 == 1 && scenarios.Portable(r.Scenarios[i].Arg) {
			sets[i].Set = map[string]string{"kernel": "2"}
		}
		sets[i].Nodes = nodeCount(s, sets[i], r.report.Nodes)
		runs[i] = Trial{Name: fmt.Sprintf("%s@%d", s.Name, sets[i].Seed), Scenario: s.Name, Seed: sets[i].Seed}
	}
	// Each commit starts at another scenario, so that a short budget does not always skip the same ones.
	first := 0
	if n := len(runs); n > 0 {
		first = int(r.report.Seed % uint64(n))
	}
	return runs, r.runAll(runs, first, func(i int, set scenarios.Settings) (*scenarios.Outcome, error) {
		set.Seed, set.Nodes, set.Set = sets[i].Seed, sets[i].Nodes, sets[i].Set
		s := r.Scenarios[i].Scenario
		r.Against.Apply(&s, &set)
		o, err := scenarios.Run(s, set)
		if err == nil {
			runs[i].plan = o.Plan
			runs[i].Line = strings.Replace(o.Record.Command(), "lgos-sim run "+shell.Word(runs[i].Scenario)+" ", "lgos-sim run "+shell.Path(r.Scenarios[i].Arg)+" ", 1)
		}
		return o, err
	})
}

// nodeCount returns a scenario's number of nodes: at most the limit, unless its groups need more.
func nodeCount(s *scenarios.Scenario, set scenarios.Settings, most int) int {
	set.Nodes = min(s.Nodes, most)
	if _, err := scenarios.NewPlan(*s, set); err != nil {
		return min(s.Nodes, max(most, SmallNodes))
	}
	return set.Nodes
}

// shortTrace returns the settings that replace a recorded editing trace, which not every machine has, by a short
// generated one. Other scenarios need none.
func shortTrace(s *scenarios.Scenario) map[string]string {
	if slices.ContainsFunc(scenarios.Keys(*s), func(k scenarios.KeyDoc) bool { return k.Name == "trace" }) {
		return map[string]string{"trace": "generated", "limit": "400", "duration": "2m"}
	}
	return nil
}

func (r *runner) begin(phase string) {
	if r.Phase != nil {
		r.Phase(&r.report, phase)
	}
}

// runAll executes runs in parallel, starting at index first and wrapping around. An error is a problem in a file.
func (r *runner) runAll(runs []Trial, first int, do func(i int, set scenarios.Settings) (*scenarios.Outcome, error)) error {
	errs := make([]error, len(runs))
	r.parallel(len(runs), func(n int) {
		i := (n + first) % len(runs)
		errs[i] = r.runOne(&runs[i], func(set scenarios.Settings) (*scenarios.Outcome, error) { return do(i, set) })
	})
	r.started += len(runs)
	for i := range runs {
		if errs[i] != nil {
			return fmt.Errorf("%s: %w", runs[i].Name, errs[i])
		}
	}
	return nil
}

// noteUnfinished adds the unfinished runs to the report.
func (r *runner) noteUnfinished(runs []Trial) {
	for i := range runs {
		if runs[i].unfinished {
			r.report.Left = append(r.report.Left, runs[i].leftEntry())
		}
	}
}

// leftEntry is the run's entry in Report.Left.
func (r *Trial) leftEntry() string { return r.Name + ": " + r.Why }

// runOne executes and grades a run. If the run hangs, its goroutine is abandoned.
func (r *runner) runOne(run *Trial, do func(scenarios.Settings) (*scenarios.Outcome, error)) error {
	run.Outcome = results.Unknown
	switch {
	case r.ctx.Err() != nil:
		run.Why, run.unfinished = cutInterrupted, true
		return nil
	case r.hung.Load():
		run.Why, run.unfinished = cutAfterHang, true
		return nil
	case r.time.over():
		run.Why, run.unfinished = cutBudget, true
		return nil
	}
	share := r.time.runLimit()
	ctx, cancel := within(r.ctx, share)
	defer cancel()
	cut := func() string {
		switch {
		case r.ctx.Err() != nil:
			return cutInterrupted
		case r.time.over():
			return cutBudget
		case ctx.Err() != nil:
			return cutShare
		}
		return ""
	}
	var beat atomic.Int64 // heartbeat: counts the run's calls of Stop
	set := scenarios.Settings{Device: "cpu", Limits: scenarios.Limits{MaxEvents: search.SweepEvents, MaxWallFailed: r.time.failedRunLimit()}, Stop: func() string {
		beat.Add(1)
		return cut()
	}}
	type end struct {
		record *results.Record
		err    error
	}
	done := make(chan end, 1)
	go func() {
		rec, err := attempt(do, set)
		done <- end{rec, err}
	}()
	tick := time.NewTicker(hangTimeout)
	defer tick.Stop()
	for last := int64(-1); ; {
		select {
		case e := <-done:
			if e.err != nil {
				if why := cut(); why != "" {
					run.Why, run.unfinished = why, true
					return nil
				}
				return e.err
			}
			if run.Record = e.record; e.record.Problem.Hung() {
				r.hung.Store(true)
			}
			r.grade(run, cut())
			return nil
		case <-tick.C:
			if now := beat.Load(); now == last {
				run.Why, run.Outcome = fmt.Sprintf("%s in %v", cutHung, hangTimeout), results.Fail
				run.Kinds = []search.Kind{{Checker: "run", Reason: cutHung}}
				return nil
			} else {
				last = now
			}
		}
	}
}

// attempt executes a run. A panic of the simulator counts as a failure, like that of a node.
func attempt(do func(scenarios.Settings) (*scenarios.Outcome, error), set scenarios.Settings) (r *results.Record, err error) {
	defer func() {
		if x := recover(); x != nil {
			r, err = search.PanicRecord(fmt.Sprintf("the simulator panicked: %v\n%s", x, debug.Stack())), nil
		}
	}()
	o, err := do(set)
	if err != nil {
		return nil, err
	}
	rec := o.Record // a copy: a pointer into the outcome would keep all of it
	return &rec, nil
}

// grade sets a run's outcome, and separates its new failures from the known ones.
func (r *runner) grade(run *Trial, cut string) {
	g := run.Record.Grade()
	run.Outcome, run.Why = g.Outcome, g.Why
	if g.Outcome == results.Unknown && cut != "" {
		run.Why, run.unfinished = cut, true
		return
	}
	if g.Outcome != results.Pass && g.Name != "run" {
		run.Why = results.Attribute(g.Name, g.Why)
	}
	run.Kinds, run.Known = r.splitKnown(run.Record, run.Scenario, run.Seed)
}

// kindsOf returns why a run did not pass: its unexpected failures, or else its grade.
func kindsOf(r *results.Record) []search.Kind {
	g := r.Grade()
	if g.Outcome == results.Pass {
		return nil
	}
	kinds := slices.DeleteFunc(search.Failures(r), func(k search.Kind) bool { return slices.Contains(r.Expect, "fail "+k.Checker) })
	if len(kinds) == 0 {
		kinds = append(kinds, withOutcome(search.Kind{Checker: g.Name}, g.Outcome))
	}
	return kinds
}

// withOutcome keeps a checker's vacuous and unknown outcomes apart from each other and from its failure.
func withOutcome(k search.Kind, o results.Outcome) search.Kind {
	if k.Reason == "" && o != results.Fail {
		k.Reason = string(o)
	}
	return k
}

// splitKnown separates a run's failures into new and known ones, and counts the run for the entries that cover it. A
// checker is excused only if each property that it found violated is; otherwise the first that is not becomes its
// failure.
func (r *runner) splitKnown(rec *results.Record, scenario string, seed uint64) (kinds []search.Kind, known map[string]string) {
	var all []search.Kind
	for _, first := range kindsOf(rec) {
		violated := []search.Kind{first}
		if v, ok := rec.Failure(first.Checker); ok && len(v.Violations) > 1 {
			for _, x := range v.Violations[1:] {
				violated = append(violated, search.Kind{Checker: v.Checker, Reason: x.Property})
			}
		}
		all = append(all, violated...)
		if i := slices.IndexFunc(violated, func(k search.Kind) bool { return r.excuse(k, scenario, seed) == "" }); i >= 0 {
			kinds = append(kinds, violated[i])
			continue
		}
		if known == nil {
			known = map[string]string{}
		}
		known[first.Checker] = r.excuse(first, scenario, seed)
	}
	r.countForKnown(all, rec, scenario, seed)
	return kinds, known
}
