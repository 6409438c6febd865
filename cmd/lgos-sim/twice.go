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

	"github.com/lifegraph-os/lgos-sim/internal/run/inorder"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

type twiceFlags struct {
	seed                 uint64
	nodes, workers, jobs int
	set                  []string
	device, reuse        string
	judge                bool
	against              againstFlags
}

func newTwice() *cobra.Command {
	f := &twiceFlags{}
	cmd := &cobra.Command{
		Use:   "twice NAME|FILE…",
		Short: "Check determinism: run a scenario in two processes and compare",
		Long: `Run each scenario in two processes, one with the sequential engine and one with the parallel
engine, and compare their digests, plans, counters and verdicts. Exits 1 if they differ. It also
prints the outcome of the run, which decides the exit code only with --judge.

With --reuse FOLDER, a record in FOLDER/NAME-SEED with the same number of nodes takes the place of
the first process. This build must have saved it, with run and without --workers.`,
		Args: cobra.MinimumNArgs(1),
		RunE: f.run,
	}
	cmd.Flags().Uint64Var(&f.seed, "seed", 1, seedUsage)
	cmd.Flags().IntVar(&f.nodes, "nodes", 0, "number of nodes (default: the scenario's)")
	cmd.Flags().IntVar(&f.workers, "workers", 2, "threads of the second process; 0 uses the sequential engine")
	cmd.Flags().StringArrayVar(&f.set, "set", nil, "override a setting, as `KEY=VALUE`")
	cmd.Flags().StringVar(&f.device, "device", "cpu", "device for compute jobs: cpu, webgpu or auto")
	cmd.Flags().StringVar(&f.reuse, "reuse", "", "take the sequential runs from `FOLDER`, where it has them")
	f.against.add(cmd.Flags())
	cmd.Flags().BoolVar(&f.judge, "judge", false, "also exit as run does if the outcome is not the expected one")
	addJobs(cmd, &f.jobs, "scenarios, each with two processes")
	return cmd
}

// twoRuns is one scenario's two runs.
type twoRuns struct {
	job
	line    []string // the arguments of both processes
	folders [2]string
	records [2]*results.Record
}

func (f *twiceFlags) run(cmd *cobra.Command, args []string) error {
	dir, err := os.MkdirTemp("", "lgos-sim-twice-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	pairs, err := f.listPairs(cmd, args, dir)
	if err != nil {
		return err
	}
	p := newPrinter(cmd.OutOrStdout())
	var counted []results.Result
	message := "a run did not have the expected outcome"
	for pair, err := range inorder.Map(pairs, f.jobs, func(pair twoRuns) (twoRuns, error) { return f.runBoth(cmd.Context(), pair) }) {
		if err != nil {
			return err
		}
		r := pair.records[0]
		if why := recordDifference(r, pair.records[1]); why != "" {
			p.row(fmt.Sprintf("%s %-18s ", p.mark(results.Fail, 7), pair.scenario.Name), why+firstDifferingStep(pair.folders))
			counted = append(counted, results.Result{Outcome: results.Fail})
			message = "the two processes gave different results"
			continue
		}
		result := r.Result()
		p.row(fmt.Sprintf("%s %-18s ", p.mark(results.Decide(result), 7), pair.scenario.Name), describeAgreement(r))
		if r.Grade().Outcome != results.Pass {
			fmt.Fprintln(p, "        replay  "+r.Command())
		}
		if !f.judge && r.Problem.Code != results.Unmixed { // an unmixed run did not compare what was asked for
			result = results.Result{Outcome: results.Pass}
		}
		counted = append(counted, result)
	}
	return exitFor(results.Decide(counted...), message)
}

// listPairs checks the flags, and reads the scenarios. Their runs will be saved in dir.
func (f *twiceFlags) listPairs(cmd *cobra.Command, args []string, dir string) (pairs []twoRuns, err error) {
	if err := checkWorkers(scenarios.Settings{Workers: f.workers}); err != nil {
		return nil, err
	}
	if _, err := f.against.pin(); err != nil {
		return nil, err
	}
	if f.reuse != "" && !isFolder(f.reuse) {
		return nil, fmt.Errorf("--reuse %s: there is no such folder; give the --out of an earlier run of several scenarios", f.reuse)
	}
	settings := scenarios.Settings{Nodes: f.nodes}
	settings.Set, err = parseSet(f.set)
	if err != nil {
		return nil, err
	}
	f.against.apply(&settings)
	for i, name := range args {
		s, err := findScenario(name)
		err = cmp.Or(err, scenarios.CheckExec(s))
		if err != nil {
			return nil, err
		}
		settings.Seed = seedFor(cmd, name, s, f.seed)
		warnOfSettings(cmd, s, settings)
		pair := twoRuns{job: job{scenario: s, seed: settings.Seed}}
		pair.line = []string{"run", name, "--seed", strconv.FormatUint(pair.seed, 10), "--nodes", strconv.Itoa(f.nodes), "--device", f.device}
		pair.line = slices.Concat(pair.line, f.against.args(), execArgs())
		for _, kv := range f.set {
			pair.line = append(pair.line, "--set", kv)
		}
		for k := range pair.folders {
			pair.folders[k] = filepath.Join(dir, fmt.Sprintf("%d-%d", i, k))
		}
		pairs = append(pairs, pair)
	}
	return pairs, nil
}

// runBoth returns a pair with its records.
func (f *twiceFlags) runBoth(ctx context.Context, pair twoRuns) (_ twoRuns, err error) {
	saved := filepath.Join(f.reuse, pair.folderName())
	if f.reuse != "" {
		pair.records[0], err = savedRun(saved, cmp.Or(f.nodes, pair.scenario.Nodes))
		if err != nil {
			return pair, err
		}
	}
	reused := pair.records[0] != nil
	var errs [2]error
	var both sync.WaitGroup
	for k := range pair.records {
		if k == 0 && reused {
			pair.folders[0] = saved
			continue
		}
		line := append(slices.Clone(pair.line), "--workers", strconv.Itoa(k*f.workers))
		both.Go(func() { pair.records[k], errs[k] = runSubprocess(ctx, pair.folders[k], 1+k*max(1, f.workers-1), line) })
	}
	both.Wait()
	err = cmp.Or(errs[:]...)
	if err == nil && reused {
		err = checkSameRun(saved, pair.records[0], pair.records[1])
	}
	return pair, err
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
