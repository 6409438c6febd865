package search

import (
	"context"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

type planRunner = func(ctx context.Context, p *scenarios.PlanFile, set scenarios.Settings) (*results.Record, error)

// runCandidate runs one of many variations of a plan, until it ends or the context does. A panic of the simulator counts as
// a failure, like that of a node. Unless run is nil, it takes the place of PlanFile.Run.
func runCandidate(ctx context.Context, p *scenarios.PlanFile, set scenarios.Settings, run planRunner) (r *results.Record, err error) {
	defer func() {
		x := recover()
		if x != nil {
			r = PanicRecord(fmt.Sprintf("the simulator panicked: %v", x))
		}
	}()
	set.Progress, set.Stop = nil, stopWith(ctx)
	if run != nil {
		return run(ctx, p, set)
	}
	o, err := p.Run(set)
	if err != nil {
		return nil, err
	}
	return &o.Record, nil
}

// stopWith returns a function for Settings.Stop that ends a run with the context.
func stopWith(ctx context.Context) func() string {
	return func() string {
		if ctx.Err() != nil {
			return "interrupted"
		}
		return ""
	}
}
