package ci

import (
	"errors"
	"fmt"
	"path/filepath"
	"runtime/debug"
	"slices"
	"sync/atomic"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/external"
	"github.com/lifegraph-os/lgos-sim/internal/output/triage"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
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
	Idle     string // what had nothing to do in how many of the scenario's seeds, if anything had in its first

	plan       []byte
	older      bool // the base fails too, which Known says
	unfinished bool // ci stopped it or never started it; Why says why
	took       time.Duration

	// Only for a scenario.
	source  *Source
	nodes   int
	written bool // it is a user's file, and nothing limits its size
	leftOut search.LeftOut
	missing string // the model that it turned out to need, if this machine lacks one
}

// Excused reports whether the run has failures and all of them are known, or older.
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

// The Phase of findings from the regression plans, and from the first run of each scenario.
const (
	plansPhase     = "a regression plan"
	scenariosPhase = "a scenario"
)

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
		command := r.chooseRules(p, files[i])
		runs[i] = Trial{Name: filepath.Base(p.File), Scenario: planName(p.File), Seed: files[i].Settings.Seed, File: p.File, Line: command, plan: p.Text}
	}
	err := r.runAll(runs, inOrder(len(runs)), func(i int) error { return r.runOne(&runs[i], r.planRunner(runs[i].Scenario, files[i])) })
	r.report.Plans = runs
	for i := range runs {
		if err == nil && runs[i].Outcome != results.Pass { // its finding must be shrunk and replayed under the same rules
			runs[i].plan, err = files[i].Bytes()
		}
	}
	r.noteUnfinished(runs)
	if err != nil {
		return err
	}
	return r.collectFindings(runs, plansPhase)
}

func (r *runner) begin(phase string) {
	r.phase = phase
	r.checkpoint()
	if r.Phase != nil {
		r.Phase(&r.report, phase)
	}
}

// runAll calls do in parallel for each index of order, which fills in that run. An error is a problem in a file; it
// lists all of them.
func (r *runner) runAll(runs []Trial, order []int, do func(i int) error) error {
	errs := make([]error, len(runs))
	r.parallel(len(order), func(n int) {
		i := order[n]
		err := do(i)
		if err != nil {
			runs[i].Why = err.Error()
			errs[i] = fmt.Errorf("%s: %w", runs[i].Name, err)
		}
	})
	r.started += len(order)
	return errors.Join(errs...)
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

// limits returns the limits of a small run.
func (r *runner) limits() scenarios.Limits {
	return scenarios.Limits{MaxEvents: search.SweepEvents, MaxMem: r.MaxMem}
}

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
	began := time.Now()
	defer func() { run.took = time.Since(began) }()
	share, maxEvents := r.time.runLimit(), uint64(search.SweepEvents)
	if run.written || r.secondTry { // only the budget may keep it from being checked
		share = 0
	}
	if run.source != nil && run.source.IsFile() && run.nodes > SmallNodes { // the limit is meant for small runs
		maxEvents = 0
	}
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
	limits := scenarios.Limits{MaxEvents: maxEvents, MaxMem: r.MaxMem, MaxWallFailed: r.time.failedRunLimit()}
	if r.Base != nil && len(r.report.Finds) == 0 { // the failure may be older, and a new one may follow it
		limits.MaxWallFailed = 0
	}
	set := scenarios.Settings{Device: "cpu", Limits: limits, Stop: func() string {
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
				if errors.As(e.err, new(scenarios.Stopped)) { // its setup reached the limit on memory
					run.Why, run.unfinished = e.err.Error(), true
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
	r.grading.Lock()
	defer r.grading.Unlock()
	run.Kinds, run.Known = r.splitKnown(run.Record, run.Scenario, run.Seed)
	r.report.coverage.Add(triage.CoverageOfRun(run.Record, run.Line))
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

func replayCommand(plan string) string { return "lgos-sim replay " + shell.Path(plan) + execFlag() }

// execFlag returns the end of a printed command that passes on the permission to start external nodes, if there is one.
func execFlag() string {
	if external.Allowed() {
		return " --allow-exec"
	}
	return ""
}
