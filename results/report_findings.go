package results

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"
)

// problem is a violated property, or another reason why a run is not a plain pass.
type problem struct {
	Badge     badge
	Name, Why string
	At        Seconds
	Event     string

	Note     string    // what a violation of the property means, if that is not obvious
	Defect   string    // the known defect that explains it, in a sentence
	Source   string    // the file and line of a step or an assertion
	Later    []problem // the property's next violations
	Unlisted int       // its violations beyond those, which the record only counts
	checker  string    // what --checker takes; empty if no checker failed
}

// problems lists what the report shows in full at its top. A reason that several checkers repeat is listed once.
func problems(r *Record, rows []checkerRow) (list []problem) {
	add := func(p problem) {
		if !slices.ContainsFunc(list, func(q problem) bool { return strings.HasPrefix(q.Why, p.Why) && p.Badge.Class != string(Fail) }) {
			list = append(list, p)
		}
	}
	grades := r.Grades()
	switch run := grades[len(grades)-1]; {
	case r.Broke != "":
		add(problem{Badge: outcomeBadge(Fail), Name: "run", Why: r.Broke})
	case run.Outcome != Pass && !slices.ContainsFunc(rows, func(d checkerRow) bool { return run.Why == Attribute(d.Checker, d.Why) }):
		add(problem{Badge: outcomeBadge(run.Outcome), Name: "run", Why: run.Why})
	}
	for _, d := range rows {
		switch {
		case d.Outcome == Fail && len(d.Violations) > 0:
			for _, x := range d.Violations {
				list = append(list, violated(r, d, x))
			}
		case d.Outcome == Fail:
			add(problem{Badge: d.Badge, Name: d.Checker, Why: d.Why, At: d.At, Event: d.Event, checker: d.Checker})
		case d.Grade.Outcome != Pass:
			why := d.Why
			if idle, ok := r.idleVerdict(d.Checker); ok {
				why = idle.String()
			}
			add(problem{Badge: d.Badge, Name: d.Checker, Why: strings.TrimPrefix(why, d.Checker+": ")})
		}
	}
	for _, k := range r.KnownDefects() {
		list = append(list, knownProblem(r, k))
	}
	if len(r.losses().overTime.At) == 0 {
		noteUndatedLoss(list)
	}
	return list
}

// noteUndatedLoss takes its moment from a lost write in a record up to v0.6, which has that of the acknowledgement.
func noteUndatedLoss(list []problem) {
	for i := range list {
		p := &list[i]
		if p.Name != acknowledgedWrites {
			continue
		}
		p.At, p.Event, p.Note = 0, "", "This record does not say when the write was lost."
		for j := range p.Later {
			p.Later[j].At = 0
		}
	}
}

// violated describes a property by its first violation.
func violated(r *Record, d checkerRow, first Violation) problem {
	p := occurrence(first)
	p.Badge, p.Name, p.checker = d.Badge, first.Property, first.Property
	if first.Line > 0 {
		p.Source = fmt.Sprintf("line %d", first.Line)
		if r.Source != "" {
			p.Source = fmt.Sprintf("%s:%d", r.Source, first.Line)
		}
	}
	if d.Checker == "assertions" || d.Checker == "steps" { // one violation describes all hosts
		return p
	}
	for _, x := range d.Later {
		if x.Property == first.Property {
			p.Later = append(p.Later, occurrence(x))
		}
	}
	property, _ := d.Property(first.Property)
	p.Unlisted = max(property.Violated-1-len(p.Later), 0)
	if property.Class == Conformance {
		p.Note = "This is a rule of today's protocol; breaking it does not by itself mean lost data."
	}
	return p
}

func occurrence(x Violation) problem {
	p := problem{Why: x.What, At: x.At, Event: x.Event}
	if x.Want != "" || x.Got != "" {
		p.Why += " (want " + x.Want + ", got " + x.Got + ")"
	}
	return p
}

// More returns the number of violations after the first.
func (p problem) More() int { return len(p.Later) + p.Unlisted }

// finding is one problem of a scenario, in all runs of a batch that have it.
type finding struct {
	problem  // as the first of the runs has it
	Scenario string
	Runs     []*runView
	Of       int // the scenario's runs
	Commands []command
}

