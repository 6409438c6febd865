//go:build !lean

package main

import (
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// warnOfIgnored warns of the flags and arguments that the chosen kind of sweep does not use.
func (f *sweepFlags) warnOfIgnored(cmd *cobra.Command, args []string) {
	const credentials = "creds tls-ca tls-cert tls-key"
	ofHistory := []string{"history", "out", "verbose", "interrupt-code"}
	synonyms := slices.Collect(maps.Values(flagSynonyms[cmd.Name()])) // each counts under its released name
	var notOfHistory []string
	cmd.Flags().VisitAll(func(flag *pflag.Flag) {
		if !slices.Contains(ofHistory, flag.Name) && !slices.Contains(synonyms, flag.Name) {
			notOfHistory = append(notOfHistory, flag.Name)
		}
	})
	warnOfIgnored(cmd,
		noEffect{f.history, strings.Join(notOfHistory, " "), "with --history, which runs nothing"},
		noEffect{f.only != "", "seeds for jobs fail-fast explain fresh focused theme repeat resume nats replicas ahead " + credentials, "with --only, which makes one run in this process"},
		noEffect{f.focused || len(f.themes) > 0, "fresh", "with --focused or --theme, whose runs are all new"},
		noEffect{f.link.URL == "", credentials, "without --nats"},
		noEffect{f.probes(), "verbose", "with --directed or --corpus"},
	)
	if f.history && len(args) > 0 {
		printError(cmd.ErrOrStderr(), "warning: --history lists the sweeps of all scenarios, and ignores "+strings.Join(args, " "))
	}
}
