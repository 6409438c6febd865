//go:build !lean

package main

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/output/triage"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// printFinding prints a finding and the command that replays it.
func (f *sweepFlags) printFinding(p *printer, r search.SweepRun, args []string) {
	recipe := strings.Join(f.recipeArgs(args, r.Recipe), " ")
	fmt.Fprintf(p, "%s run %-5d %s nodes %d  %s\n", p.mark(r.Outcome, 7), r.Number, fmt.Sprintf("%s@%d", r.Scenario, r.Seed), r.Nodes, recipe)
	p.row("        ", results.Attribute(r.Checker, r.Why))
	replay := "lgos-sim " + shell.Join(f.replayArgs(args, r.Recipe))
	if r.Dir != "" {
		replay = "lgos-sim replay " + shell.Path(filepath.Join(r.Dir, results.PlanName))
	}
	fmt.Fprintln(p, "        replay  "+withExec(replay))
}

func (f *sweepFlags) finish(p *printer, s search.SweepSummary, args []string) error {
	if s.Resumed > 0 {
		p.row("resumed ", fmt.Sprintf("%d runs were already finished", s.Resumed))
	}
	missing, judged := s.Missing()
	seen := len(s.Moments) - len(missing)
	worst := s.Outcome()
	for _, m := range s.Moments {
		if len(args) == 0 && p.verbose {
			fmt.Fprintf(p, "  seen  %6d  %s\n", m.Seen, m.Name)
		}
	}
	err := f.reportExcuses(p, &s, args)
	if err != nil {
		return err
	}
	coverage := triage.CoverageOfSweep(&s, func(r search.Recipe) string { return "lgos-sim " + shell.Join(f.replayArgs(args, r)) })
	p.ruleWarnings(&coverage)
	for _, sort := range slices.Sorted(maps.Keys(s.Sorts)) {
		r := s.First[sort]
		why, _, _ := strings.Cut(r.Why, "\n") // a stack trace may follow
		p.row(fmt.Sprintf("  finding %6s  ", fmt.Sprintf("×%d", s.Sorts[sort])), fmt.Sprintf("%s %s: %s", r.Outcome, r.Checker, why))
		fmt.Fprintln(p, "        first   lgos-sim "+shell.Join(f.replayArgs(args, r.Recipe)))
	}
	f.printBases(p, &s, args)
	p.row(p.mark(worst, 8), fmt.Sprintf("%s runs: %s", results.Integer(uint64(s.Runs)), s.TallyText()))
	for _, kind := range kindsOfRuns(&s) {
		p.row(fmt.Sprintf("%-8s", kind.Label), kind.Text)
	}
	p.row("search  ", fmt.Sprintf("%s behaviours, %d runs found a new one, %d were mutated; %d repeated in a second process", results.Integer(uint64(s.Features)), s.Corpus+s.Focused.Novel, s.Mutants, s.Repeated))
	if len(args) == 0 {
		text := fmt.Sprintf("%d of %d coverage goals were reached", seen, len(s.Moments))
		switch {
		case len(missing) > 0 && judged:
			text += "; unreached: " + p.someGoals(missing)
		case len(missing) > 0 && s.Broad.Runs == 0 && s.Focused.Runs > 0:
		case len(missing) > 0 && s.Focused.Runs > 0:
			text += fmt.Sprintf("; all are required from %d broad runs on", s.EnoughRuns())
		case len(missing) > 0:
			text += fmt.Sprintf("; all are required from %d runs on", s.EnoughRuns())
		}
		p.row("goals   ", text)
	}
	err = f.reportReach(p, &s)
	if err != nil {
		return err
	}
	if n := s.Runs - s.Resumed; n > 0 && s.CPU > 0 {
		cost := fmt.Sprintf("%s, %s, %s of CPU: %s seeds per CPU-hour, %s per hour", results.Span(results.Seconds(s.Wall)), plural(s.Jobs, "worker"), results.Span(results.Seconds(s.CPU)),
			results.Integer(uint64(s.PerCPUHour())), results.Integer(uint64(float64(n)/s.Wall.Hours())))
		if p.verbose {
			cost += overheadText(&s)
		}
		p.row("cost    ", cost)
	}
	if file := filepath.Join(f.out, search.HistoryName); exists(file) {
		fmt.Fprintln(p, "history "+file)
	}
	f.printPageName(p)
	switch {
	case !s.Interrupted || worst == results.Fail:
		return exitFor(worst, "")
	case s.Unresumable != "":
		return exitFor(worst, "interrupted: the sweep cannot be resumed, because "+s.Unresumable)
	}
	return exitFor(worst, "interrupted: repeat the command to resume")
}

