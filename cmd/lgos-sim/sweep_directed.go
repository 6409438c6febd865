//go:build !lean

package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/output/derived"
	"github.com/lifegraph-os/lgos-sim/internal/output/triage"
	"github.com/lifegraph-os/lgos-sim/internal/source/gotest"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// unreachedShown is the most places of unreached lines, and the most untested expressions, that a directed sweep prints.
const unreachedShown = 50

// probes reports whether the sweep runs in a build with probes, instead of in workers.
func (f *sweepFlags) probes() bool { return f.directed || f.corpus != "" }

// checkProbed refuses what only an ordinary sweep can do.
func (f *sweepFlags) checkProbed(cmd *cobra.Command, args []string) error {
	switch {
	case cmd.Flags().Changed("since") && !f.directed:
		return errors.New("--since needs --directed")
	case f.skipTests && !f.directed:
		return errors.New("--skip-tests needs --directed")
	case !f.probes():
		return nil
	case f.since == "":
		return errors.New("--since is empty: give a git revision")
	case !f.directed && (f.focused || len(f.themes) > 0):
		return errors.New("a corpus has no focused runs: remove --focused and --theme")
	case len(args) > 0:
		return errors.New("--directed and --corpus use generated runs: remove the names")
	}
	for _, name := range []string{"only", "resume", "history", "nats", "replicas", "fresh", "repeat", "strict"} {
		if cmd.Flags().Changed(name) {
			return fmt.Errorf("--%s does not work with --directed or --corpus: remove it", nameAsGiven(cmd, name))
		}
	}
	return checkCorpus(f.corpus, f.directed)
}

// checkCorpus checks the folder of --corpus, if it is to be filled.
func checkCorpus(folder string, onlyRead bool) error {
	if onlyRead {
		return nil
	}
	return outputFolder("corpus", folder, nil, nil)
}

// runProbed searches where the node was edited until a run fails, or else fills the corpus.
func (f *sweepFlags) runProbed(ctx context.Context, p *printer, o *search.SweepOptions) error {
	err := outputFolder("out", f.out, []string{results.ReportName}, o.InputFiles)
	if err == nil {
		err = derived.Remove(filepath.Join(f.out, results.ReportName), nil)
	}
	if err != nil {
		return err
	}
	options := search.DirectedOptions{Swarm: o.Swarm, Corpus: f.corpus, Jobs: o.Jobs, Say: func(what string) { p.row("note    ", what) }}
	flag, aim := "--corpus", "for the corpus "+f.corpus
	if f.directed {
		options.Since = f.since
		flag, aim = "--directed", "directed at the changes since "+f.since
	}
	fmt.Fprintf(p, "sweep of generated scenarios, %s · seed %d\n  building probes…\n", aim, f.seed)
	d, err := search.NewDirector(ctx, options)
	switch {
	case ctx.Err() != nil && err != nil:
		return exitFor(results.Unknown, "interrupted")
	case err != nil:
		return fmt.Errorf("%s: %w", flag, err)
	}
	defer d.Close()
	tests := f.shortTests(ctx, p, d)
	var unsaved error
	var findings []triage.Finding
	var failed *search.DirectedRun // the last
	bounds := search.DirectedSearch{Runs: o.Runs, For: o.For, Ahead: o.Ahead, Limits: o.Limits}
	bounds.Found = func(run *search.DirectedRun) bool {
		var finding triage.Finding
		finding, unsaved = f.reportDirected(ctx, p, d, run)
		findings, failed = append(findings, finding), run
		return unsaved == nil && !f.directed && !f.failFast
	}
	lastProgress := time.Now()
	bounds.Tick = func() {
		if time.Since(lastProgress) > 20*time.Second {
			lastProgress = time.Now()
			fmt.Fprintf(p, "        %s runs\n", results.Integer(d.Summary().Runs))
		}
	}
	err = d.Search(ctx, bounds)
	if err != nil || unsaved != nil {
		return errors.Join(err, unsaved)
	}
	s := d.Summary()
	outcome, why := probedOutcome(&s, ctx.Err() != nil)
	if tests.Failed() {
		outcome, why = results.Fail, ""
	}
	var evidence directedEvidence
	if f.directed && failed != nil {
		temp, err := os.MkdirTemp("", "lgos-sim-before-")
		if err != nil {
			return err
		}
		defer os.RemoveAll(temp)
		evidence = f.findCause(ctx, p, d, failed, &findings[len(findings)-1], temp)
	}
	page := f.directedPage(&s, findings, outcome, why)
	if tests.Failed() {
		page.Warnings = append(page.Warnings, "Short tests: "+tests.String()+".")
	}
	unwritten := page.Coverage.AddDirectedWarnings(&s, f.directedCommand, func(rule string) string {
		return filepath.Join(f.out, fmt.Sprintf("directed-%d-warning-%s", f.seed, rule))
	})
	unwritten = firstError(unwritten, f.writePage(ctx, p, page, o.Limits, evidence))
	p.ruleWarnings(&page.Coverage)
	f.printProbed(p, &s, tests, outcome)
	return firstError(unwritten, exitFor(outcome, why))
}

