//go:build !lean

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/bench"
)

// gossipFlags are the flags of bench gossip.
type gossipFlags struct {
	bench.GossipOptions
	set, loss, limit []string
	all              bool
}

func newBenchGossip() *cobra.Command {
	f := gossipFlags{GossipOptions: bench.GossipOptions{Current: true}}
	var cmd *cobra.Command
	check := func() error { return f.checkAndWarn(cmd) }
	measure := func(ctx context.Context, say func(string)) (benchTable, error) {
		t, err := f.measure(ctx, say)
		printTableWarnings(cmd, t.(bench.GossipTable))
		return t, err
	}
	cmd = benchCommand("gossip", "Compare broadcast strategies: reliability, redundancy, hops, latency, bytes", check, measure,
		benchFormat{"csv", func(t benchTable) ([]byte, error) { return t.(bench.GossipTable).CSV() }})
	cmd.Example = "  lgos-sim bench gossip --strategy plumtree,gossipsub --nodes 100 --degree 8,12,16 --repeat 10\n" +
		"  lgos-sim bench gossip --scenario my-network.yaml --degree 5,12 --loss 1%,5%\n" +
		"  lgos-sim bench gossip --strategy flood --nodes 1000 --fail 0.4,0.6 --plot failure.svg\n" +
		"  lgos-sim bench gossip --curve size --set bandwidth=5Mbit:20Mbit --plot size.html\n" +
		"  lgos-sim bench gossip --nodes 30 --limit p99=2s,delivered=99.9% --plot limit.html"
	flags := cmd.Flags()
	addScenarioFlag(cmd, &f.Scenario, "take the network, groups and faults from the scenario `FILE` or name")
	flags.StringSliceVar(&f.Strategies, "strategy", nil, "strategies (default plumtree,gossipsub,flood)")
	flags.IntSliceVar(&f.Nodes, "nodes", nil, "numbers of nodes (default 100,1000, or the scenario's)")
	flags.IntSliceVar(&f.Degrees, "degree", nil, "neighbours per node; 0: each strategy's own (default: equal for all)")
	flags.StringSliceVar(&f.set, "set", nil, "try several values of a scenario's setting, as `KEY=A,B`")
	flags.StringSliceVar(&f.loss, "loss", nil, "packet loss rates; short for --set loss=")
	flags.Float64SliceVar(&f.Fail, "fail", nil, "fail `FRACTIONS` of the nodes at once; measure recovery")
	flags.BoolVar(&f.Paper, "paper", false, "with --fail: use the setup of the HyParView paper")
	flags.IntVar(&f.Repeat, "repeat", 1, "runs of each case, for confidence intervals (also --runs)")
	flags.BoolVar(&f.AllCheckers, "all-checkers", false, "run all checkers at every seed, not only at each case's first")
	flags.Uint64Var(&f.Seed, "seed", 1, "seed of the first run of each case")
	flags.StringVar(&f.Curve, "curve", "", "measure delay against size, or against load up to saturation")
	flags.StringSliceVar(&f.limit, "limit", nil, "find the highest rate that meets a `BOUND`: p99=2s, delivered=99%")
	flags.BoolVar(&f.all, "all", false, "also show the metrics that only explain others")
	addJobs(cmd, &f.Jobs, "runs")
	acceptAliases(cmd, map[string]string{"runs": "repeat"})
	return cmd
}

// addScenarioFlag adds --scenario to a benchmark, which then finds that scenario in *into. No output may replace its file.
func addScenarioFlag(cmd *cobra.Command, into **scenarios.Scenario, usage string) {
	name := cmd.Flags().String("scenario", "", usage)
	earlier := cmd.PreRun // cobra would skip it
	cmd.PreRunE = func(cmd *cobra.Command, args []string) error {
		if earlier != nil {
			earlier(cmd, args)
		}
		if !cmd.Flags().Changed("scenario") {
			return nil
		}
		s, err := findScenario(*name)
		if err != nil {
			return err
		}
		printWarnings(cmd.ErrOrStderr(), s)
		*into = &s
		return outputFiles(cmd, flagInputs(cmd, "scenario"), "json", "csv", "plot", "save")
	}
}

// scenarioHash identifies the content of --scenario. It is empty without that flag.
func scenarioHash(cmd *cobra.Command) (string, error) {
	if !cmd.Flags().Changed("scenario") {
		return "", nil
	}
	s, err := findScenario(cmd.Flag("scenario").Value.String())
	if err != nil {
		return "", err
	}
	if cmd.Name() == "tasks" {
		return bench.TasksScenarioHash(s)
	}
	return bench.ScenarioHash(s)
}

// checkAndWarn checks the flags, and warns of the settings that fall short.
func (f *gossipFlags) checkAndWarn(cmd *cobra.Command) error {
	err := firstError(f.check(), f.checkLimit(cmd))
	if err != nil {
		return err
	}
	f.Stop = interrupted(cmd.Context())
	for _, warning := range f.Warnings() {
		printError(cmd.ErrOrStderr(), "warning: "+warning)
	}
	return nil
}

