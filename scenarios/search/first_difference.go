package search

import (
	"context"
	"errors"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/internal/run/earlier"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/firstdiff"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/probed"
)

// FirstDifference returns a function for explain.Options.FirstDifference. With a director, which may be nil, it names the changed
// lines too, and makes its runs with the working folder's node instead of this binary's.
func (b *Predecessor) FirstDifference(ctx context.Context, d *Director) func(*scenarios.PlanFile, *results.Record, *results.Verdict) (string, error) {
	return func(plan *scenarios.PlanFile, rec *results.Record, failure *results.Verdict) (string, error) {
		text, err := plan.Bytes()
		if err != nil {
			return "", err
		}
		there, err := earlier.Replay(ctx, b.Binary, text)
		if err != nil {
			return "", fmt.Errorf("%s: %w", b.Name, err)
		}
		if there.Has(failure) {
			return "", fmt.Errorf("%s fails in this plan too, so a difference from it is no cause", b.Name)
		}
		facts := firstdiff.Facts{Base: b.Name, Failure: failure, Run: &probed.Result{}}
		limits := scenarios.Limits{MaxEvents: SweepEvents}
		if d == nil || len(d.change.Lines) == 0 {
			facts.Run.Compared, err = earlier.Compare(ctx, b.Binary, plan, scenarios.Settings{Limits: limits, Stop: stopWith(ctx)})
		} else {
			facts.Change = &d.change
			facts.Run, err = d.execute(ctx, probed.Request{Plan: text, Limits: limits, Blocks: len(d.change.Blocks), Base: b.Binary})
		}
		if err != nil {
			return "", fmt.Errorf("the run cannot be compared with %s: %w", b.Name, err)
		}
		if facts.Change != nil && facts.Run.Record.Digest != rec.Digest {
			return "", errors.New("this binary behaves differently from the working folder, whose changed lines are probed: run make build")
		}
		return facts.Cause()
	}
}

// Run is a function for Shrinking.Run. It uses the working folder's node, from which this binary need not have been built.
func (d *Director) Run(ctx context.Context, p *scenarios.PlanFile, set scenarios.Settings) (*results.Record, error) {
	text, err := p.Bytes()
	if err != nil {
		return nil, err
	}
	r, err := d.execute(ctx, probed.Request{Plan: text, Limits: set.Limits, Blocks: len(d.change.Blocks), Enough: set.Enough, OnlyChecker: set.OnlyChecker})
	if err != nil {
		return nil, err
	}
	return r.Record, nil
}
