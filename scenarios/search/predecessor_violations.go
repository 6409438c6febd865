package search

import (
	"context"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/run/earlier"
	"github.com/lifegraph-os/lgos-sim/internal/run/shrunk"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// NotViolated returns those of the properties that the predecessor violates in no run of a plan. Another node sends
// other packets, so it tries several network seeds. An error means that the predecessor gave no verdict.
func (b *Predecessor) NotViolated(ctx context.Context, p *scenarios.PlanFile, properties []string) ([]string, error) {
	left := slices.Clone(properties)
	for i := 0; i <= otherSeeds && len(left) > 0; i++ {
		q := *p
		if i > 0 {
			q = shrunk.WithOtherSeed(q, i)
		}
		violated, err := b.violations(ctx, &q)
		if err != nil {
			return nil, err
		}
		left = slices.DeleteFunc(left, func(id string) bool { return slices.Contains(violated, id) })
	}
	return left, nil
}

// violations replays a plan with the predecessor's own node and checkers, and returns the violated properties.
func (b *Predecessor) violations(ctx context.Context, p *scenarios.PlanFile) ([]string, error) {
	text, err := p.Bytes()
	if err != nil {
		return nil, err
	}
	r, err := earlier.Replay(ctx, b.Binary, text)
	if err != nil {
		return nil, err
	}
	return r.Violated, nil
}
