package main

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
)

// mainDelays has the measure that a checker's line of the summary counts, with a claim short enough to leave room for it.
var mainDelays = map[string]struct{ name, claim, finished string }{
	"delivery":   {"delivery", "no replica is overdue", "delivered"},
	"durability": {"time to durable", "no durable write is lost", "durable"},
	"finality":   {"time until final", "checkpoints form one chain", "final"},
	"compute":    {"time to settle", "accepted results are correct", "settled"},
}

// passLine says what a checker that passed has verified, and how much. Counts of work displace the claim if both
// do not fit in the width.
func passLine(r *results.Record, v results.Verdict, width int) string {
	line := mainDelays[v.Checker]
	d, measured := r.Delay(line.name)
	if len(v.Known) > 0 { // its claim does not hold
		return "no violation, apart from known defects (" + extent(v) + ")"
	}
	if v.Checker == "durability" && r.LostWrites() > 0 { // the holders' disks may have a write that none can apply
		line.claim = "no violation found"
	}
	if !measured {
		return cmp.Or(properties[v.Checker], "no violation found") + " (" + extent(v) + ")"
	}
	counts := d.Counts(line.finished)
	text := line.claim + " (" + counts + ")"
	if results.Width(text) > width {
		return counts
	}
	return text
}

// delays prints the counts and the percentiles of every measure of delay, and then the bounds.
func (p *printer) delays(r *results.Record) {
	for _, d := range r.Delays {
		text := d.Name + ": " + d.Counts("finished")
		if len(d.Causes) > 0 {
			text += " (" + d.Why() + ")"
		}
		p.row("  delay   ", text)
		if percentiles := percentilesOf(r, d); percentiles != "" {
			p.row("            ", percentiles)
		}
	}
	p.bounds(r)
}

// percentilesOf lists the percentiles of the finished work of a measure. Those of tasks have a table of their own.
func percentilesOf(r *results.Record, d results.Delay) string {
	if d.Checker == "compute" {
		return ""
	}
	v, _ := r.Verdict(d.Checker)
	var parts []string
	for _, m := range v.Metrics {
		if percent, ok := strings.CutPrefix(m.Name, d.Name+" p"); ok {
			parts = append(parts, "p"+percent+" "+results.Amount(m.Value, m.Unit))
		}
	}
	return strings.Join(parts, ", ")
}

// bounds prints the measured value of each bound on a metric that holds. A violation says its own.
func (p *printer) bounds(r *results.Record) {
	v, _ := r.Verdict("assertions")
	for _, m := range v.Metrics {
		name := strings.TrimPrefix(m.Name, results.ValueOfBound)
		x, found := v.Property(v.Checker + "/" + name)
		if found && x.Violated == 0 {
			statement := strings.TrimSuffix(x.Statement, ".")
			p.row("  bound   ", fmt.Sprintf("%s: %s, got %s", name, statement, results.Amount(m.Value, m.Unit)))
		}
	}
}
