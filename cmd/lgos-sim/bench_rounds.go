//go:build !lean

package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
	"github.com/lifegraph-os/lgos-sim/internal/measure/gate"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/bench"
)

// benchRounds are the flags that repeat a benchmark, to save or compare its results.
type benchRounds struct {
	save, compare string
	rounds        int
	failSlower    string
	limit         *float64 // failSlower, parsed; nil without it
}

// unpairedConfidence is stricter than that of interleaved rounds, because the machine may have changed since the baseline.
const unpairedConfidence = 0.99

func (f *benchRounds) register(cmd *cobra.Command) {
	cmd.Flags().StringVar(&f.save, "save", "", "run several rounds and save them in `FILE` as this machine's baseline")
	cmd.Flags().StringVar(&f.compare, "compare", "", "compare with `OTHER`: a lgos-sim binary, a git revision, a release\nor a baseline")
	cmd.Flags().IntVar(&f.rounds, "rounds", 10, fmt.Sprintf("rounds per build for --save and --compare, each with new seeds;\nat most %d", results.MaxRounds))
	cmd.Flags().StringVar(&f.failSlower, "fail-slower", "", "exit 1 if times, delays or bytes grow by over `PERCENT`, as in 10%,\nand 2 if up to four times the rounds leave that open")
}

// enabled validates the flags and reports whether the benchmark is to be repeated.
func (f *benchRounds) enabled(cmd *cobra.Command) (bool, error) {
	is := f.save != "" || f.compare != ""
	for _, name := range []string{"save", "compare"} {
		if cmd.Flags().Changed(name) && cmd.Flag(name).Value.String() == "" {
			return false, fmt.Errorf("--%s is empty: give a file", name)
		}
	}
	for _, name := range refusedFlags {
		if is && cmd.Flags().Changed(name) {
			return false, fmt.Errorf("--%s cannot be combined with --save or --compare", name)
		}
	}
	switch {
	case f.save != "" && f.compare == "" && cmd.Flags().Changed("plot"):
		return false, errors.New("--plot cannot be combined with --save alone: add --compare, or plot saved baselines with trend")
	case !is && cmd.Flags().Changed("rounds"):
		return false, errors.New("--rounds is for --save and --compare: give one of them")
	case f.rounds < 1 || f.rounds > results.MaxRounds:
		return false, fmt.Errorf("--rounds %d is not in 1..%d", f.rounds, results.MaxRounds)
	case f.compare == "" && cmd.Flags().Changed("fail-slower"):
		return false, errors.New("--fail-slower is for --compare: give a binary, a revision or a baseline to compare with")
	}
	if cmd.Flags().Changed("fail-slower") {
		share, err := parseFailSlower(f.failSlower)
		if err != nil {
			return false, err
		}
		f.limit = &share
	}
	return is, nil
}

// parseFailSlower reads the value of --fail-slower as a share.
func parseFailSlower(text string) (float64, error) {
	share, err := quantity.Number(text)
	_, isPercent := quantity.CutPercent(text)
	isAmbiguous := !isPercent && share >= 1 // 5 may mean 5%
	if err != nil || isAmbiguous || !(share >= 0 && share < 10) {
		return 0, fmt.Errorf("--fail-slower %s: write a percentage such as 10%%, or a fraction below 1", text)
	}
	return share, nil
}

// benchExecutable returns this build's binary. A test replaces it to see what a round is given.
var benchExecutable = os.Executable

// run repeats a benchmark, saves it if asked to, and prints the comparison.
func (f *benchRounds) run(cmd *cobra.Command, benchmark string, plot *benchPlot, say func(string)) error {
	warnOfUnforwardedFlags(cmd)
	scenario, err := scenarioHash(cmd)
	if err != nil {
		return err
	}
	var baselines *results.Baselines
	if f.save != "" { // detect an unreadable file before measuring
		if baselines, err = results.LoadBaselines(f.save, true); err != nil {
			return fmt.Errorf("--save %w", err)
		}
	}
	now := bench.Baseline(benchmark, time.Now().UTC().Format(time.RFC3339))
	c, err := f.measure(cmd, &now, scenario, say)
	if errors.Is(err, bench.ErrMismatch) {
		return exit{exitFail, err.Error()}
	}
	if err != nil {
		return interruptedOr(cmd.Context(), err)
	}
	p := newPrinter(cmd.OutOrStdout())
	var verdict error
	if f.compare != "" {
		verdict = f.report(p, c, plot, now.Load)
	}
	switch {
	case f.save == "":
		return verdict
	case verdict != nil && overwritten(f.save, []string{f.compare}) != "": // a retry would compare this build with itself, and pass
		p.row("kept    ", "the baseline in "+f.save+", since this build did not pass; to accept its figures, give --save alone")
		return verdict
	}
	saved := c.series.Measured(len(c.series.Binaries) - 1)
	saved.Scenario = scenario
	now.Rows = saved.Flatten()
	baselines.Put(now)
	err = baselines.Save(f.save)
	if err != nil {
		return err
	}
	p.row("saved   ", fmt.Sprintf("%d rows of %s, %d rounds each, in %s", len(now.Rows), benchmark, c.series.Len(), f.save))
	return verdict
}

