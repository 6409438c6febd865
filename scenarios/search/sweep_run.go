package search

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/external"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// SweepRun is one run of a sweep, as stored in the history.
type SweepRun struct {
	Number   int
	Recipe   Recipe
	Scenario string
	Seed     uint64
	Luck     uint64
	Nodes    int
	Outcome  results.Outcome
	Checker  string // the checker that decided the outcome, unless it is pass
	Why      string
	Digest   string
	Events   uint64
	Virtual  time.Duration
	Took     time.Duration // CPU time of the run's thread; wall time where the system does not report that
	Features []uint32
	Cases    CaseTally
	Fresh    int           // number of features that no earlier run showed
	Repeated bool          // whether a second process repeated it; the digests agree unless Outcome says otherwise
	Bare     time.Duration // time taken without the feature observer; 0 if that was not tried
	Dir      string        // folder of the plan and record of a finding
	Sort     string        // key that groups findings by kind; see sortOf

	Warnings []string // about the steps and assertions; the history does not store them

	Names  []string        // names of the features; released, like Record and Plan, once the history has the run
	Record *results.Record // only for a finding
	Plan   []byte
	Log    []byte // of a finding with external nodes: the end of their standard error
	hung   bool   // it left a goroutine spinning in this process

	// The remaining fields are set for a run that a worker pool did.
	Worker string
	Data   []results.File // data files that the run read
	Around time.Duration  // thread time outside the run and its repetitions
	Spent  time.Duration  // time used by the worker's process since it last reported a run
}

// Inert reports whether a generated run tested less than intended, because a fault or a Byzantine node had no effect.
func (r *SweepRun) Inert() bool { return r.Outcome == results.Invalid || r.Outcome == results.Vacuous }

// good reports whether the run is not a finding. Idle runs of a scenario as written are judged together, in BaseTally.
func (r *SweepRun) good(v variation) bool {
	switch {
	case !r.Inert():
		return r.Outcome == results.Pass
	case v.asWritten():
		return Idle(r.Record)
	}
	return results.Decide(r.Record.VariedResult()) == results.Pass
}

// RunOne does one run as a sweep with these options would. inside is the time of the run itself, and away that of
// repeating it. It returns nil if interrupted. It ignores Out and the sweep's limits.
func (w *SweepOptions) RunOne(ctx context.Context, n int, r Recipe) (run *SweepRun, inside, away time.Duration, err error) {
	var engine time.Duration // the simulator runs on a thread of its own
	clock := func() time.Duration { return threadTime() + engine }
	do := func(s scenarios.Scenario, set scenarios.Settings) (*scenarios.Outcome, error) {
		o, err := Do(s, set)
		if err == nil {
			engine += o.World.ThreadTime()
		}
		return o, err
	}
	entered := clock()
	s, set, v, err := w.make(r)
	if err != nil {
		return nil, 0, 0, err
	}
	defer func() {
		if run != nil {
			run.Around = clock() - entered - inside - away
		}
	}()
	set.Limits, set.Seat = w.Limits, w.Seat
	set.Stop = func() string {
		if ctx.Err() != nil {
			return "interrupted"
		}
		return ""
	}
	run = &SweepRun{Number: n, Recipe: r, Scenario: s.Name, Seed: set.Seed, Luck: set.Luck, Nodes: set.Nodes}
	chance := sim.Seed(w.Seed).Stream(fmt.Sprintf("sweep/repeat/%d", n))
	repeat, bare, first := chance.Float64() < w.Repeat, chance.Float64() < bareShare, chance.IntN(2) == 0
	alone := func() string { // without the observer
		began := clock()
		o, err := do(s, set)
		run.Bare = clock() - began
		away += run.Bare
		if err != nil {
			bare = !errors.As(err, new(scenarios.Stopped))
			return ""
		}
		bare = o.Record.Repeatable()
		return o.Record.Digest
	}
	digest := ""
	if bare && first {
		digest = alone()
	}
	seen := newBehaviour(faultKinds(&s))
	set.Observe, set.ObserveLate = seen, true
	began := clock()
	o, err := do(s, set)
	run.Took = clock() - began
	set.Observe = nil
	switch {
	case ctx.Err() != nil:
		return nil, run.Took, away, nil
	case errors.As(err, new(simulatorPanic)):
		run.Outcome, run.Checker, run.Why = results.Fail, Panic, err.Error()
		o = panicOutcome(s, set, run.Why)
		run.Record, run.Plan = &o.Record, o.Plan
		run.Sort = groupKey(run.Outcome, Failures(run.Record)[0])
		return run, run.Took, away, nil
	case errors.As(err, new(scenarios.Stopped)): // it reached a limit during its setup
		run.Outcome, run.Checker, run.Why = results.Unknown, "run", err.Error()
		run.Sort = sortOf(run)
		return run, run.Took, away, nil
	case err != nil && w.isPlain(r), errors.Is(err, scenarios.ErrExecNotAllowed):
		return nil, run.Took, away, err
	case err != nil: // a mutated scenario that cannot be built
		run.Outcome, run.Checker, run.Why = results.Invalid, "run", err.Error()
		return run, run.Took, away, nil
	}
	rec := &o.Record
	if v.heedsWarnings() {
		rec.Strict, run.Warnings = w.Strict, rec.ScriptWarnings()
	}
	g := rec.Grade()
	run.Outcome, run.Digest, run.Events, run.Virtual = g.Outcome, rec.Digest, rec.Events, time.Duration(rec.Virtual)
	if run.hung = rec.Problem.Hung(); !run.hung {
		run.Names = append(seen.features(o), reached(&s, o, seen)...)
		slices.Sort(run.Names)
	}
	run.Features = signs(run.Names)
	run.Cases = CasesOf(rec)
	run.Data = rec.Data
	if g.Outcome != results.Pass {
		run.Checker, run.Why = g.Name, g.Why
	}
	run.Record, run.Plan = rec, o.Plan
	if !rec.Repeatable() {
		bare, repeat = false, false
	}
	if bare && !first {
		digest = alone()
	}
	differ := func(where, other string) {
		if ctx.Err() == nil && other != rec.Digest {
			run.Outcome, run.Checker, run.Why = results.Fail, "determinism", fmt.Sprintf("digest %.12s here, %.12s %s", rec.Digest, other, where)
		}
	}
	if bare {
		differ("without an observer", digest)
	}
	if repeat && w.Again != nil {
		began := threadTime()
		other, err := w.Again(ctx, r)
		away += threadTime() - began
		if err != nil && ctx.Err() == nil {
			return nil, run.Took, away, fmt.Errorf("run %s in a second process: %w", r, err)
		}
		run.Repeated = err == nil
		differ("in a second process", other)
	}
	if ctx.Err() != nil {
		return nil, run.Took, away, nil
	}
	if run.good(v) {
		if run.Inert() && !v.generated {
			run.Why = IdleParts(rec)
		}
		run.Record, run.Plan = nil, nil
	} else {
		if run.Plan == nil { // it passed, but not with the same digest everywhere
			run.Plan = planOf(s, set)
		}
		run.Sort = sortOf(run)
		run.Log = external.LogTail(o.Evidence[external.LogName], maxFindingLog)
	}
	return run, run.Took, away, nil
}

