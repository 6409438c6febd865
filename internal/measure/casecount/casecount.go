// Package casecount converts a checker's counts for records and reports.
package casecount

import (
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Of returns a property's result as a record holds it.
func Of(p sim.PropertyResult) results.Property {
	out := results.Property{
		ID: p.ID, Class: results.PropertyClass(p.Class), Statement: p.Statement, Topic: p.Topic,
		Checked: p.Checked, Held: p.Held, Violated: p.Violated, Waived: p.Waived,
		Skipped: skips(p.Skipped), NotEvaluated: skips(p.NotEvaluated),
	}
	for _, x := range p.Excused {
		out.Excused = append(out.Excused, results.ExcusedCases(x))
	}
	return out
}

func skips(list []sim.Skip) (out []results.Skip) {
	for _, s := range list {
		out = append(out, results.Skip(s))
	}
	return out
}
