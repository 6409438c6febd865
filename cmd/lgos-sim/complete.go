package main

import (
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// addCompletions gives each command the shell completion that its usage line calls for.
func addCompletions(root *cobra.Command) {
	for _, cmd := range root.Commands() {
		switch _, operands, _ := strings.Cut(cmd.Use, " "); {
		case strings.Contains(operands, "NAME|FILE…"):
			cmd.ValidArgsFunction = completeScenario("")
		case strings.HasPrefix(operands, "NAME|FILE"):
			cmd.ValidArgsFunction = firstOnly(completeScenario(""))
		case strings.HasPrefix(operands, "RUN"):
			cmd.ValidArgsFunction = firstOnly(completeScenario("@"))
		}
		if cmd.Flags().Lookup("device") != nil {
			devices := cobra.FixedCompletions([]string{"auto", "cpu", "webgpu"}, cobra.ShellCompDirectiveNoFileComp)
			if err := cmd.RegisterFlagCompletionFunc("device", devices); err != nil {
				panic(err) // it is registered twice
			}
		}
	}
}

func firstOnly(complete cobra.CompletionFunc) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, prefix string) ([]string, cobra.ShellCompDirective) {
		if len(args) > 0 {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		return complete(cmd, args, prefix)
	}
}

// completeScenario completes scenario names, each followed by suffix, and files.
func completeScenario(suffix string) cobra.CompletionFunc {
	return func(_ *cobra.Command, _ []string, prefix string) (found []string, directive cobra.ShellCompDirective) {
		for _, s := range scenarios.All() {
			if strings.HasPrefix(s.Name, prefix) {
				found = append(found, cobra.CompletionWithDesc(s.Name+suffix, headline(s.About)))
			}
		}
		if len(found) == 0 {
			return nil, cobra.ShellCompDirectiveDefault
		}
		// Shells complete files by themselves only when nothing else matches.
		entries, _ := os.ReadDir(".") // an unreadable folder offers no files
		for _, e := range entries {
			if name := e.Name(); strings.HasPrefix(name, prefix) && name[0] != '.' {
				if e.IsDir() {
					name += "/"
				}
				found = append(found, name)
			}
		}
		if suffix != "" { // the seed follows
			directive = cobra.ShellCompDirectiveNoSpace
		}
		return found, directive
	}
}
