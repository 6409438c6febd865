package main

import (
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// plainSwitch hides the method IsBoolFlag of a flag's value.
type plainSwitch struct{ pflag.Value }

// withPlainSwitches makes a help function print switches as --strict. pflag would print --strict[=true|false], which widens
// the first column for all flags.
func withPlainSwitches(help func(*cobra.Command, []string)) func(*cobra.Command, []string) {
	return func(cmd *cobra.Command, args []string) {
		cmd.Flags().VisitAll(func(f *pflag.Flag) {
			if f.Value.Type() == "bool" {
				f.Value = plainSwitch{f.Value}
			}
		})
		help(cmd, args)
	}
}
