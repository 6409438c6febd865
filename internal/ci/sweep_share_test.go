package ci

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// fakeClock makes the time of a budget pass only when the test says so.
func fakeClock(b *budget) (advance func(time.Duration)) {
	var spent atomic.Int64
	b.now = func() time.Time { return b.began.Add(time.Duration(spent.Load())) }
	return func(d time.Duration) { spent.Add(int64(d)) }
}

// TestSweepKeepsItsShare lets the scenarios take half of the budget, and then a change of behaviour and the rounds all that
// they may, and more.
func TestSweepKeepsItsShare(t *testing.T) {
	slow.Skip(t)
	o := options(t, sourceOf(t, "tiny", tiny))
	o.Own, o.Nodes, o.Jobs, o.Budget, o.Out = false, 0, 1, 10*time.Minute, t.TempDir()
	r := &runner{Options: o, ctx: t.Context(), time: newBudget(o.Budget), seen: map[failureKey]*Find{}}
	r.report.Nodes = SmallNodes
	advance := fakeClock(r.time)
	r.Before = func(context.Context) (*search.Predecessor, error) {
		_, done := r.time.startFinding() // this takes 90 s from the search
		done()
		return nil, nil
	}
	var share time.Duration
	r.Phase = func(_ *Report, phase string) {
		switch phase {
		case "scenarios":
			advance(5 * time.Minute)
		case "rounds":
			advance(r.time.searchLeft() + 20*time.Second)
		case "sweep":
			share = r.time.searchLeft()
		}
	}
	report := r.snapshot(r.phases())
	if share != 70*time.Second || len(report.Rounds) != 0 || report.Outcome() != results.Pass {
		t.Errorf("want a pass with 70s for the sweep and no round, got %v:\n%s", share, report.Text())
	}
	advance(share)
	if !r.time.over() {
		t.Error("the sweep does not end after its share")
	}
}

// TestRoundEndsAtTheSweepsShare checks that no run of a round starts in the time of the sweep.
func TestRoundEndsAtTheSweepsShare(t *testing.T) {
	r := &runner{Options: options(t, sourceOf(t, "tiny", tiny)), ctx: t.Context(), time: newBudget(10 * time.Minute)}
	r.Jobs, r.report.Nodes = 1, SmallNodes
	r.choose()
	advance := fakeClock(r.time)
	r.time.holdForSweep(2)
	advance(255 * time.Second)
	runs, err := r.round(1)
	if err != nil || runs[0].Why != cutBudget {
		t.Errorf("want a run that did not start, got %s (%v)", runs[0].Outcome, err)
	}
}

// TestFileBeyondTheBudget checks that a file that cannot run at its own size is an error, and is not made smaller.
func TestFileBeyondTheBudget(t *testing.T) {
	o := options(t, sourceOf(t, "big", "nodes: 61\nwork: [{kind: chat}]\n"))
	o.Nodes, o.Jobs, o.Budget, o.Out = 0, 1, time.Minute, t.TempDir()
	r := &runner{Options: o, ctx: t.Context(), time: newBudget(o.Budget), seen: map[failureKey]*Find{}}
	r.report.Nodes = SmallNodes
	var readings atomic.Int64
	r.time.now = func() time.Time { return r.time.began.Add(time.Duration(readings.Add(1)) * 5 * time.Second) }
	report := r.snapshot(r.phases())
	cases := report.suites()[0].Cases
	last := cases[len(cases)-1]
	if report.Outcome() != results.Unknown || report.Scenarios[0].nodes != 61 || last.Outcome != results.Unknown || last.Known != "" {
		t.Errorf("want an error at 61 nodes, got %+v:\n%s", last, report.Text())
	}
}
