package ci

import (
	"cmp"
	"fmt"
	"path"
	"path/filepath"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/output/triage"
	"github.com/lifegraph-os/lgos-sim/results"
)

// comparisonPhase stands for all phases in Find.repeats of a change of behaviour.
const comparisonPhase = "the comparison"

// page returns the content of the HTML report.
func (r *Report) page() triage.Page {
	p := r.emptyPage(r.Outcome())
	p.Took, p.CPU, p.Unfinished = r.Took, r.CPU, r.Error != ""
	p.Remarks = r.remarks()
	p.Warnings = r.pageWarnings()
	p.Compared = r.Compared.Same + r.Compared.Other
	p.Older = "The base fails in the same way, so these do not fail the job."
	if r.Budget > 0 {
		p.Facts = append(p.Facts, triage.Fact{Label: "Budget", Text: r.Budget.String()})
	}
	if !r.noSearch {
		p.Phases = r.pagePhases()
	}
	for _, f := range slices.Concat(r.Finds, r.untold, r.Older, r.Compared.Changes) {
		p.AddFinding(r.pageFinding(f))
	}
	for _, x := range r.violations {
		p.AddViolation(x)
	}
	p.AddProgress(&r.Sweep)
	p.Costs = r.performance.pageCosts()
	if r.hasChange() {
		p.Files = triage.FilesOf(r.Directed)
	}
	for _, f := range r.Known {
		k := f.Known
		p.Known = append(p.Known, triage.Known{
			Entry: fmt.Sprintf("%s:%d", k.File, k.Line), Failure: fmt.Sprintf("%s in %s, seeds %s", k.subject(), k.Scenario, k.Seeds),
			Reason: k.Reason, Status: []string{f.String()},
		})
	}
	p.Coverage.Add(r.coverage)
	for _, n := range r.allNotes() {
		p.Notes = append(p.Notes, triage.Fact{Label: n.label, Text: n.text})
	}
	for _, entry := range r.Left {
		p.Notes = append(p.Notes, triage.Fact{Label: "unfinished", Text: entry})
	}
	return p
}

// emptyPage returns a page with what all shards have in common.
func (r *Report) emptyPage(outcome results.Outcome) triage.Page {
	return triage.Page{
		Command: "ci", Subject: fmt.Sprintf("commit %.12s", cmp.Or(r.Commit, "unknown")), Outcome: outcome,
		Facts: []triage.Fact{{Label: "Seed", Text: fmt.Sprint(r.Seed)}},
	}
}

// pageWarnings returns what keeps ci from passing, apart from findings and regressions.
func (r *Report) pageWarnings() (list []string) {
	if r.Error != "" {
		list = append(list, "ci did not finish: "+r.Error)
	}
	if r.Tests.Failed() {
		list = append(list, "Short tests: "+r.Tests.String()+".")
	}
	if r.Interrupted {
		list = append(list, "ci was interrupted.")
	}
	if len(r.Left) > 0 {
		list = append(list, "Unfinished: "+r.unfinished()+".")
	}
	if r.Needed > 0 {
		list = append(list, "The budget was too short: "+r.advice()+".")
	}
	if r.Swept && r.sweepOutcome() != results.Pass {
		list = append(list, fmt.Sprintf("The sweep is %s. It made %s.", r.sweepOutcome(), r.SweepText()))
	}
	return list
}

// phaseNames has the page's name for each Find.Phase.
var phaseNames = map[string]string{
	plansPhase: "regression plans", scenariosPhase: "scenarios", directedPhase: "directed search", roundsPhase: "more seeds",
	sweepPhase: "sweep", comparisonPhase: "behaviour",
}

