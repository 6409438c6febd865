package ci

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
)

// runnerWithoutShares returns a runner whose search time never ends, but in which every run exceeds its share.
func runnerWithoutShares(t *testing.T) *runner {
	r := &runner{Options: options(t, sourceOf(t, "tiny", tiny)), ctx: t.Context(), time: newBudget(8 * time.Nanosecond), seen: map[failureKey]*Find{}}
	r.Jobs, r.Nodes, r.report.Nodes = 1, SmallNodes, SmallNodes // a file at its own size has no share
	r.time.shortestShare = 0
	fakeClock(r.time)
	r.choose()
	return r
}

func TestScenarioBeyondItsShareGetsASecondTry(t *testing.T) {
	r := runnerWithoutShares(t)
	if err := r.scenarios(); err != nil {
		t.Fatal(err)
	}
	if run := r.report.Scenarios[0]; run.Outcome != results.Pass || len(r.report.Left) > 0 || r.report.Needed != 0 {
		t.Errorf("want a pass with nothing left undone, got %s (%s), left %q", run.Outcome, run.Why, r.report.Left)
	}
	runs, err := r.round(1)
	if err != nil || runs[0].Why != cutShare {
		t.Errorf("want a later round to keep to its shares, got %s: %s (%v)", runs[0].Outcome, runs[0].Why, err)
	}
}
