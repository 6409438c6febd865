package main

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// noEffect names flags that do nothing if a condition holds.
type noEffect struct {
	when  bool
	flags string // separated by spaces
	why   string // completes "--flag has no effect"
}

// warnOfIgnored prints a warning for each flag that was given and does nothing. The first rule that applies to a flag explains it.
func warnOfIgnored(cmd *cobra.Command, rules ...noEffect) {
	warned := map[string]bool{}
	for _, rule := range rules {
		for name := range strings.FieldsSeq(rule.flags) {
			if !rule.when || !cmd.Flags().Changed(name) || warned[name] {
				continue
			}
			warned[name] = true
			printError(cmd.ErrOrStderr(), fmt.Sprintf("warning: --%s has no effect %s", nameAsGiven(cmd, name), rule.why))
		}
	}
}

// warnOfEmptyFlags warns of each flag that is given as empty although that is its default, as happens if a shell variable is not set.
func warnOfEmptyFlags(cmd *cobra.Command) {
	cmd.Flags().Visit(func(f *pflag.Flag) {
		isEmpty := f.Value.Type() == "string" && f.Value.String() == ""
		warnOfIgnored(cmd, noEffect{isEmpty && f.DefValue == "", f.Name, "because its value is empty"})
	})
}
