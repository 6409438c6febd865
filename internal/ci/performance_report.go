package ci

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/measure/gate"
	"github.com/lifegraph-os/lgos-sim/results"
)

// performance is the result of comparing delays and bytes with an earlier build.
type performance struct {
	with      string // the earlier build's name; empty if there is none
	gate      gate.Gate
	required  bool // ci does not pass without a verdict
	tables    []gate.Table
	skipped   []string // what was not compared, and why
	undecided string   // why the gate cannot pass, apart from a regression; also in Report.Left
}

func (p *performance) skip(what, why string) {
	text := what + ": " + why
	if !slices.Contains(p.skipped, text) {
		p.skipped = append(p.skipped, text)
	}
}

// whyUndecided returns why the tables allow no pass although they show no regression, or "".
func (p *performance) whyUndecided() string {
	var open []string
	for _, t := range p.tables {
		if t.Outcome() == results.Unknown {
			open = append(open, fmt.Sprintf("in %s, after %d seeds: %s", t.Name, t.Samples, p.gate.Doubts(t)))
		}
	}
	switch {
	case len(open) > 0:
		return "it is undecided " + strings.Join(open, "; and ")
	case !slices.ContainsFunc(p.tables, gate.Table.HasInterval):
		return "nothing could be compared"
	}
	return ""
}

// regressions returns an error annotation for each metric that fails the gate.
func (p *performance) regressions() (list []Annotation) {
	for _, t := range p.tables {
		for _, row := range t.With(gate.Fail) {
			text := fmt.Sprintf("it is %s, and was %s in %s (ratio %s); %s",
				results.Amount(row.After, row.Unit), results.Amount(row.Before, row.Unit), p.with, row.Interval(), row.Detail())
			list = append(list, Annotation{Level: "error", Title: row.Name + " is worse in " + t.Name, Text: text})
		}
	}
	return list
}

func (p *performance) outcome() results.Outcome {
	switch {
	case len(p.regressions()) > 0:
		return results.Fail
	case p.undecided != "":
		return results.Unknown
	}
	return results.Pass
}

// summary gives the result in a sentence.
func (p *performance) summary() string { return p.gate.Summary(p.tables, p.with, "seed") }

// text formats the comparison for a terminal.
func (p *performance) text() string {
	if p.with == "" {
		return ""
	}
	var b strings.Builder
	b.WriteString(results.Row("perf    ", p.summary()))
	for _, t := range p.tables {
		b.WriteString(t.String())
	}
	for _, text := range p.skipped {
		b.WriteString(results.Row("        ", "not compared: "+text))
	}
	return b.String()
}

func (p *performance) markdown(b *strings.Builder) {
	if p.with == "" {
		return
	}
	fmt.Fprintf(b, "\n## Performance\n\n%s.\n", cell(p.summary()))
	if len(p.tables) > 0 {
		b.WriteString("\n| scenario | metric | before | after | ratio | interval | worst | verdict |\n|---|---|--:|--:|--:|--:|--:|---|\n")
	}
	for _, t := range p.tables {
		for _, row := range t.Rows {
			b.WriteString("| " + cell(t.Name) + row.Line(" | %s | %s | %s | %s | %s | %s | %s |"))
		}
	}
	for _, t := range p.tables {
		for _, row := range t.Rows {
			if detail := row.Detail(); detail != "" {
				fmt.Fprintf(b, "\nIn %s, %s is %s.\n", cell(t.Name), row.Name, detail)
			}
		}
	}
	for _, text := range p.skipped {
		fmt.Fprintf(b, "\nNot compared: %s.\n", cell(text))
	}
}

// suites returns the JUnit suite of the comparison, if there was one or the gate needed one.
func (p *performance) suites(shard Shard) []results.Suite {
	if p.with == "" && p.undecided == "" {
		return nil
	}
	name := shard.qualify(performancePhase)
	c := results.Case{Class: "lgos-sim." + performancePhase, Name: name, Outcome: p.outcome(), Why: p.summary(), Text: p.text()}
	if c.Outcome == results.Unknown {
		c.Why = p.undecided
	}
	return []results.Suite{{Name: name, Properties: []results.Setting{{Name: "compared-with", Value: p.with}}, Cases: []results.Case{c}}}
}