// report prints and plots a comparison, and returns the exit of the gate.
func (f *benchRounds) report(p *printer, c *benchComparison, plot *benchPlot, load float64) error {
	err := c.compareRows()
	if err != nil {
		return err
	}
	c.print(p, load)
	err = plot.write(c.result(load))
	if err != nil || f.limit == nil {
		return err
	}
	return c.verdict(f.failSlower)
}

// measure runs the rounds of this build, and those of the other unless it is a baseline. scenario is the hash of --scenario.
func (f *benchRounds) measure(cmd *cobra.Command, now *results.Baseline, scenario string, say func(string)) (*benchComparison, error) {
	ctx := cmd.Context()
	self, err := benchExecutable()
	if err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp("", "lgos-sim-other-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	s := &bench.Series{Rounds: bench.Rounds{Benchmark: now.Benchmark, Args: forwardedFlags(cmd), Binaries: []string{self}, Progress: say}}
	s.Seed, s.Stride = seedsOf(cmd)
	c := &benchComparison{series: s, gate: gate.Gate{Limit: f.limit}}
	c.Comparison = results.Comparison{Benchmark: now.Benchmark, After: "this build", Confidence: gate.Confidence}
	if f.compare == "" {
		return c, s.Extend(ctx, f.rounds)
	}
	other, err := f.resolveOther(ctx, dir, &c.Comparison, now, say)
	if err != nil {
		return nil, err
	}
	if other.binary != "" {
		s.Binaries = []string{other.binary, self}
		s.First = func(rows []results.Measure) error {
			if least := c.Least(rows); f.limit != nil && f.rounds < least {
				return fmt.Errorf("--rounds %d is too few to detect a slowdown among this many rows: give --rounds %d or more, or fewer rows", f.rounds, least)
			}
			return nil
		}
	} else if err := f.useBaseline(c, bench.SplitSaved(other.rows), scenario); err != nil {
		return nil, err
	}
	err = s.Extend(ctx, f.rounds)
	if err != nil {
		return nil, err
	}
	return c, c.runGate(ctx)
}

// useBaseline makes saved rows the other side of a comparison, unless they cannot answer what was asked.
func (f *benchRounds) useBaseline(c *benchComparison, saved bench.SavedRows, scenario string) error {
	switch {
	case f.limit != nil && len(saved.Costs) == 0:
		return errors.New("--fail-slower needs interleaved rounds for times, and this baseline has no virtual delay or count of bytes: compare with a binary or a revision")
	case scenario == "":
	case saved.Scenario == "":
		c.Remarks = append(c.Remarks, "the baseline has no hash of a scenario, so an edit of the file would pass for a change of the build; save it again")
	case saved.Scenario != scenario:
		return fmt.Errorf("--compare %s was measured with another scenario, or before --scenario or its data was edited: "+
			"save the baseline again, or compare with a binary or a revision", f.compare)
	}
	c.baseline = &saved
	c.series.Saved = saved.Rows
	return nil
}

// otherBuild is what to compare with: a binary, or previously measured rows.
type otherBuild struct {
	binary string
	rows   []results.Measure
}

// resolveOther resolves --compare and configures the comparison to match.
func (f *benchRounds) resolveOther(ctx context.Context, dir string, c *results.Comparison, now *results.Baseline, say func(string)) (otherBuild, error) {
	c.Before, c.Paired = f.compare, true
	info, err := os.Stat(f.compare)
	if err != nil {
		binary, commit, err := bench.BuildRevision(ctx, f.compare, dir)
		if err != nil {
			return otherBuild{}, err
		}
		say("built " + f.compare)
		if !strings.HasPrefix(commit, f.compare) {
			c.Before += " (" + commit[:7] + ")"
		}
		return otherBuild{binary: binary}, nil
	}
	if !info.Mode().IsRegular() {
		return otherBuild{}, fmt.Errorf("--compare %s is not a regular file: give a lgos-sim binary, a git revision or a baseline", f.compare)
	}
	if info.Mode()&0o111 != 0 {
		binary, err := filepath.Abs(f.compare) // so that a bare name is not looked up in PATH
		return otherBuild{binary: binary}, err
	}
	head := make([]byte, 4)
	if file, err := os.Open(f.compare); err == nil {
		_, _ = file.Read(head) // LoadBaselines reports read errors
		file.Close()
	}
	if bytes.Equal(head, []byte("\x7fELF")) {
		return otherBuild{}, fmt.Errorf("--compare %s is not executable: chmod +x it", f.compare)
	}
	list, err := results.LoadBaselines(f.compare, false)
	if err != nil {
		return otherBuild{}, fmt.Errorf("--compare %w", err)
	}
	saved := list.Find(now)
	if saved == nil {
		return otherBuild{}, fmt.Errorf("--compare %s has no baseline of %s", f.compare, now.Benchmark)
	}
	c.Against(saved, now)
	c.Confidence = unpairedConfidence
	return otherBuild{rows: saved.Rows}, nil
}

func interruptedOr(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return exit{exitNotGreen, "interrupted"}
	}
	return err
}
