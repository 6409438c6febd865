//go:build !lean

package main

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// flagGroup is a section of a command's help.
type flagGroup struct {
	title string
	flags string // separated by spaces, in the order of the help
}

const otherFlags = "Other flags"

// groupFlags makes a command's help list its flags in groups. Those in no group come last.
func groupFlags(cmd *cobra.Command, groups []flagGroup) {
	cmd.SetUsageFunc(func(cmd *cobra.Command) error {
		var text strings.Builder
		fmt.Fprintf(&text, "Usage:\n  %s\n\nExamples:\n%s\n", cmd.UseLine(), cmd.Example)
		listed := map[string]bool{}
		for _, g := range groups {
			section := &pflag.FlagSet{}
			for name := range strings.FieldsSeq(g.flags) {
				section.AddFlag(cmd.Flag(name))
				listed[name] = true
			}
			fmt.Fprintf(&text, "\n%s:\n%s", g.title, section.FlagUsages())
		}
		rest := &pflag.FlagSet{}
		cmd.Flags().VisitAll(func(f *pflag.Flag) {
			if !listed[f.Name] {
				rest.AddFlag(f)
			}
		})
		fmt.Fprintf(&text, "\n%s:\n%s", otherFlags, rest.FlagUsages())
		_, err := fmt.Fprint(cmd.OutOrStderr(), text.String())
		return err
	})
}
