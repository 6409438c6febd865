package results

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
)

// releasePrefix begins the names of the compatibility checker's series that count the honest nodes of one release.
const releasePrefix = "hosts up: "

// Releases returns how many honest nodes ran each release over time, oldest first. A series is named after its release,
// and each value holds until the next. A run with only one release has none.
func (r *Record) Releases() (list []Series) {
	v, _ := r.Verdict("compatibility")
	for _, s := range v.Series {
		if name, ok := strings.CutPrefix(s.Name, releasePrefix); ok && len(s.Y) > 0 {
			s.Name = name
			list = append(list, s)
		}
	}
	return list
}

// ReleaseSummary says in one line on how many honest nodes each release ran, or returns "" if the run had only one.
func (r *Record) ReleaseSummary() string {
	var parts []string
	for _, s := range r.Releases() {
		most, last := int(slices.Max(s.Y)), int(s.Y[len(s.Y)-1])
		if most == last {
			parts = append(parts, fmt.Sprintf("%s on %s", s.Name, plural(most, "host")))
		} else {
			parts = append(parts, fmt.Sprintf("%s on up to %s, %s at the end", s.Name, plural(most, "host"), Integer(last)))
		}
	}
	return strings.Join(parts, "; ")
}

// versions plots the honest nodes that are up, by release, over the fault windows.
func (v *runView) versions() story {
	s := story{ID: v.ID + "-versions", Title: "Versions over time", axis: v.axis(), width: charts.WideWidth}
	releases := v.Releases()
	if len(releases) == 0 {
		return s
	}
	p := charts.Panel{Style: charts.Steps}
	var legend []charts.Key
	for i, release := range releases {
		p.Layers, legend = append(p.Layers, charts.Layer{Points: release.points()}), append(legend, charts.LineKey(i, release.Name))
	}
	s.add("hosts", "Honest nodes that are up, by release", describeSeries(releases), legend, s.chart(150, p))
	s.addFaults(v.Sums)
	s.Summary = v.ReleaseSummary() + "."
	return s
}
