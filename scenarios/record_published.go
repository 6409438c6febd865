package scenarios

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/results"
)

// comparePublished adds the scenario's published results to a record, each beside the run's own value.
func comparePublished(s *Scenario, r *results.Record) {
	var all []results.Metric
	for _, v := range r.Verdicts {
		all = append(all, v.Metrics...)
	}
	for _, p := range s.Published {
		if i := slices.IndexFunc(all, func(m results.Metric) bool { return m.Name == p.Metric }); i >= 0 {
			r.Published = append(r.Published, results.Published{Name: p.Metric, Ours: all[i].Value, Theirs: p.Value, Source: p.Source})
		} else {
			r.Warnings = append(r.Warnings, fmt.Sprintf("published: no checker measured %q", p.Metric))
		}
	}
	if len(s.Published) == 0 {
		return
	}
	for _, p := range s.Published {
		nodes := cmp.Or(p.Nodes, s.Nodes)
		warning := fmt.Sprintf("the published figures are for %d nodes, but this run has %d", nodes, r.Nodes)
		if r.Nodes != nodes && !slices.Contains(r.Warnings, warning) {
			r.Warnings = append(r.Warnings, warning)
		}
	}
	if i := slices.IndexFunc(r.Settings, func(x results.Setting) bool { return !x.Default && x.Name != "store" }); i >= 0 {
		r.Warnings = append(r.Warnings, fmt.Sprintf("the published figures are for the unmodified scenario, but this run sets %s", r.Settings[i].Name))
	}
}