func (r *Report) pagePhases() (list []triage.Phase) {
	add := func(phase string, runs int, byScenario map[string]int, result string) {
		list = append(list, triage.Phase{Name: phaseNames[phase], Runs: runs, ByScenario: byScenario, Results: []string{result}})
	}
	add(plansPhase, finished(r.Plans), finishedByScenario(r.Plans), phaseText(r.Plans))
	add(scenariosPhase, finished(r.Scenarios), finishedByScenario(r.Scenarios), fmt.Sprintf("%s (each once, %s)", phaseText(r.Scenarios), r.sizeText()))
	if r.Directed != nil {
		result := r.Directed.RunsText()
		if r.failedSmall > 0 {
			result += fmt.Sprintf("; before them, %d of the scenarios failed at their test size", r.failedSmall)
		}
		add(directedPhase, r.Directed.Runs+r.failedSmall, nil, result)
	}
	if len(r.Rounds) > 0 {
		add(roundsPhase, finished(r.Rounds), finishedByScenario(r.Rounds), phaseText(r.Rounds))
	}
	if r.Swept {
		add(sweepPhase, r.Sweep.Runs, r.sweptByScenario(), r.SweepText())
	}
	if r.Compared.With != "" {
		add(comparisonPhase, 0, nil, r.Compared.String()) // it repeats the runs of other phases
	}
	return list
}

// finished counts the runs that ci neither stopped nor left out.
func finished(runs []Trial) (n int) {
	for i := range runs {
		if !runs[i].unfinished {
			n++
		}
	}
	return n
}

func (r *Report) pageFinding(f *Find) triage.Finding {
	shown := triage.Finding{
		Outcome: f.Outcome, Kind: f.Kind, Also: f.Also, Scenario: f.key.scenario, Message: f.Why, Runs: map[string]int{},
		Commands: f.commands(), Explanation: f.explanation, Unexplained: f.Untold, Shrunk: f.Shrunk != nil,
	}
	switch {
	case f.older:
		shown.Status = triage.Older
	case f.difference != nil:
		shown.Status = triage.Changed
	}
	shown.Runs[phaseNames[f.Phase]] = 1
	for _, phase := range f.repeats {
		shown.Runs[phaseNames[phase]]++
	}
	if f.Dir != "" {
		shown.Folder = path.Join(findsName, f.Name)
	}
	add := func(label, text string) {
		if text != "" {
			shown.Details = append(shown.Details, triage.Fact{Label: label, Text: text})
		}
	}
	add("Source", f.where())
	add("First found", r.Shard.qualify(f.firstFound()))
	for _, why := range f.also {
		add("In the same run", why)
	}
	add("Expired", f.Expired)
	add("On the base", f.OnBase)
	add("Shrunk", f.ShrinkText())
	return shown
}

// commands returns the commands that repeat and examine the finding.
func (f *Find) commands() (list []triage.Command) {
	plan := filepath.Join(f.Dir, results.PlanName)
	switch {
	case f.Dir == "":
	case f.difference != nil:
		list = append(list, triage.Command{Line: f.Replay, Purpose: "explains the difference"})
	default:
		list = append(list,
			triage.Command{Line: f.Replay, Purpose: "repeats the saved plan; to test a fix, add --ignore-record"},
			triage.PlanCommand("view", plan, "steps through it in a browser"))
		if f.Shrunk == nil && f.Outcome == results.Fail {
			list = append(list, triage.PlanCommand("shrink", plan, "makes it smaller"))
		}
	}
	switch {
	case f.Line == "", f.Dir != "" && f.Line == f.Replay:
	case f.onlyPlan:
		list = append(list, triage.Command{Line: f.Line, Purpose: "repeats the first run"})
	default:
		list = append(list, triage.Command{Line: f.Line, Purpose: "repeats the first run from the commit alone"})
	}
	return list
}

// pageCosts returns the comparison for the page.
func (p *performance) pageCosts() (c triage.Costs) {
	if p.with == "" {
		return c
	}
	c.Summaries, c.Skipped = []string{p.summary()}, p.skipped
	for _, t := range p.tables {
		c.AddTable(p.gate, t)
	}
	return c
}
