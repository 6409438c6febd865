package ci

import (
	"fmt"
	"regexp"
	"strconv"

	"github.com/lifegraph-os/lgos-sim/internal/output/triage"
	"github.com/lifegraph-os/lgos-sim/results"
)

// note is something that the reader of a report should know, and that is no failure.
type note struct {
	label string // at most 7 letters
	text  string
}

// allNotes returns the notes after the notices, which the terminal has shown at their time.
func (r *Report) allNotes() (list []note) {
	for _, text := range r.Notices {
		list = append(list, note{"note", text})
	}
	return append(list, r.notes()...)
}

// notes returns what was left out or had nothing to do, and the warnings.
func (r *Report) notes() (list []note) {
	for _, text := range triage.WaiverNotes() {
		list = append(list, note{"waived", text})
	}
	for _, text := range omittedTexts(r.Omitted) {
		list = append(list, note{"skipped", text})
	}
	for i := range r.Scenarios {
		run := &r.Scenarios[i]
		if run.leftOut.Runs > 0 && run.Record != nil {
			list = append(list, note{"varied", run.variedText()})
		}
		if run.Idle != "" {
			list = append(list, note{"idle", run.Scenario + ": " + run.Idle})
		}
	}
	if r.Sweep.LeftOut.Runs > 0 {
		list = append(list, note{"varied", "in the sweep, " + r.Sweep.LeftOut.String()})
	}
	idle := r.Sweep.IdleText()
	if idle != "" {
		list = append(list, note{"idle", "the sweep had " + idle})
	}
	for _, w := range r.warnings() {
		list = append(list, note{"warning", w.source.Arg + ": " + w.text})
	}
	return list
}

// variedText says what a run of a scenario did not check, and how to have it checked.
func (run *Trial) variedText() string {
	own := run.source.Scenario.Nodes
	if run.nodes == own {
		return fmt.Sprintf("%s ran with a generated trace, and left out %s; lgos-sim run checks them", run.Scenario, run.leftOut.What())
	}
	return fmt.Sprintf("%s ran with %d of its %d nodes, and left out %s; --nodes %d checks them",
		run.Scenario, run.nodes, own, run.leftOut.What(), own)
}

// warning is a run's warning about a step or an assertion.
type warning struct {
	source *Source
	text   string
}

// warnings returns the warnings of the scenarios' first runs.
func (r *Report) warnings() (list []warning) {
	for i := range r.Scenarios {
		run := &r.Scenarios[i]
		if run.Record == nil || run.source == nil {
			continue
		}
		for _, text := range run.Record.ScriptWarnings() {
			list = append(list, warning{run.source, text})
		}
	}
	return list
}

// lineInProperty matches the property of a step or an assertion that is named after its line.
var lineInProperty = regexp.MustCompile(`^\w+/line-(\d+)`)

// line returns the line that the warning is about, or 1 if it names none.
func (w warning) line() int {
	for _, a := range w.source.Scenario.Assert {
		if a.Name != "" && regexp.MustCompile(`^\w+/`+regexp.QuoteMeta(a.Name)+`:`).MatchString(w.text) {
			return max(a.Line, 1)
		}
	}
	match := lineInProperty.FindStringSubmatch(w.text)
	if match == nil {
		return 1
	}
	line, _ := strconv.Atoi(match[1]) // only digits
	return line
}

// file returns the scenario's file, or "" if it is built in.
func (s *Source) file() string {
	if !s.IsFile() {
		return ""
	}
	return relativePath(s.Arg)
}

// locate notes in which file and on which line the step or assertion of a finding is.
func (r *runner) locate(f *Find, scenario string, rec *results.Record) {
	if !f.Kind.Scripted() || rec == nil || f.File != "" {
		return
	}
	v, _ := verdictOf(f.Kind, rec)
	for i := range r.swept {
		if r.swept[i].Scenario.Name == scenario {
			f.source = r.swept[i].file()
			f.line = v.FirstViolation().Line
			return
		}
	}
}
