package scenarios

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
)

// delaySource is a checker that measures delays.
type delaySource interface {
	Delays() []delays.Measure
}

// measuredDelays returns the checkers' measures, with the failures that steps expect excused.
func (b *builder) measuredDelays() (all []delays.Measure) {
	for _, c := range b.config.Checkers {
		if source, ok := c.(delaySource); ok {
			all = append(all, source.Delays()...)
		}
	}
	if b.script != nil {
		b.script.ExcuseExpectedFailures(all)
	}
	return all
}

// unissuedRequests returns the times at which clients made requests to hosts that were down.
func (b *builder) unissuedRequests() []time.Duration {
	for _, c := range b.config.Checkers {
		if source, ok := c.(interface{ UnissuedRequests() []time.Duration }); ok {
			return source.UnissuedRequests()
		}
	}
	return nil
}

// delayCounts counts the work of each measure that had any.
func delayCounts(measures []delays.Measure) (all []results.Delay) {
	for _, m := range measures {
		d := script.CountWork(m)
		if d.Asked > 0 {
			all = append(all, d)
		}
	}
	return all
}
