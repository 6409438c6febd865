package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/derived"
	"github.com/lifegraph-os/lgos-sim/internal/memlimit"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// workOrder is what a valid command line asks run to do.
type workOrder struct {
	jobs   []job
	set    scenarios.Settings
	out    string
	inputs []string // the files that the jobs read
}

// prepare reads the scenarios, and checks the flags and the outputs.
func (f *runFlags) prepare(cmd *cobra.Command, args []string) (*workOrder, error) {
	if err := refuseZeroFlags(cmd, f.strict); err != nil {
		return nil, err
	}
	if _, err := f.against.pin(); err != nil {
		return nil, err
	}
	jobs, err := f.listJobs(cmd.ErrOrStderr(), args)
	if err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(args, func(arg string) bool { return !hasSeed(arg) }) && !f.all {
		for _, flag := range []string{"seed", "seeds"} {
			if cmd.Flags().Changed(flag) {
				return nil, fmt.Errorf("%s already has a seed: remove --%s", args[0], flag)
			}
		}
	}
	if f.jobs < 0 {
		return nil, fmt.Errorf("--jobs %d is negative", f.jobs)
	}
	set, err := f.settings()
	if err != nil {
		return nil, err
	}
	several := len(jobs) > 1
	if several && f.profile {
		return nil, fmt.Errorf("--profile covers the whole process: give one scenario and one seed")
	}
	out := f.out
	if out == "" {
		out = runsDir
		if !several {
			out = filepath.Join(runsDir, jobs[0].folderName())
		}
	}
	inputs := flagInputs(cmd, "against")
	for i, j := range jobs {
		anotherFile := i == 0 || j.file != jobs[i-1].file
		if j.file != "" && anotherFile {
			inputs = append(inputs, scenarioInputs(j.file)...)
		}
	}
	return &workOrder{jobs: jobs, set: set, out: out, inputs: inputs}, f.checkOutputs(jobs, out, inputs)
}

// begin prepares the work and replaces the results of an earlier run, which a killed command could not do later.
func (f *runFlags) begin(cmd *cobra.Command, args []string) (*workOrder, error) {
	stillRunning := "run is still running, or was killed" + memlimit.OfProcess().Hint()
	// Preparing may compile a node, or fail. Any other file must wait until the inputs are known.
	replaceAtOnce := holdsJUnit(f.junit)
	if replaceAtOnce {
		err := f.markUnfinished(stillRunning)
		if err != nil {
			return nil, err
		}
	}
	order, err := f.prepare(cmd, args)
	if err != nil && replaceAtOnce {
		return nil, firstError(err, f.markUnfinished(err.Error()))
	}
	if err != nil {
		return nil, err
	}
	return order, errors.Join(f.markUnfinished(stillRunning), removeEarlierRuns(order.jobs, order.out, order.inputs))
}

// markUnfinished replaces the JUnit file, if there is one, with a single error.
func (f *runFlags) markUnfinished(why string) error {
	if f.junit == "" {
		return nil
	}
	err := writeJUnit(f.junit, nil, results.Case{Class: runClass, Name: "run", Outcome: results.Unknown, Why: "unfinished: " + why})
	if err != nil {
		return fmt.Errorf("--junit %s: %w; choose another file", f.junit, cause(err))
	}
	return nil
}

// holdsJUnit reports whether a file is JUnit, and so cannot be an input.
func holdsJUnit(file string) bool {
	info, err := os.Stat(file)
	if err != nil || !info.Mode().IsRegular() {
		return false
	}
	f, err := os.Open(file)
	if err != nil {
		return false
	}
	defer f.Close()
	head, _ := io.ReadAll(io.LimitReader(f, 256))
	return bytes.HasPrefix(head, []byte("<")) && bytes.Contains(head, []byte("<testsuite"))
}

// folderName returns the name of the job's folder among those of other runs.
func (j job) folderName() string { return fmt.Sprintf("%s-%d", j.scenario.Name, j.seed) }

// removeEarlierRuns removes the results that the jobs will replace, and what was derived from them. Other runs in out stay.
func removeEarlierRuns(jobs []job, out string, inputs []string) error {
	errs := []error{derived.ClearRun(out, inputs)}
	index := filepath.Join(out, indexName)
	if exists(index) {
		errs = append(errs, derived.Remove(filepath.Join(out, results.ReportName), inputs))
	}
	if len(jobs) > 1 {
		errs = append(errs, dropFromIndex(index, jobs))
		for _, j := range jobs {
			errs = append(errs, derived.RemoveRun(filepath.Join(out, j.folderName()), inputs))
		}
	}
	return errors.Join(errs...)
}

// scenarioInputs returns a scenario's file, and the files that it mentions.
func scenarioInputs(file string) []string {
	mentioned := map[string]bool{}
	(&folderFile{path: file}).classify(mentioned)
	inputs := []string{file}
	for path := range mentioned {
		if exists(path) && !isFolder(path) {
			inputs = append(inputs, path)
		}
	}
	return inputs
}
