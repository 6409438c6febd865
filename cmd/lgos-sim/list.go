package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/input/reference"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func newList() *cobra.Command {
	var names, verbose, onlyRunnable bool
	cmd := &cobra.Command{
		Use:   "list [TOPIC] [WORD…]",
		Short: "List the built-in scenarios, or the keys, workloads, faults, requests or metrics",
		Long: `List the built-in scenarios, or what a scenario can name. TOPIC is scenarios (the default), keys,
workloads, faults, byzantine, requests or metrics. With words, list only the entries whose name,
heading or description contains all of them, ignoring case.`,
		Example: `  lgos-sim list
  lgos-sim list disk
  lgos-sim list faults disk -v
  lgos-sim list scenarios byzantine
  lgos-sim run $(lgos-sim list --names beacon) --nodes 60`,
		ValidArgsFunction: firstOnly(completeTopics),
		RunE: func(cmd *cobra.Command, words []string) error {
			p := newPrinter(cmd.OutOrStdout())
			p.verbose = verbose
			warnOfIgnored(cmd, noEffect{names, "verbose", "with --names"})
			if len(words) > 0 {
				// Only the plural selects a topic: "list fault" searches the scenarios.
				if t, ok := reference.FindTopic(words[0]); ok && !strings.EqualFold(words[0], t.Singular) {
					warnOfIgnored(cmd, noEffect{true, "runnable", "on " + t.Plural + ", since it selects scenarios"})
					return p.listTopic(t, words[1:], names)
				} else if strings.EqualFold(words[0], "scenarios") {
					words = words[1:]
				}
			}
			found := matchScenarios(words)
			if len(found) == 0 {
				return fmt.Errorf("no scenario matches %q; lgos-sim list shows them all", strings.Join(words, " "))
			}
			if onlyRunnable {
				found = withoutRuledOut(cmd.ErrOrStderr(), found, func(s scenarios.Summary) string { return s.Name })
			}
			if !names {
				p.byTopic(found)
				return nil
			}
			for _, s := range inRunOrder(found) {
				fmt.Fprintln(p, s.Name)
			}
			return nil
		},
	}
	cmd.Flags().BoolVar(&names, "names", false, "print only the names, one per line, for scripts")
	cmd.Flags().BoolVar(&onlyRunnable, "runnable", false, "leave out the scenarios that this build or GPU=off rules out")
	cmd.Flags().BoolVarP(&verbose, "verbose", "v", false, "print whole descriptions, and all fields")
	return cmd
}

// matchScenarios returns the scenarios whose name, topic or description contains every word, in the order of their topics.
func matchScenarios(words []string) []scenarios.Summary {
	return slices.DeleteFunc(scenarios.Summaries(), func(s scenarios.Summary) bool {
		return !containsAll(s.Name+"\n"+s.Topic+"\n"+s.About, words)
	})
}

// inRunOrder sorts scenarios as scenarios.All does.
func inRunOrder(found []scenarios.Summary) []scenarios.Summary {
	position := map[string]int{}
	for i, name := range scenarios.Names() {
		position[name] = i
	}
	return slices.SortedFunc(slices.Values(found), func(a, b scenarios.Summary) int { return position[a.Name] - position[b.Name] })
}

// byTopic prints scenarios under the headings of their topics.
func (p *printer) byTopic(found []scenarios.Summary) {
	gap, topic := "", ""
	for _, s := range found {
		if s.Topic != topic {
			fmt.Fprint(p, gap+s.Topic+"\n")
			gap, topic = "\n", s.Topic
		}
		about := s.About
		if !p.verbose {
			about = headline(about)
		}
		p.row(fmt.Sprintf("  %-18s  ", s.Name), about)
	}
}

// headline returns the first sentence of a description, without its full stop.
func headline(about string) string {
	first, _, _ := strings.Cut(about, ". ")
	return strings.TrimSuffix(first, ".")
}