// findings groups the problems of the runs that did not pass, and all known defects. The worst come first, and among equals the most frequent.
func findings(runs []*runView) (list []*finding) {
	type key struct{ scenario, name, badge, defect string }
	byKey, runsOf := map[key]*finding{}, map[string]int{}
	for _, v := range runs {
		runsOf[v.Title()]++
	}
	for _, v := range runs {
		for _, p := range append(v.unexpected(), v.known()...) {
			k := key{v.Title(), p.Name, p.Badge.Text, p.Defect}
			if p.Name == "run" {
				k.name = v.Problem.Code + " " + v.Problem.Subject
			}
			if byKey[k] == nil {
				byKey[k] = &finding{problem: p, Scenario: v.Title(), Of: runsOf[v.Title()], Commands: v.commandsFor(p)}
				list = append(list, byKey[k])
			}
			if !slices.Contains(byKey[k].Runs, v) { // a known defect has an entry for each space
				byKey[k].Runs = append(byKey[k].Runs, v)
			}
		}
	}
	slices.SortStableFunc(list, func(a, b *finding) int {
		return cmp.Or(worstFirst(Outcome(a.Badge.Class), Outcome(b.Badge.Class)), cmp.Compare(len(b.Runs), len(a.Runs)))
	})
	return list
}

// unexpected returns the problems that keep the run from passing.
func (v *runView) unexpected() []problem {
	if v.Graded.Outcome == Pass {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(v.Problems), func(p problem) bool { return p.Badge == expectedBadge || p.isKnown() })
}

// known returns the problems that known defects explain.
func (v *runView) known() []problem {
	return slices.DeleteFunc(slices.Clone(v.Problems), func(p problem) bool { return !p.isKnown() })
}

// ProblemsTitle returns the heading of the run's problems.
func (v *runView) ProblemsTitle() string {
	switch {
	case v.Graded.Outcome != Pass:
		return "What went wrong"
	case v.failedAsExpected():
		return "The expected failure"
	}
	return "Violations by known defects"
}

// Reason says in a few words why a run of a batch has its outcome. The findings have the details.
func (v *runView) Reason() string {
	if known := v.KnownSummary(); known != "" && v.Graded.Outcome == Pass {
		return known
	}
	var names []string
	for _, p := range v.unexpected() {
		if p.checker == "" {
			return v.Graded.Why
		}
		names = append(names, p.Name)
	}
	return cmp.Or(strings.Join(names, ", "), v.Graded.Why)
}

// command is a line that the reader can copy, with what it does.
type command struct {
	Line, Purpose string
	Page          string // the address of the page that it writes
}

// commands lists ways to reproduce and examine a run whose record is in dir, relative to the report. They use the saved
// plan, so they also work for a scenario that came from a file.
func commands(dir string, found []problem) []command {
	arg := folderArgument(dir)
	list := []command{{Line: "lgos-sim replay " + arg, Purpose: "repeat the run"}, {Line: "lgos-sim view " + arg, Purpose: "step through it in a browser"}}
	if slices.ContainsFunc(found, func(p problem) bool { return p.checker != "" && !p.isKnown() }) {
		list = append(list, debugCommands(dir, "")...)
	}
	if i := slices.IndexFunc(found, func(p problem) bool { return p.checker != "" && p.isKnown() }); i >= 0 {
		list = append(list, explainKnown(dir, found[i]))
	}
	if i := slices.IndexFunc(found, func(p problem) bool { return p.Event != "" }); i >= 0 {
		list = append(list, command{Line: "lgos-sim replay " + arg + " --until " + quote(found[i].Event), Purpose: "stop at the failing event"})
	}
	return list
}

// commandsFor lists the commands that examine one problem of the run.
func (v *runView) commandsFor(p problem) []command {
	if p.checker == "" {
		return v.allowExec(commands(v.dir, nil)[:1])
	}
	if p.isKnown() {
		return v.allowExec([]command{explainKnown(v.dir, p)})
	}
	return v.allowExec(debugCommands(v.dir, " --checker "+quote(p.checker)))
}

func (v *runView) allowExec(list []command) []command {
	for i := range list {
		list[i].Line += v.execFlag()
	}
	return list
}

func debugCommands(dir, flags string) []command {
	arg := folderArgument(dir) + flags
	return []command{
		{Line: "lgos-sim shrink " + arg, Purpose: "reduce it to a few hosts and steps"},
		{Line: "lgos-sim explain " + arg, Purpose: "show what led to the failure, and write", Page: fileAddress(dir, "explain.html")},
	}
}

// explainKnown returns the command that explains a violation by a known defect. Such a run cannot be shrunk, since it does not fail.
func explainKnown(dir string, p problem) command {
	line := "lgos-sim explain " + folderArgument(dir) + " --checker " + quote(p.checker)
	return command{Line: line, Purpose: "show how the known defect led to it, and write", Page: fileAddress(dir, "explain.html")}
}

// folderArgument quotes a folder for the shell, such that it is not taken for a flag.
func folderArgument(dir string) string {
	if strings.HasPrefix(dir, "-") {
		dir = "./" + dir
	}
	return quote(dir)
}

// fileAddress returns the relative URL of a file in a run's folder.
func fileAddress(dir, name string) string {
	if dir == "." {
		return name
	}
	return "./" + url.PathEscape(dir) + "/" + name
}
