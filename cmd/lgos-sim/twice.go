package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func newTwice() *cobra.Command {
	var seed uint64
	var nodes, workers int
	var set []string
	var device, reuse string
	var judge bool
	var against againstFlags
	cmd := &cobra.Command{
		Use:   "twice NAME|FILE…",
		Short: "Check determinism: run a scenario in two processes and compare",
		Long: `Run each scenario in two processes, one with the sequential engine and one with the parallel
engine, and compare their digests, plans, counters and verdicts. Exits 1 if they differ. It also
prints the outcome of the run, which decides the exit code only with --judge.

With --reuse FOLDER, a record in FOLDER/NAME-SEED with the same number of nodes takes the place of
the first process. This build must have saved it, with run and without --workers.`,
		Args: cobra.MinimumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := checkWorkers(scenarios.Settings{Workers: workers}); err != nil {
				return err
			}
			if _, err := against.pin(); err != nil {
				return err
			}
			if reuse != "" && !isFolder(reuse) {
				return fmt.Errorf("--reuse %s: there is no such folder; give the --out of an earlier run of several scenarios", reuse)
			}
			overrides, err := parseSet(set)
			if err != nil {
				return err
			}
			settings := scenarios.Settings{Seed: seed, Nodes: nodes, Set: overrides}
			against.apply(&settings)
			dir, err := os.MkdirTemp("", "lgos-sim-twice-")
			if err != nil {
				return err
			}
			defer os.RemoveAll(dir)
			p := newPrinter(cmd.OutOrStdout())
			var counted []results.Result
			message := ""
			for i, name := range args {
				s, err := findScenario(name)
				err = cmp.Or(err, scenarios.CheckExec(s))
				if err != nil {
					return err
				}
				seed := seedFor(cmd, name, s, seed)
				settings.Seed = seed
				warnOfSettings(cmd, s, settings)
				flags := []string{"run", name, "--seed", strconv.FormatUint(seed, 10), "--nodes", strconv.Itoa(nodes), "--device", device}
				flags = slices.Concat(flags, against.args(), execArgs())
				for _, kv := range set {
					flags = append(flags, "--set", kv)
				}
				var records [2]*results.Record
				var folders [2]string
				var errs [2]error
				var both sync.WaitGroup
				folders[0] = filepath.Join(reuse, job{scenario: s, seed: seed}.folderName())
				if reuse != "" {
					records[0], err = savedRun(folders[0], cmp.Or(nodes, s.Nodes))
					if err != nil {
						return err
					}
				}
				reused := records[0] != nil
				for k := range records {
					if k == 0 && reused {
						continue
					}
					folders[k] = filepath.Join(dir, fmt.Sprintf("%d-%d", i, k))
					line := append(slices.Clone(flags), "--workers", strconv.Itoa(k*workers))
					both.Go(func() { records[k], errs[k] = runSubprocess(cmd.Context(), folders[k], 1+k*max(1, workers-1), line) })
				}
				both.Wait()
				if err := cmp.Or(errs[:]...); err != nil {
					return err
				}
				if reused {
					if err := checkSameRun(folders[0], records[0], records[1]); err != nil {
						return err
					}
				}
				if why := recordDifference(records[0], records[1]); why != "" {
					p.row(fmt.Sprintf("%s %-18s ", p.mark(results.Fail, 7), s.Name), why+firstDifferingStep(folders))
					counted = append(counted, results.Result{Outcome: results.Fail})
					message = "the two processes gave different results"
					continue
				}
				result := records[0].Result()
				p.row(fmt.Sprintf("%s %-18s ", p.mark(results.Decide(result), 7), s.Name), describeAgreement(records[0]))
				if records[0].Grade().Outcome != results.Pass {
					fmt.Fprintln(p, "        replay  "+records[0].Command())
				}
				if !judge && records[0].Problem.Code != results.Unmixed { // an unmixed run did not compare what was asked for
					result = results.Result{Outcome: results.Pass}
				}
				counted = append(counted, result)
			}
			return exitFor(results.Decide(counted...), cmp.Or(message, "a run did not have the expected outcome"))
		},
	}
	cmd.Flags().Uint64Var(&seed, "seed", 1, seedUsage)
	cmd.Flags().IntVar(&nodes, "nodes", 0, "number of nodes (default: the scenario's)")
	cmd.Flags().IntVar(&workers, "workers", 2, "threads of the second process; 0 uses the sequential engine")
	cmd.Flags().StringArrayVar(&set, "set", nil, "override a setting, as `KEY=VALUE`")
	cmd.Flags().StringVar(&device, "device", "cpu", "device for compute jobs: cpu, webgpu or auto")
	cmd.Flags().StringVar(&reuse, "reuse", "", "take the sequential runs from `FOLDER`, where it has them")
	against.add(cmd.Flags())
	cmd.Flags().BoolVar(&judge, "judge", false, "also exit as run does if the outcome is not the expected one")
	return cmd
}

