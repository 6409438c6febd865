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

// sweepPhase is the only phase on a sweep's page.
const sweepPhase = "sweep"

// emptyPage returns the page of a sweep that has done nothing.
func (f *sweepFlags) emptyPage(subject string, outcome results.Outcome) *triage.Page {
	page := &triage.Page{Command: "sweep", Subject: subject, Outcome: outcome, Facts: []triage.Fact{{Label: "Seed", Text: fmt.Sprint(f.seed)}}}
	if f.generator != 0 {
		page.Facts = append(page.Facts, triage.Fact{Label: "Generator", Text: fmt.Sprint(f.generator)})
	}
	for _, note := range triage.WaiverNotes() {
		page.Notes = append(page.Notes, triage.Fact{Label: "waived", Text: note})
	}
	if commit := search.Commit(); commit != "" {
		page.Facts = append(page.Facts, triage.Fact{Label: "Commit", Text: commit})
	}
	return page
}

// sweepSubject names the scenarios of a sweep.
func sweepSubject(args []string) string {
	const mostNames = 4
	switch {
	case len(args) == 0:
		return "generated scenarios"
	case len(args) > mostNames:
		return fmt.Sprintf("%s and %d more", strings.Join(args[:mostNames-1], ", "), len(args)-mostNames+1)
	}
	return strings.Join(args, ", ")
}

// page returns the page of a sweep, with the runs of its earlier sessions, but without explanations.
func (f *sweepFlags) page(s *search.SweepSummary, args []string) *triage.Page {
	command := func(r search.Recipe) string { return "lgos-sim " + shell.Join(f.replayArgs(args, r)) }
	page := f.emptyPage(sweepSubject(args), s.Outcome())
	result := fmt.Sprintf("%s: %s; %d were mutated, and %d repeated in a second process", plural(s.Runs, "run"), s.TallyText(), s.Mutants, s.Repeated)
	if s.Runs == 0 {
		result = "no runs"
	}
	page.Phases = []triage.Phase{{Name: sweepPhase, Runs: s.Runs, ByScenario: s.ByScenario, Results: []string{result}}}
	page.AddProgress(s)
	page.Coverage = triage.CoverageOfSweep(s, command)
	page.Warnings = sweepWarnings(s, command)
	note := func(label, text string) { page.Notes = append(page.Notes, triage.Fact{Label: label, Text: text}) }
	if s.Resumed == 0 {
		page.Took, page.CPU = s.Wall, s.CPU
	} else { // the times are those of the last session only
		note("resumed", fmt.Sprintf("%d of the runs were already finished", s.Resumed))
	}
	page.Notes = append(page.Notes, kindsOfRuns(s)...)
	if s.LeftOut.Runs > 0 {
		note("varied", s.LeftOut.String())
	}
	if idle := s.IdleText(); idle != "" {
		note("idle", idle)
	}
	page.Older = "An earlier sweep of another build in this folder found these too. They still count."
	earlier := f.earlierFindings(s.Key)
	for _, sort := range slices.Sorted(maps.Keys(s.Sorts)) {
		finding := f.pageFinding(s, sort, command)
		if past, isOlder := earlier[sort]; isOlder {
			finding.Status = triage.Older
			text := fmt.Sprintf("on %s, by build %s of commit %s", past.Started.Format(time.DateOnly), past.Build, cmp.Or(past.Commit, "unknown"))
			finding.Details = append(finding.Details, triage.Fact{Label: "Found before", Text: text})
		}
		page.AddFinding(finding)
	}
	for i := range s.Violated {
		page.AddViolation(f.pageViolation(&s.Violated[i], command))
	}
	return page
}

// pageViolation describes a violated property by its first run. It has a message only if that run's record is still in --out.
func (f *sweepFlags) pageViolation(v *search.ViolatedProperty, command func(search.Recipe) string) triage.Violation {
	x := triage.Violation{Kind: v.Kind, Scenario: v.Scenario, Runs: map[string]int{sweepPhase: v.Runs}, Command: command(v.First.Recipe)}
	if v.First.Dir == "" {
		return x
	}
	rec, err := results.Load(filepath.Join(f.out, filepath.Base(v.First.Dir)))
	if err == nil {
		x.Message = v.Kind.Why(rec)
	}
	return x
}

