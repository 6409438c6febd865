package main

import (
	"fmt"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
)

const (
	settleTime = "time to settle"
	localTime  = "time to compute locally"
)

// taskRowName returns the name of a distribution in a table of task times, where the parts are indented.
func taskRowName(name string) string {
	switch name {
	case settleTime:
		return name
	case localTime:
		return "locally"
	}
	return "  " + strings.ToLower(results.Label("compute", name))
}

// settledShare says how many tasks the percentiles cover.
func settledShare(r *results.Record) string {
	d, counted := r.Delay(settleTime)
	if !counted {
		return ""
	}
	return fmt.Sprintf("   %s of %s tasks", results.Integer(d.Finished), results.Integer(d.Asked))
}

// taskTimes prints the percentiles of the time to settle and of its parts, what a task cost, and whether sharing paid.
func (p *printer) taskTimes(r *results.Record) {
	for i, d := range r.TaskTimes() {
		head, name, counts := "          ", taskRowName(d.Name), ""
		if i == 0 {
			head = "  tasks   "
			counts = settledShare(r)
		}
		at := func(q float64) string { return results.Amount(d.At(q), d.Unit) }
		fmt.Fprintf(p, "%s%-16s p50 %8s   p90 %8s   p99 %8s%s\n", head, name, at(0.5), at(0.9), at(0.99), counts)
	}
	if cost, ok := r.TaskCost(); ok {
		p.row("          ", cost.String())
	}
	local := r.LocalComparison()
	if local != "" {
		p.row("          ", local)
	}
}
