package main

import (
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// maxSeeds limits the seeds of --seeds and --runs.
const maxSeeds = 1_000_000

// listSeeds returns the seeds of --seeds in ascending order, each once.
func listSeeds(text string) (seeds []uint64, _ error) {
	ranges, err := quantity.Ranges(text)
	for _, r := range ranges {
		if r.Last-r.First >= uint64(maxSeeds-len(seeds)) {
			return nil, fmt.Errorf("over %d seeds; use sweep for more", maxSeeds)
		}
		for i := range r.Last - r.First + 1 {
			seeds = append(seeds, r.First+i)
		}
	}
	slices.Sort(seeds)
	return slices.Compact(seeds), err
}

// expandRuns replaces the value of --seeds with the range that --runs stands for, if that flag is given. Otherwise it points out
// that a single number is a seed here, although it is a count in ci and sweep.
func expandRuns(cmd *cobra.Command, seeds *string, first uint64, runs int) error {
	if !cmd.Flags().Changed("runs") {
		seed, err := strconv.ParseUint(*seeds, 10, 64)
		if err == nil && seed > 1 && seed <= maxSeeds {
			printError(cmd.ErrOrStderr(), fmt.Sprintf("note: --seeds %d is the one seed %[1]d; for %[1]d seeds, write --runs %[1]d", seed))
		}
		return nil
	}
	switch {
	case cmd.Flags().Changed("seeds"):
		return errors.New("--runs and --seeds both choose the seeds: remove one of them")
	case runs < 1 || runs > maxSeeds:
		return fmt.Errorf("--runs %d is not in 1..%d", runs, maxSeeds)
	case uint64(runs-1) > math.MaxUint64-first:
		return fmt.Errorf("--runs %d: there are fewer seeds from %d on; give a lower --seed", runs, first)
	}
	*seeds = fmt.Sprintf("%d..%d", first, first+uint64(runs-1))
	return nil
}

// chooseSeeds reconciles --seed, --seeds and --runs with each other, and with the arguments that have a seed of their own.
func (f *runFlags) chooseSeeds(cmd *cobra.Command, args []string) error {
	allHaveSeeds := len(args) > 0 && !slices.ContainsFunc(args, func(arg string) bool { return !hasSeed(arg) })
	for _, flag := range []string{"seed", "seeds", "runs"} {
		if allHaveSeeds && !f.all && cmd.Flags().Changed(flag) {
			return fmt.Errorf("%s already has a seed: remove --%s", args[0], flag)
		}
	}
	f.seedGiven = cmd.Flags().Changed("seed") || f.seeds != ""
	dropsSeed := cmd.Flags().Changed("seed") && f.seeds != ""
	warnOfIgnored(cmd, noEffect{dropsSeed, "seed", "beside --seeds; add it to that list, or count from it with --runs"})
	if dropsSeed && f.strict {
		return errStrictFlags
	}
	return expandRuns(cmd, &f.seeds, f.seed, f.runs)
}

const seedUsage = "seed of all random choices, in place of a scenario's own"

// countFrom returns n seeds, counting up from the first.
func countFrom(first uint64, n int) (seeds []uint64) {
	for i := range uint64(n) {
		seeds = append(seeds, first+i)
	}
	return seeds
}

// seedFor returns the seed of a scenario's run in a command that has the flag --seed.
func seedFor(cmd *cobra.Command, name string, s scenarios.Scenario, flag uint64) uint64 {
	if s.Seed != 0 && !cmd.Flags().Changed("seed") {
		return s.Seed
	}
	noteReplacedSeed(cmd.ErrOrStderr(), name, s, flag)
	return flag
}

// noteReplacedSeed says if a scenario has its own seed, and the command line chooses only others.
func noteReplacedSeed(w io.Writer, name string, s scenarios.Scenario, seeds ...uint64) {
	if s.Seed != 0 && !slices.Contains(seeds, s.Seed) {
		printError(w, fmt.Sprintf("note: %s has the seed %d, which this command replaces; a failure may show only with that seed", name, s.Seed))
	}
}