// ruleWarnings prints the conformance rules that this build waives, and those that runs have violated without failing.
func (p *printer) ruleWarnings(c *triage.Coverage) {
	for _, note := range triage.WaiverNotes() {
		p.row("waived  ", note)
	}
	fmt.Fprint(p, c.WarningsText())
}

// kindsOfRuns counts the focused runs and the broad ones apart, if a sweep has both.
func kindsOfRuns(s *search.SweepSummary) []triage.Fact {
	if s.Focused.Runs == 0 || s.Broad.Runs == 0 {
		return nil
	}
	text := func(t *search.RunTally) string {
		share := 100 * t.Took.Seconds() / max(s.Focused.Took+s.Broad.Took, 1).Seconds()
		return fmt.Sprintf("%s: %s; %.0f %% of the runs' CPU time", plural(t.Runs, "run"), t.TallyText(), share)
	}
	return []triage.Fact{{Label: "focused", Text: text(&s.Focused)}, {Label: "broad", Text: text(&s.Broad)}}
}

// printPageName says where the page is, if it was written.
func (f *sweepFlags) printPageName(p *printer) {
	if file := filepath.Join(f.out, results.ReportName); exists(file) {
		fmt.Fprintln(p, "report  "+file)
	}
}

// goalsShown is how many coverage goals a line names without -v.
const goalsShown = 3

// someGoals lists coverage goals, of which there may be hundreds.
func (p *printer) someGoals(names []string) string {
	if p.verbose || len(names) <= goalsShown {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more, which -v lists", strings.Join(names[:goalsShown], ", "), len(names)-goalsShown)
}

// overheadText says what the sweep costs on top of its runs.
func overheadText(s *search.SweepSummary) string {
	outside, observer, pairs := s.Overhead()
	text := fmt.Sprintf("; overhead: %.1f %% between runs", 100*outside)
	if pairs > 0 {
		text += fmt.Sprintf(", %.1f %% within them (median of %s)", 100*observer, plural(pairs, "pair"))
	}
	return text
}

// printBases prints what the runs of named scenarios left out, and which had nothing to test.
func (f *sweepFlags) printBases(p *printer, s *search.SweepSummary, args []string) {
	if s.LeftOut.Runs > 0 {
		p.row("varied  ", s.LeftOut.String())
	}
	idle := s.IdleText()
	if idle != "" {
		p.row("idle    ", idle)
	}
	for i := range s.Bases {
		part, runs := s.Bases[i].Problem()
		if runs == "" {
			continue
		}
		r := part.First
		p.row(p.mark(r.Outcome, 8), fmt.Sprintf("%s, in %s: %s", r.Scenario, runs, r.Why))
		fmt.Fprintln(p, "        replay  lgos-sim "+shell.Join(f.replayArgs(args, r.Recipe)))
	}
}

// printHistory prints the stored sweeps of this commit.
func (f *sweepFlags) printHistory(p *printer) error {
	all, err := search.ReadHistory(f.out)
	if err != nil {
		return err
	}
	commit := search.Commit()
	shown := 0
	for _, s := range all {
		if s.Commit != commit {
			continue
		}
		shown++
		text := fmt.Sprintf("%s  seed %d of %s: %d runs", s.Started.Format(time.DateTime), s.Seed, s.Draws, s.Runs)
		if s.Tally != "" {
			text += ": " + s.Tally
		}
		if s.Features > 0 {
			text += fmt.Sprintf("; %s behaviours", results.Integer(uint64(s.Features)))
		}
		if s.CPU > 0 {
			text += "; " + results.Span(results.Seconds(s.CPU)) + " of CPU"
		}
		p.row("sweep   ", text+"; build "+s.Build)
		for _, example := range s.Examples {
			p.row("  finding ", example)
		}
		if len(s.Unseen) > 0 {
			p.row("  unreached ", p.someGoals(s.Unseen))
		}
	}
	fmt.Fprintf(p, "%d sweeps of commit %s, %d of others\n", shown, cmp.Or(commit, "unknown"), len(all)-shown)
	return nil
}
