package search

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"strings"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/generate"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/probed"
)

// DirectedSearch bounds Director.Search. The choice of runs depends only on the director's options, the change, the corpus and Ahead.
type DirectedSearch struct {
	Runs   int           // 0 means no limit
	For    time.Duration // start no run after this much wall time; 0 means no limit
	Ahead  int           // run n is chosen from the results up to run n-Ahead; 0 means 32, or 8 without focused runs
	Limits scenarios.Limits

	Found func(*DirectedRun) (goOn bool) // called for each run that fails, in order
	Tick  func()                         // called after every run; may be nil
}

// AheadPerJob returns the DirectedSearch.Ahead that keeps one core busy. It is small, since the first run that reaches a rare block
// should be followed up soon. But many focused runs fit into the time of a broad one, for whose result the search waits.
func (d *Director) AheadPerJob() int {
	if len(d.themes()) > 0 {
		return 16
	}
	return 4
}

// DirectedRun is a run of a directed search that has failed, or has a warning.
type DirectedRun struct {
	Number   int
	Name     string
	Scenario string // the name of its built-in scenario; empty if it was generated
	Record   *results.Record
	Plan     []byte

	// A sweep with SweepSeed and Generator reproduces the run from Recipe. If that is nil, only the plan does.
	SweepSeed uint64
	Generator int
	Recipe    Recipe

	crashed bool
}

// directedTrial is one run of a directed search.
type directedTrial struct {
	DirectedRun // without its Record
	bill

	swarm  Swarm // makes it from recipe
	recipe Recipe
	traits []string // of its scenario, if that was generated

	done   chan struct{}
	result *probed.Result
	err    error
}

var (
	errNotStarted  = errors.New("the search ended before the run began")
	errUnbuildable = errors.New("the scenario has no plan")
)

// Search makes runs until it reaches a limit or the context ends. An error means that the corpus could not be written.
func (d *Director) Search(ctx context.Context, o DirectedSearch) error {
	if o.Ahead <= 0 {
		o.Ahead = 2 * d.AheadPerJob()
	}
	if o.Limits.MaxEvents == 0 {
		o.Limits.MaxEvents = SweepEvents
	}
	ctx, stop := context.WithCancel(ctx)
	began := time.Now()
	mayStart := func() bool { return ctx.Err() == nil && (o.For == 0 || time.Since(began) < o.For) }
	queue := make(chan *directedTrial, o.Ahead)
	var workers sync.WaitGroup
	for range min(d.o.Jobs, o.Ahead) {
		workers.Go(func() {
			for t := range queue {
				t.err = errNotStarted
				if mayStart() {
					t.result, t.err = d.try(ctx, t, o.Limits)
				}
				close(t.done)
			}
		})
	}
	s := d.newSchedule()
	var pending []*directedTrial
	for n := 0; ; {
		for ; len(pending) < o.Ahead && (o.Runs == 0 || n < o.Runs) && mayStart(); n++ {
			t := s.choose(n)
			t.done = make(chan struct{})
			pending = append(pending, t)
			queue <- t
		}
		if len(pending) == 0 || !d.merge(ctx, s, pending[0], o) {
			break
		}
		pending = pending[1:]
	}
	stop()
	close(queue)
	workers.Wait()
	d.children.Close()
	d.sum.Wall += time.Since(began)
	return d.saveCorpus(s.corpus, s.indexed)
}

func (d *Director) try(ctx context.Context, t *directedTrial, limits scenarios.Limits) (*probed.Result, error) {
	err := d.plan(t)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errUnbuildable, err)
	}
	return d.probe(ctx, probed.Request{Plan: t.Plan, Limits: limits, Brief: true})
}

// plan gives a trial its plan, and counts the CPU time of that. The run enforces the rules that the search's own generated runs do, also
// if it is of a built-in scenario, or if a corpus has it from an earlier generator.
func (d *Director) plan(t *directedTrial) error {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	defer d.countThreadTime(threadTime())
	scenario, set, _, err := t.swarm.make(t.recipe)
	if err != nil {
		return err
	}
	if t.Scenario == "" {
		t.traits = traitsOf(&scenario)
	} else {
		t.Name = fmt.Sprintf("%s@%d", t.Scenario, set.Seed)
	}
	p, err := scenarios.NewPlan(scenario, set)
	if err != nil {
		return err
	}
	if _, isChosen := d.o.Set[conformance.Key]; !isChosen && d.o.version() >= generate.FocusedVersion {
		p.Scenario.WarnByDefault()
	}
	t.Plan, err = p.Bytes()
	return err
}

func (d *Director) countThreadTime(since time.Duration) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.sum.CPU += threadTime() - since
}

// merge waits for a run and counts it. It reports whether the search goes on.
func (d *Director) merge(ctx context.Context, s *schedule, t *directedTrial, o DirectedSearch) bool {
	<-t.done
	if errors.Is(t.err, errNotStarted) || t.err != nil && ctx.Err() != nil {
		return true
	}
	outcome := t.outcome()
	if outcome == results.Unknown && t.err != nil && d.sum.Tally[outcome] == 0 {
		d.say("%s gave no result: %v", t.Name, t.err)
	}
	d.count(t, outcome)
	if t.err == nil {
		s.learn(t, outcome)
	}
	if o.Tick != nil {
		o.Tick()
	}
	return outcome != results.Fail || o.Found(t.asRun())
}

func (t *directedTrial) outcome() results.Outcome {
	switch {
	case errors.As(t.err, new(*probed.Crash)):
		return results.Fail
	case errors.Is(t.err, errUnbuildable):
		return results.Invalid
	case t.err != nil:
		return results.Unknown
	}
	return t.result.Record.Outcome
}

func (t *directedTrial) asRun() *DirectedRun {
	run := new(t.DirectedRun)
	if t.err == nil {
		run.Record = t.result.Record
		return run
	}
	run.Record, run.crashed = PanicRecord(strings.TrimSpace(t.err.Error())), true
	p, err := scenarios.ReadPlan(results.PlanName, t.Plan)
	if err == nil {
		rec := run.Record
		rec.Scenario, rec.About, rec.Build = p.Scenario.Name, p.Scenario.About, scenarios.Build()
		rec.Seed, rec.Luck, rec.Nodes = p.Settings.Seed, p.Settings.Luck, p.Settings.Nodes
	}
	return run
}