// maxFindingLog limits SweepRun.Log, which travels in a worker's result.
const maxFindingLog = 128 << 10

// Only does the run of one recipe, and reports whether it was generated or differs from its scenario in more than its
// seeds. stop is as in scenarios.Settings. If the simulator panics, the outcome has only a record and perhaps a plan.
func (w *SweepOptions) Only(r Recipe, stop func() string) (o *scenarios.Outcome, varied bool, err error) {
	s, set, v, err := w.make(r)
	if err != nil {
		return nil, false, err
	}
	set.Stop, set.Brief = stop, false
	set.Limits.MaxEvents = SweepEvents
	set.Limits.MaxMem = w.Limits.MaxMem
	set.Seat = w.Seat
	set.VerifyAll = true // a sweep repeats runs this way, and so tests the cache of signatures
	o, err = Do(s, set)
	if errors.As(err, new(simulatorPanic)) {
		return panicOutcome(s, set, err.Error()), !v.asWritten(), nil
	}
	if err != nil {
		return nil, false, err
	}
	o.Record.Strict = w.Strict && v.heedsWarnings()
	return o, !v.asWritten(), nil
}

// simulatorPanic is a panic outside every simulated process.
type simulatorPanic string

func (p simulatorPanic) Error() string { return string(p) }

// Do is like scenarios.Run, but returns a panic of the simulator itself as an error.
func Do(s scenarios.Scenario, set scenarios.Settings) (o *scenarios.Outcome, err error) {
	defer func() {
		if r := recover(); r != nil {
			o, err = nil, simulatorPanic(fmt.Sprintf("%s@%d: the simulator itself panicked: %v\n%s", s.Name, set.Seed, r, debug.Stack()))
		}
	}()
	return scenarios.Run(s, set)
}

// panicOutcome returns the record and the plan of a run in which the simulator panicked. It generates the plan again, and
// leaves it nil if that is what panics.
func panicOutcome(s scenarios.Scenario, set scenarios.Settings, why string) (o *scenarios.Outcome) {
	o = &scenarios.Outcome{Record: *PanicRecord(why)}
	r := &o.Record
	r.Scenario, r.About, r.Build = s.Name, s.About, scenarios.Build()
	r.Seed, r.Luck, r.Nodes = set.Seed, set.Luck, set.Nodes
	defer func() { _ = recover() }() // why already has this panic
	o.Plan = planOf(s, set)
	return o
}

// planOf generates the plan file of a run again. It returns nil if that fails.
func planOf(s scenarios.Scenario, set scenarios.Settings) (text []byte) {
	set.Seat = nil // it is no part of a plan
	plan, err := scenarios.NewPlan(s, set)
	if err == nil {
		text, _ = plan.Bytes()
	}
	return text
}

// sortOf returns the key under which a sweep groups a run that did not pass, so that a bug that is found often is
// reported once.
func sortOf(r *SweepRun) string {
	kind := Kind{Checker: r.Checker}
	if rec := r.Record; rec != nil {
		if v, ok := rec.Failure(r.Checker); ok {
			kind.Reason = v.FirstViolation().Property
		} else if k, ok := ProblemKind(rec); ok && r.Checker == "run" {
			kind = k
		}
	}
	if kind.Scripted() {
		return groupKey(r.Outcome, kind) + inScenario + r.Scenario
	}
	return groupKey(r.Outcome, kind)
}

// inScenario precedes the scenario's name in the key of a failed step or assertion: two files can have one on one line.
const inScenario = " in "

// groupKey encodes an outcome and a kind, as in "fail panic: node/node.go:12". The history and the fleet store it.
func groupKey(o results.Outcome, k Kind) string { return string(o) + " " + k.String() }

// Kind decodes the kind of the run's failure from Sort. It is available after the record has been released.
func (r *SweepRun) Kind() Kind {
	_, kind, _ := strings.Cut(strings.TrimSuffix(r.Sort, inScenario+r.Scenario), " ")
	if checker, reason, ok := strings.Cut(kind, ": "); ok {
		return Kind{checker, reason}
	}
	checker, _, _ := strings.Cut(kind, "/")
	return KindOf(checker, kind)
}
