//go:build !lean

package main

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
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

// sampledRuns is the number of generated scenarios that stand for all when --set is checked.
const sampledRuns = 100

// reportSettings checks --set against the scenarios of a sweep.
func (f *sweepFlags) reportSettings(cmd *cobra.Command, o *search.SweepOptions) error {
	if len(f.set) == 0 {
		return nil
	}
	isGenerated := len(o.Bases) == 0
	count := cmp.Or(len(o.Bases), min(cmp.Or(o.Runs, sampledRuns), sampledRuns))
	var recipes []search.Recipe
	for i := range count {
		recipes = append(recipes, search.Recipe{i})
	}
	if only, err := search.ParseRecipe(f.only); err == nil {
		recipes = []search.Recipe{only[:1]}
	}
	if isGenerated {
		warnOfSettingsInGenerated(cmd, &o.Swarm, recipes)
		return nil
	}
	var refused error
	for _, r := range recipes {
		s, set, _, err := o.Make(r)
		if err == nil { // otherwise the sweep reports it
			refused = cmp.Or(refused, reportSettings(cmd, s, set, f.strict))
		}
	}
	return refused
}

// warnOfSettingsInGenerated prints one warning for each key that falls short in some of the recipes. --strict allows it, since
// a user cannot change what is generated.
func warnOfSettingsInGenerated(cmd *cobra.Command, w *search.Swarm, recipes []search.Recipe) {
	counts, examples := map[string]int{}, map[string]string{} // by key
	for _, r := range recipes {
		for _, x := range ignoredInRecipe(cmd, w, r) {
			counts[x.Key]++
			examples[x.Key] = cmp.Or(examples[x.Key], fmt.Sprintf("in run %v: %v", r, x))
		}
	}
	for _, key := range slices.Sorted(maps.Keys(counts)) {
		printError(cmd.ErrOrStderr(), fmt.Sprintf("warning: --set %s falls short in %d of %s, as %s",
			key, counts[key], plural(len(recipes), "sampled scenario"), examples[key]))
	}
}

func ignoredInRecipe(cmd *cobra.Command, w *search.Swarm, r search.Recipe) []scenarios.IgnoredSetting {
	defer func() { _ = recover() }() // the sweep reports a panic of the generator, with its recipe
	s, set, _, err := w.Make(r)
	if err != nil {
		return nil
	}
	return ignoredSettings(cmd, s, set)
}
