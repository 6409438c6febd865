package main

import (
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/input/excuses"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// ignoredSettings returns the keys of --set that fall short in a run. It leaves out those that the command has added itself.
func ignoredSettings(cmd *cobra.Command, s scenarios.Scenario, set scenarios.Settings) []scenarios.IgnoredSetting {
	given, err := parseSet(flagValues(cmd, "set"))
	if err != nil || len(given) == 0 {
		return nil
	}
	set.Stop = interrupted(cmd.Context())
	return slices.DeleteFunc(scenarios.IgnoredSettings(s, set), func(x scenarios.IgnoredSetting) bool {
		_, isGiven := given[x.Key]
		return !isGiven
	})
}

// warnOfSettings prints a warning for each of those keys, and reports whether one is overridden.
func warnOfSettings(cmd *cobra.Command, s scenarios.Scenario, set scenarios.Settings) (overridden bool) {
	for _, x := range ignoredSettings(cmd, s, set) {
		printError(cmd.ErrOrStderr(), fmt.Sprintf("warning: %s: %v", s.Name, x))
		overridden = overridden || x.Overridden
	}
	return overridden
}

// reportSettings is warnOfSettings for a command with --strict, which refuses a run that is not the one that was asked for.
func reportSettings(cmd *cobra.Command, s scenarios.Scenario, set scenarios.Settings, strict bool) error {
	if warnOfSettings(cmd, s, set) && strict {
		return fmt.Errorf("%s: --strict allows no --set that is overridden; remove it, or what overrides it", s.Name)
	}
	return nil
}

// warnOfKeptExcuses warns of --set no-excuse=none beside --no-excuse, which replaces that value.
func warnOfKeptExcuses(cmd *cobra.Command) {
	allowsAll := slices.Contains(flagValues(cmd, "set"), excuses.Key+"="+excuses.None)
	if allowsAll && cmd.Flags().Changed(excuses.Key) {
		printError(cmd.ErrOrStderr(), "warning: --set no-excuse has no effect, because --no-excuse replaces the value none")
	}
}
