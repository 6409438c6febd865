package main

import (
	"cmp"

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

// delays prints the counts of every measure of delay.
func (p *printer) delays(r *results.Record) {
	for _, d := range r.Delays {
		text := d.Name + ": " + d.Counts("finished")
		if len(d.Causes) > 0 {
			text += " (" + d.Why() + ")"
		}
		p.row("  delay   ", text)
	}
}
