//go:build !lean

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/scenarios/bench"
)

// tasksFlags are the flags of bench tasks.
type tasksFlags struct {
	bench.TasksOptions
	overhead int
}

func newBenchTasks() *cobra.Command {
	var f tasksFlags
	cmd := benchCommand("tasks", "Compare verification strategies: wrong results and redundancy", f.check, f.measure)
	cmd.Example = "  lgos-sim bench tasks --plot tasks.html\n" +
		"  lgos-sim bench tasks --cheat 0.01 --strategy adaptive,boinc --repeat 10\n" +
		"  lgos-sim bench tasks --scenario my-tasks.yaml --byzantine 0,0.2\n" +
		"  lgos-sim bench tasks --overhead 1000"
	cmd.Long = cmd.Short + ".\nThe strategies are " + strings.Join(bench.TaskStrategies(), ", ") + ".\n" +
		"--strategy also takes quorum-N, for N from 1 to 16.\n\n" +
		"A --cheat below 0.1 needs many jobs for each worker. Such cases have other defaults: 10 workers,\n" +
		"30000 tasks, --byzantine 0.2, and the strategies boinc, adaptive, spot-check and validator.\n" +
		"With --kernel, --shape or --scenario, the default of --cheat is 1, and the default strategies are\n" +
		"those that can verify the tasks."
	cmd.PreRun = func(cmd *cobra.Command, _ []string) {
		lacksAudits := len(f.Strategies) > 0 && !slices.ContainsFunc(f.Strategies, bench.HasAudits)
		warnOfIgnored(cmd, noEffect{f.overhead != 0, "repeat", "with --overhead, which runs each load once"},
			noEffect{f.overhead != 0, "audit", "with --overhead, whose load is fixed"},
			noEffect{f.overhead != 0, "jobs", "with --overhead, which times each run alone"},
			noEffect{lacksAudits, "audit", "on these strategies, which make no audits"})
	}
	flags := cmd.Flags()
	flags.StringSliceVar(&f.Strategies, "strategy", nil, "strategies (default all)")
	flags.Float64SliceVar(&f.Byzantine, "byzantine", nil, "`FRACTIONS` of the workers that collude (default 0.1,0.2,0.3)")
	flags.Float64SliceVar(&f.Cheat, "cheat", nil, "`FRACTIONS` of their jobs on which they cheat (default 1,0.01)")
	flags.Float64Var(&f.Audit, "audit", 0.2, "`FRACTION` of the results that adaptive, spot-check and validator check")
	flags.IntVar(&f.Workers, "workers", 0, "number of workers (default 100; also --worker-hosts)")
	flags.IntVar(&f.Tasks, "tasks", 0, "tasks in each run (default 2000, or 200 with --shape)")
	flags.StringVar(&f.Kernel, "kernel", "", "give every task this compute kernel, as in matmul.i8")
	flags.StringVar(&f.Shape, "shape", "", "give every task these sides, as in 32x256x256")
	addScenarioFlag(cmd, &f.Scenario, "take the hosts, faults and tasks from the scenario `FILE` or name")
	flags.IntVar(&f.Repeat, "repeat", 2, "runs of each case (also --runs)")
	flags.Uint64Var(&f.Seed, "seed", 1, "seed of the first run of each case")
	flags.IntVar(&f.overhead, "overhead", 0, "instead, time `NODES` nodes without tasks and with ten for each")
	addJobs(cmd, &f.Jobs, "runs")
	acceptAliases(cmd, map[string]string{"worker-hosts": "workers", "runs": "repeat"})
	return cmd
}

func (f *tasksFlags) check() error {
	for _, share := range f.Byzantine {
		if !(share >= 0 && share < 1) {
			return fmt.Errorf("--byzantine %v: give a fraction from 0 to below 1", share)
		}
	}
	for _, rate := range f.Cheat {
		if !(rate > 0 && rate <= 1) {
			return fmt.Errorf("--cheat %v: give a fraction above 0, up to 1", rate)
		}
	}
	if !(f.Audit >= 0.001 && f.Audit <= 1) {
		return fmt.Errorf("--audit %v: give a fraction from 0.001 to 1", f.Audit)
	}
	if f.overhead != 0 && len(f.Strategies)+len(f.Byzantine)+len(f.Cheat) > 0 {
		return errors.New("--overhead cannot be combined with --strategy, --byzantine or --cheat")
	}
	if f.overhead != 0 && (f.Kernel+f.Shape != "" || f.Scenario != nil) {
		return errors.New("--overhead has a fixed load: leave out --kernel, --shape and --scenario")
	}
	return cmp.Or(eachWithin("--repeat", []int{f.Repeat}, 1, 1000),
		eachWithin("--workers", []int{cmp.Or(f.Workers, 100)}, 3, 900), eachWithin("--tasks", []int{cmp.Or(f.Tasks, 1)}, 1, 100_000),
		eachWithin("--overhead", []int{cmp.Or(f.overhead, 1000)}, 20, 1000))
}

func (f *tasksFlags) measure(ctx context.Context, say func(string)) (benchTable, error) {
	if f.Stop, f.Progress = interrupted(ctx), say; f.overhead != 0 {
		return bench.TasksOverhead(f.overhead, f.TasksOptions)
	}
	t, err := bench.Tasks(f.TasksOptions)
	return t, keepFinished(ctx, err, len(t.Rows))
}
