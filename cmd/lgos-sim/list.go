package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func newList() *cobra.Command {
	var names, verbose bool
	cmd := &cobra.Command{
		Use:   "list [WORD…]",
		Short: "List the built-in scenarios by topic",
		Long: `List the built-in scenarios by topic. With words, list only the scenarios whose name, topic or
description contains all of them, ignoring case.`,
		Example: `  lgos-sim list
  lgos-sim list disk
  lgos-sim run $(lgos-sim list --names beacon) --nodes 60`,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, words []string) error {
			found := matchScenarios(words)
			if len(found) == 0 {
				return fmt.Errorf("no scenario matches %q; lgos-sim list shows them all", strings.Join(words, " "))
			}
			p := newPrinter(cmd.OutOrStdout())
			p.verbose = verbose
			if !names {
				p.byTopic(found)
				return nil
			}
			for _, s := range found {
				fmt.Fprintln(p, s.Name)
			}
			return nil
		},
	}
	cmd.Flags().BoolVar(&names, "names", false, "print only the names, one per line, for scripts")
	cmd.Flags().BoolVarP(&verbose, "verbose", "v", false, "print whole descriptions")
	return cmd
}

// matchScenarios returns the scenarios whose name, topic or description contains every word, in the order of scenarios.All.
func matchScenarios(words []string) []scenarios.Scenario {
	topicOf := map[string]string{}
	for title, listed := range scenarios.Topics() {
		for _, s := range listed {
			topicOf[s.Name] = title
		}
	}
	return slices.DeleteFunc(scenarios.All(), func(s scenarios.Scenario) bool {
		text := strings.ToLower(s.Name + "\n" + topicOf[s.Name] + "\n" + s.About)
		return slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(text, strings.ToLower(word)) })
	})
}

// byTopic prints scenarios under the headings of their topics.
func (p *printer) byTopic(found []scenarios.Scenario) {
	gap := ""
	for title, listed := range scenarios.Topics() {
		heading := gap + title + "\n"
		for _, s := range listed {
			if !slices.ContainsFunc(found, func(f scenarios.Scenario) bool { return f.Name == s.Name }) {
				continue
			}
			fmt.Fprint(p, heading)
			heading, gap = "", "\n"
			about := s.About
			if !p.verbose {
				about = headline(about)
			}
			p.row(fmt.Sprintf("  %-18s  ", s.Name), about)
		}
	}
}

// headline returns the first sentence of a scenario's description, without its full stop.
func headline(about string) string {
	first, _, _ := strings.Cut(about, ". ")
	return strings.TrimSuffix(first, ".")
}
