package main

import (
	"errors"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// zeroFlagWarnings returns a warning for each 0 in --set or --against-share that stands for a default.
func zeroFlagWarnings(cmd *cobra.Command) (warnings []string) {
	for _, pair := range flagValues(cmd, "set") {
		key, value, _ := strings.Cut(pair, "=")
		warnings = append(warnings, scenarios.SetWarnings(map[string]string{key: value})...)
	}
	if f := cmd.Flag("against-share"); f != nil && f.Changed && f.Value.String() == "0" {
		warnings = append(warnings, "--against-share 0 stands for the default; to give no host the build, remove --against")
	}
	return warnings
}

// warnOfZeroFlags prints those warnings.
func warnOfZeroFlags(cmd *cobra.Command) {
	for _, warning := range zeroFlagWarnings(cmd) {
		printError(cmd.ErrOrStderr(), "warning: "+warning)
	}
}

var errStrictFlags = errors.New("--strict allows no warning, and the flags have one")

// refuseZeroFlags makes them an error under --strict. Each command calls it itself, once its old result files are replaced.
func refuseZeroFlags(cmd *cobra.Command, strict bool) error {
	if strict && len(zeroFlagWarnings(cmd)) > 0 {
		return errStrictFlags
	}
	return nil
}
