package main

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func newQuery() *cobra.Command {
	f := &momentFlags{inspected: hostFlag{number: 1}}
	cmd := &cobra.Command{
		Use:   "query RUN QUERY",
		Short: "Query a host's graph at any time of a run",
		Long: `query replays a run up to a given time and runs a query on one host's graph, in the language that
clients and agents use. It prints the matching elements, or a number. It exits 1 if nothing matches.

RUN is a run's folder, a plan file, or a scenario and seed as NAME@SEED. It may also be the
recording of a real tab or beacon, or a folder of them, with the hosts that verify lists.

A query starts with a selector:
  Message              elements of a type; * is any type
  #51421635            the element whose id starts with these digits
  Message[votes>2]     elements that meet a condition
It may follow relations, each followed by another selector:
  ->follows *          forward; <- is backward, and <-> is either direction
  ->follows:3 *        along one to three such relations
It may end with | and one of:
  count, first N, or sum, mean, min or max with a property

A condition compares a property (* is any property) with a JSON value:
  = != < <= > >=       compare
  ~                    contains this text, ignoring case
  @                    contains all these words (full-text search)
A property on its own tests that it exists. Deleted elements never match. Full-text results are
ordered by how often they contain the words, and all others by creation.`,
		Example: `  lgos-sim query partition-heal@7 'Channel <-in_channel Message[text~"host 3"]' --host 17 --at 20s
  lgos-sim query partition-heal@7 'Message[text@"graph draft"] | first 3' --host 17
  lgos-sim query partition-heal@7 '#51421635 <->*:2 *' --host 17
  lgos-sim query seekers@1 'note | mean votes' --host 17`,
		Args: cobra.ExactArgs(2),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := scenarios.CheckQuery(args[1]); err != nil {
				return err
			}
			run, err := f.runToMoment(cmd, args[0], cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			var result strings.Builder
			found, err := scenarios.Query(&result, run.world, sim.HostID(f.inspected.number), args[1])
			for line := range strings.Lines(result.String()) {
				if strings.HasPrefix(line, "space ") { // the other lines have users' text
					line = run.stage.NameSpaces(line)
				}
				fmt.Fprint(cmd.OutOrStdout(), line)
			}
			if err == nil && found == 0 {
				return exit{exitFail, "nothing matches"}
			}
			return err
		},
	}
	f.add(cmd, "the `HOST` whose graph is queried, a number or a group", "query")
	return cmd
}
