package main

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/external"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// checkOutputs refuses an unwritable --out or --junit, and any output that would replace an input.
func (f *runFlags) checkOutputs(jobs []job, out string, inputs []string) error {
	dirs, entries := []string{"."}, []string{results.ReportName}
	if len(jobs) > 1 {
		dirs, entries = nil, append(entries, indexName)
		for _, j := range jobs {
			dirs = append(dirs, j.folderName())
		}
	}
	for _, dir := range dirs {
		existing, _ := os.ReadDir(filepath.Join(out, dir)) // a new folder holds nothing to overwrite
		for _, e := range existing {
			if writtenByRun(e.Name()) {
				entries = append(entries, filepath.Join(dir, e.Name()))
			}
		}
	}
	return firstError(outputFolder("out", out, entries, inputs), outputFile("junit", f.junit, inputs))
}

// writtenByRun reports whether a run may write a file of this name into its folder.
func writtenByRun(name string) bool {
	return slices.Contains([]string{results.FileName, results.PlanName, results.ReportName, hashesName, external.LogName}, name) ||
		strings.HasPrefix(name, "linearizability.") || slices.Contains([]string{".recording", ".pprof"}, filepath.Ext(name))
}

// save writes a run's files, and drops the parts of its record that a batch of runs need not keep in memory.
func (f *runFlags) save(j job, o *scenarios.Outcome, out string, runs int) jobResult {
	several := runs > 1
	record := o.Record // a copy: a pointer into the outcome would keep all of it
	r := &record
	r.Source, r.Label = j.file, j.label
	d := jobResult{record: r, dir: r.Dir(out, several), replay: r.Command()}
	if d.err = r.Save(d.dir, o.Plan); d.err != nil {
		return d
	}
	if j.file != "" {
		d.replay = "lgos-sim replay " + shell.Path(d.dir)
	}
	if several {
		d.err = writeReport(filepath.Join(d.dir, results.ReportName), []*results.Record{r}, results.Decide(r.Result()))
	}
	for name, content := range o.Evidence {
		d.err = firstError(d.err, results.WriteFile(filepath.Join(d.dir, name), content))
	}
	bad := r.Grade().Outcome != results.Pass
	if o.Result != nil {
		if !several || bad {
			d.err = firstError(d.err, saveHashes(d.dir, o.Result.EventHashes))
		}
		for _, h := range slices.Sorted(maps.Keys(o.Result.Recordings)) {
			d.err = firstError(d.err, saveRecording(d.dir, o.Result.Recordings[h]))
		}
	}
	if runs > results.DetailLimit && !bad { // the batch's report does not show it in full
		for i := range r.Verdicts {
			r.Verdicts[i].Series = nil
		}
		r.Checkpoints, r.Requests = nil, results.Requests{}
	}
	return d
}

// finish decides the outcome, and shows it in the summary, JUnit, the report and the exit code.
func (f *runFlags) finish(p *printer, finished []jobResult, out string, several bool) error {
	var records []*results.Record
	var all []results.Result
	var firstErr error
	for _, d := range finished {
		all = append(all, d.result())
		if !d.panicked {
			firstErr = firstError(firstErr, d.err)
		}
		if d.record != nil {
			records = append(records, d.record)
		}
	}
	outcome := results.Decide(all...)
	missing := f.missingRuns(finished)
	if f.junit != "" {
		firstErr = firstError(firstErr, writeJUnit(f.junit, records, missing))
	}
	if len(records) > 0 {
		report := filepath.Join(out, results.ReportName)
		firstErr = firstError(firstErr, writeReport(report, records, outcome))
		if several {
			fmt.Fprintf(p, "%s %d runs: %s\n", p.mark(outcome, 7), len(records), tally(records))
			index := filepath.Join(out, indexName)
			firstErr = firstError(firstErr, writeIndex(index, finished))
			fmt.Fprintln(p, "index   "+index)
		} else {
			p.run(records[0], finished[0].replay)
			p.explainKnown("explain ", records[0], shell.Path(finished[0].dir))
			fmt.Fprintln(p, "record  "+filepath.Join(finished[0].dir, results.FileName))
			log := filepath.Join(finished[0].dir, external.LogName)
			if info, err := os.Stat(log); err == nil && info.Size() > 0 {
				fmt.Fprintln(p, "log     "+log)
			}
		}
		fmt.Fprintln(p, "report  "+report)
	}
	return firstError(firstErr, exitFor(outcome, missing.Why))
}

// runClass is the JUnit class of the command itself.
const runClass = "lgos-sim.run"

// missingRuns returns a JUnit case for the jobs that left no record. Its Why is empty if there are none.
func (f *runFlags) missingRuns(finished []jobResult) results.Case {
	c := results.Case{Class: runClass, Name: "run", Outcome: results.Unknown}
	skipped, cause, stopped := 0, "interrupted", false
	for _, d := range finished {
		switch {
		case d.err != nil && d.record == nil:
			c.Outcome, c.Why = d.result().Outcome, d.err.Error()
			return c
		case d.hung:
			cause = "a run hung and still uses a core"
		case f.stopsAfter(d):
			cause, stopped = "--fail-fast", true
		case d.skipped:
			skipped++
		}
	}
	if skipped > 0 {
		c.Why = fmt.Sprintf("%s: %d of %d runs were not started", cause, skipped, len(finished))
	}
	if stopped {
		c.Known = c.Why // skipped on request, which is no error
	}
	return c
}

func writeReport(file string, records []*results.Record, outcome results.Outcome) error {
	var b strings.Builder
	if err := results.WriteBatchReport(&b, records, outcome); err != nil {
		return err
	}
	return results.WriteFile(file, []byte(b.String()))
}

func writeJUnit(file string, records []*results.Record, missing results.Case) error {
	var suites []results.Suite
	for _, r := range records {
		suites = append(suites, results.SuiteOf(r))
	}
	if missing.Why != "" {
		suites = append(suites, results.Suite{Name: missing.Name, Cases: []results.Case{missing}})
	}
	var b strings.Builder
	if err := results.WriteSuites(&b, suites); err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}
	return results.WriteFile(file, []byte(b.String()))
}
