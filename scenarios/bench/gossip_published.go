package bench

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/measure/confidence"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// PublishedFigure is one of a scenario's published figures, beside that of a case.
type PublishedFigure struct {
	Ours   Estimate `json:"ours"` // its Runs is 0 if nothing measured the metric
	Theirs float64  `json:"theirs"`
	Source string   `json:"source"`
	Nodes  int      `json:"nodes"` // of the published experiment
}

// publishedFor returns the published figures that a case is compared with. They are about the scenario's own strategy and load.
func (o *GossipOptions) publishedFor(c GossipCase) []spec.Published {
	if o.Scenario == nil || o.Curve != "" || c.Strategy != spec.BroadcastFigures(o.Scenario.Node).Strategy {
		return nil
	}
	return o.Scenario.Published
}

// publishedMetrics returns a run's value of each published figure that was measured. The benchmark's own metric comes before
// a checker's of the same name, which has no warm-up and counts delays from saving.
func (o *GossipOptions) publishedMetrics(row GossipRow, r *results.Record) (ours []results.Metric) {
	all := slices.Clone(row.Figures)
	for _, v := range r.Verdicts {
		all = append(all, v.Metrics...)
	}
	for _, p := range o.publishedFor(row.GossipCase) {
		if m, ok := metricNamed(all, p.Metric); ok {
			ours = append(ours, m)
		}
	}
	return ours
}

func metricNamed(all []results.Metric, name string) (results.Metric, bool) {
	i := slices.IndexFunc(all, func(m results.Metric) bool { return m.Name == name })
	if i < 0 {
		return results.Metric{}, false
	}
	return all[i], true
}

// comparePublished returns GossipSummary.Published for the runs of a case.
func (o *GossipOptions) comparePublished(rows []GossipRow) (figures []PublishedFigure) {
	for _, p := range o.publishedFor(rows[0].GossipCase) {
		ours := Estimate{Name: p.Metric}
		var values []float64
		for _, r := range rows {
			if m, ok := metricNamed(r.published, p.Metric); ok {
				values = append(values, m.Value)
				ours.Unit = m.Unit
				ours.LowerBound = ours.LowerBound || slices.Contains(r.LowerBounds, p.Metric)
			}
		}
		if len(values) > 0 {
			x := confidence.Of(values)
			ours.Runs, ours.Mean, ours.StdErr, ours.Margin = len(values), x.Mean, x.StdErr, x.Margin
		}
		figures = append(figures, PublishedFigure{ours, p.Value, p.Source, cmp.Or(p.Nodes, o.Scenario.Nodes)})
	}
	return figures
}

// publishedWarnings says if no case is compared with the scenario's published figures.
func (o *GossipOptions) publishedWarnings() []string {
	if o.Scenario == nil || len(o.Scenario.Published) == 0 {
		return nil
	}
	const leftOut = "the scenario's published figures are left out: they are for "
	switch own := spec.BroadcastFigures(o.Scenario.Node).Strategy; {
	case o.Curve != "" || o.Limit != nil:
		return []string{leftOut + "its own workload, which is varied here"}
	case !slices.Contains(o.strategies(), own):
		return []string{leftOut + own + ", which --strategy does not have"}
	}
	return nil
}

// publishedText formats a block for each case that has published figures.
func (t GossipTable) publishedText() string {
	const format = "%-40s %16s %10s  "
	var b strings.Builder
	for _, c := range t.Cases {
		if len(c.Published) == 0 {
			continue
		}
		fmt.Fprintf(&b, "%s\n"+format+"source\n", strings.Join(c.words(), ", "), "", "ours", "published")
		for _, p := range c.Published {
			ours := p.Ours.text(c.Runs)
			if p.Ours.Runs == 0 {
				ours = "not measured"
			}
			head := fmt.Sprintf(format, p.Ours.title(), ours, fmt.Sprintf("%.6g", p.Theirs))
			b.WriteString(results.Row(head, fmt.Sprintf("%s nodes; %s", results.Integer(p.Nodes), p.Source)))
		}
		b.WriteByte('\n')
	}
	return b.String()
}
