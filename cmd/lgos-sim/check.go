package main

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func newCheck() *cobra.Command {
	var settings scenarios.Settings
	var set []string
	var strict bool
	var against againstFlags
	cmd := &cobra.Command{
		Use:   "check NAME|FILE|FOLDER…",
		Short: "Find the mistakes in scenario files without running them",
		Long: `Read each scenario and generate its plan, as run does, but simulate nothing. Every mistake and
warning is printed with its line. check also warns if the run is certain to be vacuous or invalid.
The exit code is 3 if any file has a mistake, or with --strict a warning, and otherwise 0.`,
		Example: `  lgos-sim check scenarios/examples --strict
  lgos-sim check outage.yaml --nodes 1000 --set duration=5m`,
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if len(args) == 0 {
				return errors.New("no scenario given: give a file; lgos-sim new writes one")
			}
			if settings.Set, err = parseSet(set); err != nil {
				return err
			}
			if _, err := against.pin(); err != nil {
				return err
			}
			if err := refuseZeroFlags(cmd, strict); err != nil {
				return err
			}
			against.apply(&settings)
			settings.Stop = interrupted(cmd.Context())
			args, err = expandFolders(cmd.ErrOrStderr(), args)
			if err != nil {
				return err
			}
			var result error
			for _, name := range args {
				err := checkScenario(cmd, name, settings, strict)
				if _, stopped := errors.AsType[scenarios.Stopped](err); stopped {
					return err
				} else if err != nil {
					reportError(cmd.ErrOrStderr(), err)
					result = exit{code: exitUsage}
				}
			}
			return result
		},
	}
	fs := cmd.Flags()
	fs.Uint64Var(&settings.Seed, "seed", 1, "seed from which the plan is generated, in place of a scenario's own")
	fs.IntVar(&settings.Nodes, "nodes", 0, "number of nodes (default: the scenario's)")
	fs.StringArrayVar(&set, "set", nil, "override a setting, as `KEY=VALUE`; describe lists the keys")
	fs.BoolVar(&strict, "strict", false, strictUsage)
	against.add(fs)
	return cmd
}

// checkScenario generates a scenario's plan, and prints its warnings and its size.
func checkScenario(cmd *cobra.Command, name string, settings scenarios.Settings, strict bool) error {
	stdout, stderr := newPrinter(cmd.OutOrStdout()), cmd.ErrOrStderr()
	s, err := findScenario(name)
	if err != nil {
		return err
	}
	settings.Seed = seedFor(cmd, name, s, settings.Seed)
	warned := firstError(reportWarnings(stderr, name, s, strict), reportSettings(cmd, s, settings, strict))
	p, err := scenarios.NewPlan(s, settings)
	if _, located := errors.AsType[yamlfile.Problems](err); located {
		return err
	} else if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	if settings.Against != "" {
		if why, _ := scenarios.Unmixable(s, settings); why != "" { // the plan was generated, so there is no error
			return fmt.Errorf("%s: %s", name, why)
		}
	}
	foreseen, err := scenarios.Foresee(s, settings)
	if err != nil {
		return err
	}
	for _, warning := range foreseen {
		printError(stderr, "warning: "+warning)
	}
	if strict && len(foreseen) > 0 {
		return fmt.Errorf("%s: --strict allows no warning, and the run would not pass", name)
	}
	if warned != nil {
		return warned
	}
	_, err = fmt.Fprintf(stdout, "ok      %s: %s, %s, %s, %s virtual\n", name, plural(p.Settings.Nodes, "node"),
		plural(len(p.Plan.Scripts), "client"), plural(len(p.Plan.Faults), "fault window"), results.Span(results.Seconds(p.Plan.End)))
	return err
}
