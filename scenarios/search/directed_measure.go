package search

import (
	"cmp"
	"context"
	"errors"
	"os/exec"
	"runtime"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/probed"
)

// ChildPackage is the program that makes the runs of a directed search.
const ChildPackage = probed.ChildPackage

// DirectedTrial measures how long a directed search takes to find a known bug. The caller has built ChildPackage with the
// change's probes.
type DirectedTrial struct {
	Change             *change.Change
	Changed, Unchanged func() *exec.Cmd // start that program with the bug, and without it

	Seed      uint64
	Generator int // 0 is the newest
	Corpus    string
	Runs      int
	CPU       time.Duration // the limit, which includes choosing the runs
}

// DirectedResult is the result of a DirectedTrial.
type DirectedResult struct {
	Found   *DirectedRun // the first run that fails only with the bug, if any
	CPU     time.Duration
	Summary DirectedSummary
}

// Run searches until a run fails that passes without the bug, or until a limit is reached.
func (t DirectedTrial) Run(ctx context.Context) (result DirectedResult, err error) {
	runtime.LockOSThread() // Search chooses the runs on this goroutine
	defer runtime.UnlockOSThread()
	d, unchanged := t.director(t.Changed), t.director(t.Unchanged)
	defer unchanged.children.Close()
	searching, stop := context.WithCancel(ctx)
	defer stop()
	began, outOfTime := threadTime(), false
	d.execute = func(ctx context.Context, q probed.Request) (*probed.Result, error) {
		r, err := d.children.Run(ctx, q)
		if errors.Is(err, probed.ErrNoResult) {
			outOfTime = true
		}
		return r, err
	}
	used := func() time.Duration {
		if outOfTime {
			return t.CPU
		}
		return d.cpu() + threadTime() - began
	}
	search := DirectedSearch{Runs: t.Runs, Ahead: 1}
	search.Tick = func() {
		if used() >= t.CPU {
			stop()
		}
	}
	search.Found = func(run *DirectedRun) bool {
		if searching.Err() != nil || unchanged.fails(ctx, run.Plan) {
			return true
		}
		result.Found = run
		return false
	}
	err = d.Search(searching, search)
	result.CPU, result.Summary = used(), d.Summary()
	return result, err
}

func (t DirectedTrial) director(child func() *exec.Cmd) *Director {
	swarm := Swarm{Seed: t.Seed, Generator: cmp.Or(t.Generator, NewestGenerator), Set: enforceAll()}
	d := newDirector(DirectedOptions{Swarm: swarm, Since: "the unmutated node", Corpus: t.Corpus, Jobs: 1}, t.Change)
	d.children.Command = func(string) *exec.Cmd { return child() }
	return d
}

// fails reports whether a plan fails in a director's build, or gives no result there.
func (d *Director) fails(ctx context.Context, plan []byte) bool {
	r, err := d.probe(ctx, probed.Request{Plan: plan, Limits: scenarios.Limits{MaxEvents: SweepEvents}, Brief: true})
	return err != nil || r.Record.Outcome == results.Fail
}