// checkLimit reads --limit. Two builds would try different rates, so its rows cannot be compared.
func (f *gossipFlags) checkLimit(cmd *cobra.Command) (err error) {
	switch flags := cmd.Flags(); {
	case !flags.Changed("limit"):
		return nil
	case flags.Changed("compare") || flags.Changed("save"):
		return errors.New("--limit cannot be combined with --save or --compare; compare at one rate instead, as in --set every=50ms")
	}
	f.Limit, err = bench.ParseObjective(f.limit)
	f.Forecast = func(x bench.Forecast) { printError(cmd.ErrOrStderr(), "note: "+forecastText(x)) }
	return err
}

func forecastText(x bench.Forecast) string {
	amount, unit := x.Left.Seconds(), "s"
	switch {
	case x.Left >= 100*time.Minute:
		amount, unit = x.Left.Hours(), "h"
	case x.Left >= 100*time.Second:
		amount, unit = x.Left.Minutes(), "min"
	}
	left := fmt.Sprintf("%.0f %s", max(amount, 1), unit)
	if x.Revised {
		return fmt.Sprintf("the search will rather take about %s more, for a limit near %g a second", left, x.Rate)
	}
	return fmt.Sprintf("the search will take about %s, if the highest limit is near %g a second", left, x.Rate)
}

func (f *gossipFlags) check() error {
	f.Set = map[string][]string{}
	for _, l := range f.loss {
		if p, err := quantity.Number(l); err != nil || !(p >= 0 && p < 1) {
			return fmt.Errorf("--loss %s: give a fraction from 0 to below 1, as in 0.05 or 5%%", l)
		}
		plain, _ := canonicalNumber(l) // it is a number
		f.Set["loss"] = append(f.Set["loss"], plain)
	}
	key := ""
	for _, value := range f.set {
		if k, v, is := strings.Cut(value, "="); is {
			key, value = k, v
		}
		switch key {
		case "":
			return fmt.Errorf("--set %s: write KEY=A,B", value)
		case "strategy":
			f.Strategies = append(f.Strategies, value)
		default:
			f.Set[key] = append(f.Set[key], value)
		}
	}
	for _, share := range f.Fail {
		if !(share > 0 && share < 1) {
			return fmt.Errorf("--fail %v: give a fraction between 0 and 1", share)
		}
	}
	for _, d := range f.Degrees {
		if d != 0 && (d < 3 || d > 100) {
			return fmt.Errorf("--degree %d is not in 3..100, or 0 for each strategy's own", d)
		}
	}
	if f.Paper && len(f.Fail) == 0 {
		return fmt.Errorf("--paper: give the fractions of nodes that fail, as in --fail 0.8,0.95")
	}
	return cmp.Or(eachWithin("--nodes", f.Nodes, 3, 100_000), eachWithin("--repeat", []int{f.Repeat}, 1, 1000))
}

func (f *gossipFlags) measure(ctx context.Context, say func(string)) (benchTable, error) {
	f.Stop, f.Progress = interrupted(ctx), func(r bench.GossipRow) { say(r.Name()) }
	t, err := bench.Gossip(f.GossipOptions)
	t.AllMetrics = f.all
	return t, keepFinished(ctx, err, len(t.Cases))
}

// printTableWarnings prints the warnings with which the table ends, if CSV or JSON is printed in its place.
func printTableWarnings(cmd *cobra.Command, t bench.GossipTable) {
	printsTable := cmd.Flag("csv").Value.String() != stdout && cmd.Flag("json").Value.String() != stdout
	if printsTable {
		return
	}
	for _, warning := range t.Warnings() {
		printError(cmd.ErrOrStderr(), "warning: "+warning)
	}
}

// degreeRemark explains why gossip rows of this build have no counterpart, if the other side has them without a degree.
func degreeRemark(c *results.Comparison) string {
	degree := regexp.MustCompile(`/degree \d+/`)
	for _, name := range c.OnlyAfter {
		if slices.Contains(c.OnlyBefore, degree.ReplaceAllString(name, "/")) && degree.MatchString(name) {
			return "rows that were measured at different degrees are not compared: " + c.Before + " has each strategy's own, " +
				"as with --degree 0 or a single --strategy"
		}
	}
	return ""
}

// modelRemark explains why gossip rows have no counterpart, if the other side has them on another network model.
func modelRemark(c *results.Comparison) string {
	model := regexp.MustCompile(`/network [^/]+/`)
	before := map[string]bool{}
	for _, name := range c.OnlyBefore {
		before[model.ReplaceAllString(name, "/")] = true
	}
	for _, name := range c.OnlyAfter {
		if before[model.ReplaceAllString(name, "/")] {
			return "rows that were measured on different network models are not compared: use the same --set bandwidth, " +
				"congestion and transport as for " + c.Before + "; a baseline that names no network has bandwidth=off"
		}
	}
	return ""
}

// trafficRemark warns if the other side counted traffic as v0.4 did, which had no row of deliveries.
func trafficRemark(c *results.Comparison) string {
	for _, row := range c.Changes {
		run, isTraffic := strings.CutSuffix(row.Name, "/bytes per delivery")
		if isTraffic && slices.Contains(c.OnlyAfter, run+"/deliveries asked for") {
			return c.Before + " counted traffic only until the last operation was sent, so bytes and packets differ even for equal runs"
		}
	}
	return ""
}
