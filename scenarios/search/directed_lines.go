package search

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/probed"
)

// ChangedLines returns a function for explain.Options.ChangedLines, which repeats a run with probes. It is nil if no line has changed.
func (d *Director) ChangedLines(ctx context.Context) func(*scenarios.PlanFile, *results.Record, []int) ([][]string, error) {
	if len(d.change.Lines) == 0 {
		return nil
	}
	return func(plan *scenarios.PlanFile, rec *results.Record, steps []int) ([][]string, error) {
		text, err := plan.Bytes()
		if err != nil {
			return nil, err
		}
		q := probed.Request{Plan: text, Limits: scenarios.Limits{MaxEvents: SweepEvents}, Blocks: len(d.change.Blocks), Steps: steps}
		r, err := d.execute(ctx, q)
		if err != nil {
			return nil, err
		}
		if r.Record.Digest != rec.Digest {
			return nil, errors.New("the run differs in the build with probes")
		}
		lines := make([][]string, len(steps))
		for i, blocks := range r.InSteps {
			lines[i] = linesOfBlocks(d.change.Lines, blocks)
		}
		return lines, nil
	}
}

// linesOfBlocks returns the changed lines that have run if some blocks have, each as FILE:LINE.
func linesOfBlocks(lines []change.Line, blocks []int) (places []string) {
	for _, l := range lines {
		if slices.ContainsFunc(l.Blocks, func(block int) bool { return slices.Contains(blocks, block) }) {
			places = append(places, fmt.Sprintf("%s:%d", l.File, l.Number))
		}
	}
	return places
}
