//go:build !lean

package main

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// acceptAliases lets a command take released flags under further names. The map is from such a name to the released one,
// under which the flag is also passed to earlier builds.
func acceptAliases(cmd *cobra.Command, released map[string]string) {
	cmd.Flags().SetNormalizeFunc(func(_ *pflag.FlagSet, name string) pflag.NormalizedName {
		if flag, isAlias := released[name]; isAlias {
			name = flag
		}
		return pflag.NormalizedName(name)
	})
}

// The flags that the process of a round does not get. It gets all others.
var (
	roundsFlags  = []string{"save", "compare", "rounds", "fail-slower", "plot"}
	refusedFlags = []string{"json", "csv", "peers", "save-profile"} // they write or extend the table of one run
	displayFlags = []string{"all", "target"}                        // they change only what that table shows
	speedFlags   = []string{"jobs"}                                 // a round times each of its runs alone
)

// forwardedFlags returns the flags that select what is measured, as arguments for the process of a round.
func forwardedFlags(cmd *cobra.Command) []string {
	return flagArguments(cmd, slices.Concat(roundsFlags, refusedFlags, displayFlags, speedFlags))
}

// flagArguments returns the flags that were given, but for some, each as --NAME=VALUE.
func flagArguments(cmd *cobra.Command, except []string) (args []string) {
	cmd.Flags().Visit(func(flag *pflag.Flag) {
		if slices.Contains(except, flag.Name) {
			return
		}
		value := flag.Value.String()
		if _, isList := flag.Value.(pflag.SliceValue); isList {
			value = value[1 : len(value)-1] // within brackets, a list is quoted as the flag reads it
		}
		args = append(args, "--"+flag.Name+"="+value)
	})
	return args
}

func warnOfUnforwardedFlags(cmd *cobra.Command) {
	_, err := cmd.Flags().GetInt("jobs") // in bench engine, it is another name of --workers
	warnOfIgnored(cmd,
		noEffect{true, strings.Join(displayFlags, " "), "with --save or --compare, which do not print the benchmark's table"},
		noEffect{err == nil, strings.Join(speedFlags, " "), "with --save or --compare, which time each run alone"},
	)
}

// seedsOf returns a benchmark's first seed and the number of seeds that it runs, which is 0 if it takes none.
func seedsOf(cmd *cobra.Command) (first, count uint64) {
	first, err := cmd.Flags().GetUint64("seed")
	if err != nil {
		return 0, 0
	}
	repeat, _ := cmd.Flags().GetInt("repeat") // not every benchmark has it
	return first, uint64(max(repeat, 1))
}
