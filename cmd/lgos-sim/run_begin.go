package main

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/output/claim"
	"github.com/lifegraph-os/lgos-sim/internal/output/derived"
	"github.com/lifegraph-os/lgos-sim/internal/run/memlimit"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// workOrder is what a valid command line asks run to do.
type workOrder struct {
	jobs   []job
	set    scenarios.Settings
	out    string
	inputs []string // the files that the jobs read

	release func() // ends the claim on the results
}

// prepare reads the scenarios, and checks the flags and the outputs.
func (f *runFlags) prepare(cmd *cobra.Command, args []string) (*workOrder, error) {
	if err := refuseZeroFlags(cmd, f.strict); err != nil {
		return nil, err
	}
	if _, err := f.against.pin(); err != nil {
		return nil, err
	}
	if err := f.chooseSeeds(cmd, args); err != nil {
		return nil, err
	}
	jobs, err := f.listJobs(cmd.ErrOrStderr(), args)
	if err != nil {
		return nil, err
	}
	allHaveSizes := !slices.ContainsFunc(jobs, func(j job) bool { return j.nodes == 0 })
	warnOfIgnored(cmd,
		noEffect{allHaveSizes, "nodes", "because each scenario is given a size, as NAME:NODES"},
		noEffect{len(jobs) == 1 && f.jobs > 1, "jobs", "on a single run; --threads splits one over several cores"},
		noEffect{f.luck == 0, "luck", "with the value 0, which stands for the network seed that --seed gives"},
		noEffect{f.device == "cpu", "variant", "with --device cpu, which runs no shaders"},
		noEffect{f.device == "cpu", "adapter", "with --device cpu"},
		noEffect{f.maxWall < 0, "max-wall", "with a negative time"},
	)
	if f.jobs < 0 {
		return nil, fmt.Errorf("--jobs %d is negative", f.jobs)
	}
	set, err := f.settings()
	if err != nil {
		return nil, err
	}
	if err := f.reportSettings(cmd, jobs, set); err != nil {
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

// reportSettings checks --set once for each scenario and size.
func (f *runFlags) reportSettings(cmd *cobra.Command, jobs []job, set scenarios.Settings) error {
	differOnlyInSeed := func(a, b job) bool {
		return a.file == b.file && a.scenario.Name == b.scenario.Name && a.nodes == b.nodes
	}
	var refused error
	for _, j := range slices.CompactFunc(slices.Clone(jobs), differOnlyInSeed) {
		set.Seed, set.Nodes = j.seed, cmp.Or(j.nodes, f.nodes)
		refused = cmp.Or(refused, reportSettings(cmd, j.scenario, set, f.strict))
	}
	return refused
}

// begin prepares the work and replaces the results of an earlier run, which a killed command could not do later.
func (f *runFlags) begin(cmd *cobra.Command, args []string) (*workOrder, error) {
	stillRunning := "run is still running, or was killed" + memlimit.OfProcess().Hint()
	// Preparing may compile a node, or fail. Any other file must wait until the inputs are known.
	replaceAtOnce := holdsJUnit(f.junit)
	if replaceAtOnce {
		err := markJUnitUnfinished(f.junit, stillRunning)
		if err != nil {
			return nil, err
		}
	}
	order, err := f.prepare(cmd, args)
	if err == nil {
		order.release, err = claimOut(cmd, order.out, runClaim(order.jobs))
	}
	if err != nil && replaceAtOnce {
		return nil, firstError(err, markJUnitUnfinished(f.junit, err.Error()))
	}
	if err != nil {
		return nil, err
	}
	err = errors.Join(markJUnitUnfinished(f.junit, stillRunning), removeEarlierRuns(order.jobs, order.out, order.inputs))
	if err != nil {
		order.release()
	}
	return order, err
}

// runClaim returns the claim of run. Commands that each make several runs add them to one index.
func runClaim(jobs []job) claim.Claim {
	if len(jobs) == 1 {
		return claim.Claim{Own: []string{results.FileName, results.ReportName}}
	}
	c := claim.Claim{Shared: []string{indexName, results.ReportName}, Team: "run"}
	for _, j := range jobs {
		c.Own = append(c.Own, j.folderName()+"/"+results.FileName)
	}
	return c
}

// markJUnitUnfinished replaces a JUnit file, if one is named, with a single error.
func markJUnitUnfinished(file, why string) error {
	if file == "" {
		return nil
	}
	err := writeJUnit(file, nil, results.Case{Class: runClass, Name: "run", Outcome: results.Unknown, Why: "unfinished: " + why})
	if err != nil {
		return fmt.Errorf("--junit %s: %w; choose another file", file, cause(err))
	}
	return nil
}

// holdsJUnit reports whether a file is JUnit, and so cannot be an input.
func holdsJUnit(file string) bool {
	head := headOf(file)
	return bytes.HasPrefix(head, []byte("<")) && bytes.Contains(head, []byte("<testsuite"))
}

// headOf returns the beginning of a regular file, and nothing for any other.
func headOf(file string) []byte {
	info, err := os.Stat(file)
	if err != nil || !info.Mode().IsRegular() {
		return nil
	}
	f, err := os.Open(file)
	if err != nil {
		return nil
	}
	defer f.Close()
	head, _ := io.ReadAll(io.LimitReader(f, 256))
	return head
}

// folderName returns the name of the job's folder among those of other runs.
func (j job) folderName() string {
	return fmt.Sprintf("%s-%d", cmp.Or(j.label, j.scenario.Name), j.seed)
}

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
