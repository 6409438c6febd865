//go:build !lean

package main

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/measure/systems"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func newCompare() *cobra.Command {
	var seeds string
	var nodes, runs, jobs int
	cmd := &cobra.Command{
		Use:   "compare SCENARIO SYSTEM…",
		Short: "Run one workload with the same faults on LGOS and on other systems",
		Long: `compare runs a scenario of history workloads on LGOS nodes, and then on each SYSTEM with the same
hosts, network, operations and faults. A SYSTEM is a scenario file with external nodes, of which
only the name, the command and the promises are used.

It prints in how many runs each system violates each property of the checker history, which of
them it does not promise, how soon writes are acknowledged and visible, and the bytes sent.
Exits 0 whatever the systems violate, and 2 if a run broke or could not be checked.`,
		Example: `  lgos-sim compare compare.yaml gun.yaml yjs.yaml --allow-exec`,
		Args:    cobra.MinimumNArgs(2),
		RunE: func(cmd *cobra.Command, args []string) error {
			err := expandRuns(cmd, &seeds, 1, runs)
			if err != nil {
				return err
			}
			list, err := listSeeds(seeds)
			if err != nil {
				return fmt.Errorf("--seeds %s: %w", seeds, err)
			}
			var all []scenarios.Scenario
			for _, arg := range args {
				s, err := findScenario(arg)
				err = cmp.Or(err, scenarios.CheckExec(s))
				if err != nil {
					return err
				}
				printWarnings(cmd.ErrOrStderr(), s)
				all = append(all, s)
			}
			status := newStatusLine(cmd.ErrOrStderr())
			set := scenarios.Settings{Nodes: nodes, Stop: interrupted(cmd.Context())}
			c, err := systems.Compare(all[0], all[1:], list, set, jobs, status.show)
			status.clear()
			if errors.Is(err, systems.ErrUnchecked) {
				return exit{exitNotGreen, err.Error()}
			}
			if err != nil {
				return err
			}
			return c.Print(cmd.OutOrStdout())
		},
	}
	cmd.Flags().StringVar(&seeds, "seeds", "1..5", "the `SEEDS` of each system's runs, such as 1..20")
	cmd.Flags().IntVar(&runs, "runs", 0, "run each system with the seeds 1 to `N`")
	cmd.Flags().IntVar(&nodes, "nodes", 0, "number of nodes (default: the scenario's)")
	addJobs(cmd, &jobs, "runs")
	return cmd
}