// savedRun returns the record in a folder, or nil if there is none with that number of nodes.
func savedRun(folder string, nodes int) (*results.Record, error) {
	if !exists(filepath.Join(folder, results.FileName)) {
		return nil, nil
	}
	r, err := results.Load(folder)
	if err != nil || r.Nodes != nodes {
		return nil, err
	}
	return r, nil
}

// checkSameRun refuses a saved record of another build or command line, since comparing it would say nothing about determinism.
func checkSameRun(folder string, saved, fresh *results.Record) error {
	switch {
	case saved.Build != fresh.Build:
		return fmt.Errorf("--reuse: another build saved %s; run the scenario again, or remove --reuse", folder)
	case saved.Command() != fresh.Command():
		return fmt.Errorf("--reuse: %s is the record of %q, not of %q; give the same flags, or remove --reuse", folder, saved.Command(), fresh.Command())
	}
	return nil
}

// describeAgreement describes a run on which both processes agree.
func describeAgreement(r *results.Record) string {
	g := r.Grade()
	switch {
	case g.Outcome == results.Pass:
		return fmt.Sprintf("same digest %s, %s events", r.Digest, results.Integer(r.Events))
	case r.Broke != "":
		why, _, _ := strings.Cut(r.Broke, "\n") // a stack trace may follow
		return fmt.Sprintf("same digest, and the run broke: %s", why)
	}
	return fmt.Sprintf("same digest, and %s: %s", g.Outcome, results.Attribute(g.Name, g.Why))
}

// runSubprocess runs the command in a separate process with the given GOMAXPROCS and loads its record. A run that does
// not pass is not an error.
func runSubprocess(ctx context.Context, out string, procs int, flags []string) (*results.Record, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	c := exec.CommandContext(ctx, self, append(flags, "--out", out)...)
	c.Env = append(os.Environ(), fmt.Sprintf("GOMAXPROCS=%d", procs))
	c.Cancel = func() error { return c.Process.Signal(os.Interrupt) }
	var output bytes.Buffer
	c.Stdout, c.Stderr = &output, &output
	err = c.Run()
	var ended *exec.ExitError
	if err != nil && (!errors.As(err, &ended) || ended.ExitCode() == exitUsage || ended.ExitCode() < 0) {
		return nil, fmt.Errorf("%w\n%s", err, output.Bytes())
	}
	record, loadErr := results.Load(out)
	if loadErr != nil && ended != nil { // as after a panic of the simulator itself
		return nil, exit{ended.ExitCode(), "the run broke and left no record\n" + output.String()}
	}
	return record, loadErr
}

// firstDifferingStep says, after a semicolon, where the events of two saved runs first differ. It returns "" if their hashes
// do not show that.
func firstDifferingStep(folders [2]string) string {
	a, errA := loadHashes(folders[0])
	b, errB := loadHashes(folders[1])
	if errA != nil || errB != nil || len(a.List) == 0 || len(b.List) == 0 {
		return ""
	}
	h, ok := a.FirstDifference(b)
	if !ok {
		return ""
	}
	return "; " + describeDifference(h, max(a.Stride, b.Stride))
}

// recordDifference describes the first difference between two records that must be equal, or returns "".
func recordDifference(a, b *results.Record) string {
	switch {
	case a.Broke != "" && a.Broke == b.Broke && a.Digest != b.Digest: // parallel workers finish their window after an abort
		return "both runs aborted: " + a.Broke
	case a.Digest != b.Digest:
		if period, differs := firstDivergence(a.Checkpoints, b); differs {
			return fmt.Sprintf("digests %.12s and %.12s; they diverge %v", a.Digest, b.Digest, period)
		}
		return fmt.Sprintf("digests %.12s and %.12s", a.Digest, b.Digest)
	case a.Plan.SHA256 != b.Plan.SHA256:
		return "same digest, different plans"
	case a.Events != b.Events:
		return fmt.Sprintf("same digest, %d and %d events", a.Events, b.Events)
	case !reflect.DeepEqual([]any{a.Ledger, a.Faults, a.Traffic}, []any{b.Ledger, b.Faults, b.Traffic}):
		return "same digest, different counters"
	}
	for i, v := range a.Verdicts {
		if w := b.Verdicts[i]; !reflect.DeepEqual(v, w) {
			return fmt.Sprintf("same digest, but %s says %q and %q", v.Checker, v.Why, w.Why)
		}
	}
	return ""
}