// shortTests runs and prints those of the changed packages. The search follows even if they fail, since it may add a run to replay.
func (f *sweepFlags) shortTests(ctx context.Context, p *printer, d *search.Director) *gotest.Result {
	if !f.directed || f.skipTests {
		return nil
	}
	tests := d.RunShortTests(ctx)
	if tests != nil {
		p.row("tests   ", tests.String())
		fmt.Fprint(p, tests.Details())
	}
	return tests
}

// directedCommand returns the command that repeats a run of a directed search from its recipe.
func (f sweepFlags) directedCommand(run *search.DirectedRun) string {
	f.seed, f.generator = run.SweepSeed, run.Generator
	return "lgos-sim " + shell.Join(f.replayArgs(nil, run.Recipe))
}

// reportDirected saves and prints a failing run, and describes it for the page.
func (f *sweepFlags) reportDirected(ctx context.Context, p *printer, d *search.Director, run *search.DirectedRun) (triage.Finding, error) {
	fmt.Fprintf(p, "%s run %-5d nodes %d\n", p.mark(results.Fail, 7), run.Number, run.Record.Nodes)
	kind := search.Failures(run.Record)[0]
	p.row("        ", results.Attribute(kind.Checker, kind.Why(run.Record)))
	p.row("        from    ", run.Name)
	dir := filepath.Join(f.out, fmt.Sprintf("directed-%d-run-%d", f.seed, run.Number))
	err := derived.RemoveRun(dir, nil)
	if err == nil {
		err = run.Record.Save(dir, run.Plan)
	}
	if err != nil {
		return triage.Finding{}, err
	}
	fmt.Fprintln(p, "        replay  lgos-sim replay "+shell.Path(filepath.Join(dir, results.PlanName)))
	finding := f.directedFinding(run, filepath.Base(dir))
	if !d.Confirm(ctx, run) {
		finding.Unexplained = "this binary behaves differently from the working folder: run make build before you replay or shrink the plan"
		p.row("note    ", finding.Unexplained)
	}
	return finding, nil
}

// probedOutcome returns the outcome of a sweep with probes, and the reason if that is neither a pass nor a failure.
func probedOutcome(s *search.DirectedSummary, interrupted bool) (_ results.Outcome, why string) {
	switch {
	case s.Tally[results.Fail] > 0:
		return results.Fail, ""
	case interrupted:
		return results.Unknown, "interrupted"
	case s.Tally[results.Unknown] > 0:
		return results.Unknown, "some runs reached a limit or gave no result"
	case s.Tally[results.Pass] == 0:
		return results.Vacuous, "no run passed"
	case s.Lines > 0 && s.LinesRun() == 0:
		return results.Vacuous, "no run reached the change: allow more with --for, give a --corpus, or write a scenario"
	}
	return results.Pass, ""
}

func (f *sweepFlags) printProbed(p *printer, s *search.DirectedSummary, tests *gotest.Result, outcome results.Outcome) {
	if s.Lines > 0 {
		p.row("lines   ", s.LinesText())
	}
	for _, place := range s.UnreachedText(unreachedShown) {
		fmt.Fprintln(p, "not run "+place)
	}
	for _, gap := range s.UntestedText(unreachedShown) {
		p.row("gap     ", gap)
	}
	if shares := s.SharesText(); shares != "" {
		p.row("effort  ", shares)
	}
	total := s.RunsText()
	if tests.Failed() {
		total = "short tests fail; " + total
	}
	p.row(p.mark(outcome, 8), total)
	p.row("cost    ", fmt.Sprintf("%s, %s of CPU, without the build", results.Span(results.Seconds(s.Wall)), results.Span(results.Seconds(s.CPU))))
	f.printPageName(p)
}