// sweepWarnings returns what keeps a sweep from passing, apart from its findings.
func sweepWarnings(s *search.SweepSummary, command func(search.Recipe) string) (list []string) {
	if s.Interrupted {
		list = append(list, "The sweep was stopped early.")
	}
	if missing, required := s.Missing(); required && len(missing) > 0 {
		list = append(list, fmt.Sprintf("A sweep of this length must reach every coverage goal, and this one missed %d.", len(missing)))
	}
	if s.Runs > 0 && s.Tally[results.Pass] == 0 && len(s.Sorts) == 0 {
		list = append(list, "No run passed.")
	}
	for i := range s.Bases {
		part, runs := s.Bases[i].Problem()
		if r := part.First; runs != "" {
			list = append(list, fmt.Sprintf("%s is %s in %s: %s\n%s", r.Scenario, r.Outcome, runs, r.Why, command(r.Recipe)))
		}
	}
	return list
}

// earlierFindings returns, for each kind of finding, the first sweep in --out that found it with another build before this one began.
func (f *sweepFlags) earlierFindings(key search.SweepKey) map[string]search.Past {
	found := map[string]search.Past{}
	sweeps, _ := search.ReadHistory(f.out) // without a history, every finding is new
	for _, past := range sweeps {
		if past.Key == key.String() {
			break
		}
		for _, counted := range past.Sorts {
			_, sort, _ := strings.Cut(counted, " ")
			if _, known := found[sort]; !known && past.Build != key.Build {
				found[sort] = past
			}
		}
	}
	return found
}

// pageFinding describes a kind of finding by the shortest of its saved runs, or else by its first.
func (f *sweepFlags) pageFinding(s *search.SweepSummary, sort string, command func(search.Recipe) string) triage.Finding {
	run, saved := s.Shortest[sort]
	label := "Shortest run"
	if !saved {
		run, label = s.First[sort], "First run"
	}
	finding := triage.Finding{Outcome: run.Outcome, Kind: run.Kind(), Message: run.Why, Runs: map[string]int{sweepPhase: s.Sorts[sort]}}
	if finding.Kind.Scripted() {
		finding.Scenario = run.Scenario
	}
	text := fmt.Sprintf("%s@%d with %s and %s events, as run %d", run.Scenario, run.Seed, plural(run.Nodes, "node"), results.Integer(run.Events), run.Number)
	finding.Details = []triage.Fact{{Label: label, Text: text}}
	if saved {
		f.addFolder(&finding, filepath.Base(run.Dir)) // the history has the path of an earlier session
	}
	finding.Commands = append(finding.Commands, triage.Command{Line: command(run.Recipe), Purpose: "repeats the run from the build alone"})
	return finding
}

// addFolder gives a finding its folder in --out, and the commands for the plan there.
func (f *sweepFlags) addFolder(finding *triage.Finding, folder string) {
	plan := filepath.Join(f.out, folder, results.PlanName)
	if !exists(plan) {
		return
	}
	finding.Folder = folder
	finding.Commands = []triage.Command{
		triage.PlanCommand("replay", plan, "repeats the saved plan; to test a fix, add --ignore-record"),
		triage.PlanCommand("view", plan, "steps through it in a browser"),
	}
	if finding.Outcome == results.Fail && finding.Kind.Checker != determinismChecker {
		finding.Commands = append(finding.Commands, triage.PlanCommand("shrink", plan, "makes it smaller"))
	}
}

// directedFinding describes a failing run of a directed search, which was saved in a folder of --out.
func (f *sweepFlags) directedFinding(run *search.DirectedRun, folder string) triage.Finding {
	kind := search.Failures(run.Record)[0]
	finding := triage.Finding{
		Outcome: results.Fail, Kind: kind, Message: kind.Why(run.Record), Runs: map[string]int{sweepPhase: 1},
		Details: []triage.Fact{{Label: "First run", Text: fmt.Sprintf("%s, as run %d", run.Name, run.Number)}},
	}
	f.addFolder(&finding, folder)
	return finding
}

// directedPage returns the page of a sweep with probes. why says what keeps it from passing, apart from its findings.
func (f *sweepFlags) directedPage(s *search.DirectedSummary, findings []triage.Finding, outcome results.Outcome, why string) *triage.Page {
	subject := "the changes since " + f.since
	if !f.directed {
		subject = "generated scenarios for the corpus " + f.corpus
	}
	page := f.emptyPage(subject, outcome)
	page.Took, page.CPU, page.Files = s.Wall, s.CPU, triage.FilesOf(s)
	page.Phases = []triage.Phase{{Name: sweepPhase, Runs: s.Runs, Results: []string{s.RunsText()}}}
	if why != "" {
		page.Warnings = []string{fmt.Sprintf("The sweep is %s: %s.", outcome, why)}
	}
	for _, finding := range findings {
		page.AddFinding(finding)
	}
	return page
}
