package ci

import (
	"fmt"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
)

// The most places of unreached lines, and the most untested expressions, in each output.
const (
	unreachedInTerminal = 20
	unreachedInSummary  = 200
)

// hasChange reports whether the runs were probed for changed lines.
func (r *Report) hasChange() bool { return r.Directed != nil && r.Directed.Lines > 0 }

// directedName is what the outputs call the phase.
func (r *Report) directedName() string {
	if r.hasChange() {
		return "directed"
	}
	return "corpus"
}

// linesText says how much of the change has run. A shard knows only its own runs.
func (r *Report) linesText() string {
	if r.Shard.whole() {
		return r.Directed.LinesText()
	}
	return r.Directed.LinesText() + " in this shard"
}

// directedText returns the rows for a terminal.
func (r *Report) directedText() string {
	switch {
	case r.Directed == nil:
		return ""
	case !r.hasChange():
		return results.Row("corpus  ", r.Directed.RunsText())
	}
	text := results.Row("search  ", "directed, "+r.Directed.RunsText())
	if shares := r.Directed.SharesText(); shares != "" {
		text += results.Row("effort  ", shares)
	}
	if r.Tests != nil {
		text += results.Row("tests   ", r.Tests.String()) + r.Tests.Details()
	}
	text += results.Row("lines   ", r.linesText())
	for _, place := range r.Directed.UnreachedText(unreachedInTerminal) {
		text += "not run " + place + "\n"
	}
	for _, gap := range r.Directed.UntestedText(unreachedInTerminal) {
		text += results.Row("gap     ", gap)
	}
	return text
}

// writeDirectedRows adds to the summary's table.
func (r *Report) writeDirectedRows(b *strings.Builder) {
	if r.Directed != nil {
		fmt.Fprintf(b, "| %s | %s |\n", r.directedName(), cell(r.Directed.RunsText()))
	}
	if r.hasChange() {
		fmt.Fprintf(b, "| changed lines | %s |\n", cell(r.linesText()))
	}
	if r.Tests != nil {
		fmt.Fprintf(b, "| short tests | %s |\n", cell(r.Tests.String()))
	}
}

func (r *Report) writeUnreached(b *strings.Builder) {
	if !r.hasChange() || len(r.Directed.Unreached) == 0 {
		return
	}
	b.WriteString("\n## Changed lines that no run reached\n\n")
	for _, place := range r.Directed.UnreachedText(unreachedInSummary) {
		fmt.Fprintf(b, "- %s\n", codeSpan(place))
	}
}

// writeUntested lists the gaps of the changed code that has run.
func (r *Report) writeUntested(b *strings.Builder) {
	if !r.hasChange() {
		return
	}
	all := r.Directed.Untested()
	if len(all) == 0 {
		return
	}
	b.WriteString("\n## Changes that were not fully tested\n\n")
	if !r.Shard.whole() {
		b.WriteString("Another shard may have tested them.\n\n")
	}
	for _, u := range all[:min(len(all), unreachedInSummary)] {
		fmt.Fprintf(b, "- %s: %s %s\n", codeSpan(u.Place()), codeSpan(u.Text), u.Gap())
	}
	if more := len(all) - unreachedInSummary; more > 0 {
		fmt.Fprintf(b, "- and %d more\n", more)
	}
}

// unreachedAnnotations returns a warning at each place that no run reached, or a notice if another shard may have.
func (r *Report) unreachedAnnotations() (list []Annotation) {
	if !r.hasChange() {
		return nil
	}
	level := "warning"
	if !r.Shard.whole() {
		level = "notice"
	}
	for _, place := range r.Directed.Unreached {
		list = append(list, Annotation{
			Level: level, Title: r.Shard.qualify("no run reached " + place.String()), File: place.File, Line: place.First,
			Text: "No plan, scenario or directed run executed this changed code, so ci says nothing about it.",
		})
	}
	return list
}

// directedSuites returns the JUnit cases of the phase, if there was one.
func (r *Report) directedSuites() []results.Suite {
	if r.Directed == nil {
		return nil
	}
	c := results.Case{Took: results.Seconds(r.Directed.Wall), Outcome: results.Pass, Why: r.Directed.RunsText()}
	if r.hasChange() {
		c.Why += "; " + r.linesText()
	}
	suite := r.searchSuite(r.directedName(), directedPhase, c)
	if r.Tests != nil {
		suite.Cases = append(suite.Cases, r.Tests.Case("lgos-sim.directed"))
	}
	return []results.Suite{suite}
}
