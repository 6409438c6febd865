package main

import (
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/input/reference"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// addCompletions gives each command the shell completion that its usage line calls for.
func addCompletions(root *cobra.Command) {
	for _, cmd := range root.Commands() {
		switch _, operands, _ := strings.Cut(cmd.Use, " "); {
		case strings.Contains(operands, "NAME|FILE") && strings.Contains(operands, "…"):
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

// completeTopics completes the first word of list.
func completeTopics(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	topics := []string{"scenarios"}
	for _, t := range reference.Topics() {
		topics = append(topics, t.Plural)
	}
	return topics, cobra.ShellCompDirectiveNoFileComp
}

// completeDescribe completes any name, and after a topic the names of that topic. Metrics are too many to offer without it.
func completeDescribe(cmd *cobra.Command, args []string, prefix string) ([]string, cobra.ShellCompDirective) {
	var found []string
	add := func(name, about string) {
		if strings.HasPrefix(name, prefix) {
			found = append(found, cobra.CompletionWithDesc(name, headline(about)))
		}
	}
	if len(args) == 0 {
		for _, t := range reference.Topics() {
			add(t.Singular, "a name follows")
		}
		for _, e := range reference.All() {
			if e.Topic != reference.Metric {
				add(e.Name, e.About)
			}
		}
		return completeScenario("", found...)(cmd, args, prefix)
	}
	if t, ok := reference.FindTopic(args[0]); ok && len(args) == 1 {
		for _, e := range reference.All().Of(t.Singular) {
			add(e.Name, e.About)
		}
	}
	return found, cobra.ShellCompDirectiveNoFileComp
}

// completeScenario completes scenario names, each followed by suffix, and files. It adds them to the other completions.
func completeScenario(suffix string, others ...string) cobra.CompletionFunc {
	return func(_ *cobra.Command, _ []string, prefix string) (found []string, directive cobra.ShellCompDirective) {
		found = slices.Clone(others)
		for _, s := range inRunOrder(scenarios.Summaries()) {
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
