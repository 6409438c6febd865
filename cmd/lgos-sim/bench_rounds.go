//go:build !lean

package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/quantity"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/bench"
)

// benchRounds are the flags that repeat a benchmark, to save or compare its results.
type benchRounds struct {
	save, compare string
	rounds        int
	failSlower    string
	share         float64 // failSlower, parsed
}

const (
	roundsConfidence   = 0.95
	unpairedConfidence = 0.99 // stricter, because the machine may have changed since the baseline
)

func (f *benchRounds) register(cmd *cobra.Command) {
	cmd.Flags().StringVar(&f.save, "save", "", "run several rounds and save them in `FILE` as this machine's baseline")
	cmd.Flags().StringVar(&f.compare, "compare", "", "compare with `OTHER`: a lgos-sim binary, a git revision, or a baseline")
	cmd.Flags().IntVar(&f.rounds, "rounds", 10, fmt.Sprintf("rounds per build for --save and --compare, at most %d", results.MaxRounds))
	cmd.Flags().StringVar(&f.failSlower, "fail-slower", "", "exit 1 if a time or virtual delay grows by over `PERCENT`, as in 10%")
}

// enabled validates the flags and reports whether the benchmark is to be repeated.
func (f *benchRounds) enabled(cmd *cobra.Command) (bool, error) {
	is := f.save != "" || f.compare != ""
	for _, name := range []string{"save", "compare"} {
		if cmd.Flags().Changed(name) && cmd.Flag(name).Value.String() == "" {
			return false, fmt.Errorf("--%s is empty: give a file", name)
		}
	}
	for _, name := range []string{"json", "csv", "plot", "peers", "save-profile"} {
		if is && cmd.Flags().Changed(name) {
			return false, fmt.Errorf("--%s cannot be combined with --save or --compare", name)
		}
	}
	switch {
	case !is && cmd.Flags().Changed("rounds"):
		return false, errors.New("--rounds is for --save and --compare: give one of them")
	case f.rounds < 1 || f.rounds > results.MaxRounds:
		return false, fmt.Errorf("--rounds %d is not in 1..%d", f.rounds, results.MaxRounds)
	case f.compare == "" && cmd.Flags().Changed("fail-slower"):
		return false, errors.New("--fail-slower is for --compare: give a binary or a revision to compare with")
	}
	if cmd.Flags().Changed("fail-slower") {
		share, err := parseFailSlower(f.failSlower)
		if err != nil {
			return false, err
		}
		f.share = share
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

// run repeats a benchmark, saves it if asked to, and prints the comparison.
func (f *benchRounds) run(cmd *cobra.Command, benchmark string, say func(string)) error {
	ctx := cmd.Context()
	self, err := os.Executable()
	if err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "lgos-sim-other-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	now := bench.Baseline(benchmark, time.Now().UTC().Format(time.RFC3339))
	c := results.Comparison{Benchmark: benchmark, After: "this build", Confidence: roundsConfidence}
	o := bench.Rounds{Benchmark: benchmark, Args: forwardedFlags(cmd), Binaries: []string{self}, N: f.rounds, Progress: say}
	other, err := f.resolveOther(ctx, dir, &c, &now, say)
	if err != nil {
		return interruptedOr(ctx, err)
	}
	var baselines *results.Baselines
	if f.save != "" { // detect an unreadable file before measuring
		if baselines, err = results.LoadBaselines(f.save, true); err != nil {
			return fmt.Errorf("--save %w", err)
		}
	}
	before := []results.Measure(nil)
	if other.rows != nil {
		before = other.rows
		o.Saved = other.rows
	} else if f.compare != "" {
		o.Binaries = []string{other.binary, self}
	}
	o.First = func(rows []results.Measure) error {
		if least := c.Least(rows); f.failSlower != "" && f.rounds < least {
			return fmt.Errorf("--rounds %d is too few to detect a slowdown among this many rows: give --rounds %d or more, or fewer rows", f.rounds, least)
		}
		return nil
	}
	rows, err := o.Repeat(ctx)
	if err != nil {
		return interruptedOr(ctx, err)
	}
	now.Rows = rows[len(rows)-1]
	p := newPrinter(cmd.OutOrStdout())
	if f.save != "" {
		baselines.Put(now)
		if err := baselines.Save(f.save); err != nil {
			return err
		}
		p.row("saved   ", fmt.Sprintf("%d rows of %s, %d rounds each, in %s", len(now.Rows), benchmark, f.rounds, f.save))
	}
	if f.compare == "" {
		return nil
	}
	if len(rows) == 2 {
		before = rows[0]
	}
	err = c.Compare(before, now.Rows)
	if remark := cmp.Or(degreeRemark(&c), modelRemark(&c), trafficRemark(&c)); remark != "" {
		if c.Remarks = append(c.Remarks, remark); err != nil {
			err = fmt.Errorf("%w; %s", err, remark)
		}
	}
	if err != nil {
		return err
	}
	how := fmt.Sprintf("%d rounds each, interleaved", f.rounds)
	if !c.Paired {
		how = fmt.Sprintf("%d rounds", f.rounds)
	}
	p.row(fmt.Sprintf("%-7s ", benchmark), fmt.Sprintf("%s, against %s: %s, load %.1f", c.After, c.Before, how, now.Load))
	fmt.Fprint(p, &c)
	slower := append(c.SlowerThan(f.share), bench.LongerDelays(before, now.Rows, f.share)...)
	if f.failSlower != "" && len(slower) > 0 {
		return exit{exitFail, fmt.Sprintf("slower by more than %s: %s", f.failSlower, strings.Join(slower, ", "))}
	}
	return nil
}

// otherBuild is what to compare with: a binary, or previously measured rows.
type otherBuild struct {
	binary string
	rows   []results.Measure
}

// resolveOther resolves --compare and configures the comparison to match.
func (f *benchRounds) resolveOther(ctx context.Context, dir string, c *results.Comparison, now *results.Baseline, say func(string)) (otherBuild, error) {
	if f.compare == "" {
		return otherBuild{}, nil
	}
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
	if f.failSlower != "" {
		return otherBuild{}, errors.New("--fail-slower needs interleaved rounds, and a baseline has none: compare with a binary or a revision")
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

// forwardedFlags returns the flags that select what is measured, as arguments for the child process.
func forwardedFlags(cmd *cobra.Command) (args []string) {
	for _, name := range []string{"hosts", "load", "nodes", "loss", "seed", "strategy", "set", "fail", "paper", "degree", "scenario", "curve", "repeat", "all-checkers", "kernel", "device", "size", "browser", "check", "target"} {
		flag := cmd.Flag(name)
		if flag == nil || !flag.Changed {
			continue
		}
		value := flag.Value.String()
		if list, ok := flag.Value.(interface{ GetSlice() []string }); ok {
			value = strings.Join(list.GetSlice(), ",")
		}
		args = append(args, "--"+name+"="+value)
	}
	return args
}

func interruptedOr(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return exit{exitNotGreen, "interrupted"}
	}
	return err
}
