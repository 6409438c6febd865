package ci

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/plural"
	"github.com/lifegraph-os/lgos-sim/results"
)

// performance is the result of comparing delays and bytes with an earlier build.
type performance struct {
	with      string   // the earlier build's name; empty if there is none
	limit     *float64 // Options.FailSlower
	seeds     int      // of each scenario
	scenarios []results.Comparison
	skipped   []string // what was not compared, and why
	undecided string   // why the gate cannot pass, apart from a regression; also in Report.Left
}

func (p *performance) gates() bool { return p.limit != nil }

func (p *performance) skip(what, why string) {
	text := what + ": " + why
	if !slices.Contains(p.skipped, text) {
		p.skipped = append(p.skipped, text)
	}
}

// hasInterval reports whether any metric had enough seeds for a verdict.
func (p *performance) hasInterval() bool {
	return slices.ContainsFunc(p.scenarios, func(c results.Comparison) bool { return len(c.Changes) > c.Count(results.TooFew) })
}

// fails reports whether a metric's whole interval lies beyond the limit.
func (p *performance) fails(row results.Change) bool { return p.gates() && row.Worse > *p.limit }

// regressions returns an error annotation for each metric that fails the gate.
func (p *performance) regressions() (list []Annotation) {
	for _, c := range p.scenarios {
		for _, row := range c.Changes {
			if !p.fails(row) {
				continue
			}
			text := fmt.Sprintf("it is %s, and was %s in %s (ratio %s)",
				results.Amount(row.After, row.Unit), results.Amount(row.Before, row.Unit), p.with, intervalText(row))
			list = append(list, Annotation{Level: "error", Title: row.Name + " is worse in " + c.Benchmark, Text: text})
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
func (p *performance) summary() string {
	rows, worse := 0, 0
	for _, c := range p.scenarios {
		rows += len(c.Changes)
		worse += c.Count(results.Slower)
	}
	if rows == 0 {
		return "no metric was compared with " + p.with
	}
	margin := ""
	if p.gates() {
		worse = len(p.regressions())
		margin = " by more than " + results.Amount(*p.limit, "share")
	}
	return fmt.Sprintf("%d of %s worse than in %s%s (%d seeds, %v %% confidence)",
		worse, plural.Count(rows, "metric"), p.with, margin, p.seeds, 100*performanceConfidence)
}

func intervalText(row results.Change) string {
	if row.What == results.TooFew {
		return ""
	}
	return fmt.Sprintf("%.2f..%.2f", row.Low, row.High)
}

func (p *performance) verdict(row results.Change) string {
	switch {
	case p.fails(row):
		return "fail"
	case row.What == results.Slower:
		return "worse"
	case row.What == results.Faster:
		return "better"
	case row.What == results.TooFew:
		return "too few seeds"
	}
	return ""
}

// line formats a metric. The layout has six strings: name, before, after, ratio, interval and verdict.
func (p *performance) line(layout string, row results.Change) string {
	before, after := results.Amount(row.Before, row.Unit), results.Amount(row.After, row.Unit)
	text := fmt.Sprintf(layout, row.Name, before, after, fmt.Sprintf("%.2f", row.Ratio), intervalText(row), p.verdict(row))
	return strings.TrimRight(text, " ") + "\n"
}

// text formats the comparison for a terminal.
func (p *performance) text() string {
	if p.with == "" {
		return ""
	}
	var b strings.Builder
	b.WriteString(results.Row("perf    ", p.summary()))
	for _, c := range p.scenarios {
		fmt.Fprintf(&b, "        %-30s %9s %9s %6s %12s\n", c.Benchmark, "before", "after", "ratio", "interval")
		for _, row := range c.Changes {
			b.WriteString(p.line("          %-28s %9s %9s %6s %12s  %s", row))
		}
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
	if len(p.scenarios) > 0 {
		b.WriteString("\n| scenario | metric | before | after | ratio | interval | verdict |\n|---|---|--:|--:|--:|--:|---|\n")
	}
	for _, c := range p.scenarios {
		for _, row := range c.Changes {
			b.WriteString("| " + cell(c.Benchmark) + p.line(" | %s | %s | %s | %s | %s | %s |", row))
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
