package main

import (
	"fmt"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
)

// taskTimes prints the percentiles of the time to settle and of its parts, and whether sharing paid.
func (p *printer) taskTimes(r *results.Record) {
	for i, d := range r.TaskTimes() {
		head, name := "  tasks   ", d.Name
		if i > 0 {
			head, name = "          ", "  "+strings.ToLower(results.Label("compute", d.Name))
		}
		at := func(q float64) string { return results.Amount(d.At(q), d.Unit) }
		fmt.Fprintf(p, "%s%-16s p50 %8s   p90 %8s   p99 %8s\n", head, name, at(0.5), at(0.9), at(0.99))
	}
	local := r.LocalComparison()
	if local != "" {
		p.row("          ", local)
	}
}
