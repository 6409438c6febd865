//go:build !lean

package main

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/scenarios/bench"
)

func newBenchScale() *cobra.Command {
	var o bench.ScaleOptions
	measure := func(ctx context.Context, say func(string)) (benchTable, error) {
		o.Stop = interrupted(ctx)
		o.Progress = say
		return bench.Scale(o)
	}
	cmd := benchCommand("scale", "Fit delay and load to the number of hosts, and extrapolate them", func() error { return nil }, measure)
	cmd.Example = "  lgos-sim bench scale --nodes 100,200,400 --check 800"
	flags := cmd.Flags()
	flags.IntSliceVar(&o.Nodes, "nodes", nil, "sizes to fit (default 100,200,300,500,1000,2000,3000)")
	flags.IntVar(&o.Check, "check", 10_000, "a larger size at which to check the fits; 0 means none")
	flags.IntVar(&o.Target, "target", 1_000_000, "the size to extrapolate to")
	flags.Uint64Var(&o.Seed, "seed", 1, "seed of every run")
	addJobs(cmd, &o.Jobs, "runs")
	return cmd
}
