package results

import (
	"fmt"
	"html/template"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/charts"
)

// figure is one chart of the report.
type figure struct {
	ID, Title, Caption string
	SVG                template.HTML
	NarrowSVG          template.HTML // the same chart for a phone, where scaling SVG down would make its text unreadable
	Legend             []charts.Key
	Distributions      []Distribution
	Traffic            []Traffic
	Empty              string // why there is nothing to draw
}

// timeline plots the convergence checker's first series, and those with the same unit, over the fault windows.
func (v *runView) timeline() figure {
	f := figure{ID: v.ID + "-convergence", Title: "Convergence over time", Empty: "This run has no convergence samples."}
	d, _ := v.Verdict("convergence")
	t := timeline{faults: v.Faults, end: v.Virtual}
	for _, s := range d.Series {
		if len(s.Y) > 0 && (len(t.series) == 0 || s.Unit == t.series[0].Unit) && len(t.series) < charts.Hues {
			known := explain("convergence", s.Name)
			if s.Name = known.Label; known.Meaning != "" {
				f.Caption = known.Meaning + " Dips are normal while operations are in transit or a fault is active."
			}
			f.Legend = append(f.Legend, charts.LineKey(len(t.series), s.Name))
			t.series = append(t.series, s)
		}
	}
	if len(t.series) == 0 {
		return f
	}
	if len(v.Faults) > 0 {
		f.Legend = append(f.Legend, charts.AreaKey(charts.Band, "Any fault active"), charts.AreaKey(charts.Mark, "Fault window"))
	}
	for _, p := range v.Problems {
		if p.At > 0 {
			t.violations = append(t.violations, p.At)
		}
	}
	if len(t.violations) > 0 {
		f.Legend = append(f.Legend, charts.RuleKey(charts.Bad, "Violation"))
	}
	width := float64(charts.WideWidth)
	if len(v.Problems) > 0 { // it stands beside them
		width = charts.HalfWidth
	}
	f.SVG, f.NarrowSVG = t.draw(f.ID, f.Title, width), t.draw(f.ID+"-narrow", f.Title, charts.NarrowWidth)
	return f
}

// latency plots the distributions whose names contain word.
func (v *runView) latency(id, title, word, caption string) figure {
	f := figure{ID: v.ID + "-" + id, Title: title, Empty: "Nothing was measured."}
	var ds []Distribution
	for _, d := range v.Record.Distributions {
		if strings.Contains(d.Name, word) && (len(ds) == 0 || d.Unit == ds[0].Unit) && len(ds) < charts.Hues {
			ds = append(ds, d)
		}
	}
	if !slices.ContainsFunc(ds, func(d Distribution) bool { return len(d.Values) > 0 }) {
		return f
	}
	f.SVG = cumulative(f.ID, title, ds)
	f.Caption = caption
	f.Distributions = ds
	for i, d := range ds {
		f.Legend = append(f.Legend, charts.LineKey(i, explainMetric(d.Name).Label))
	}
	return f
}

// traffic plots the ten largest kinds of message and sums the others. Kinds without a payload go in the caption.
func (v *runView) traffic() figure {
	f := figure{ID: v.ID + "-traffic", Title: "Traffic by message kind", Empty: "No traffic was counted."}
	rows := slices.Clone(v.Record.Traffic)
	slices.SortStableFunc(rows, func(a, b Traffic) int {
		if a.Bytes != b.Bytes {
			return int(min(max(int64(b.Bytes)-int64(a.Bytes), -1), 1))
		}
		return strings.Compare(a.Kind, b.Kind)
	})
	var bare []string
	rows = slices.DeleteFunc(rows, func(r Traffic) bool {
		if r.Bytes > 0 {
			return false
		}
		bare = append(bare, fmt.Sprintf("%s, %s messages", r.Kind, Integer(r.Messages)))
		return true
	})
	if len(rows) == 0 {
		return f
	}
	if len(rows) > 10 {
		other := Traffic{Kind: fmt.Sprintf("%d others", len(rows)-9)}
		for _, r := range rows[9:] {
			other.Messages += r.Messages
			other.Bytes += r.Bytes
			other.Delivered += r.Delivered
			other.Lost += r.Lost
		}
		rows = append(rows[:9], other)
	}
	f.SVG = bars(f.ID, f.Title, rows)
	f.Caption = "Bytes sent over all links, by kind of message."
	if len(bare) > 0 {
		f.Caption += " Without a payload: " + strings.Join(bare, "; ") + "."
	}
	f.Traffic = rows
	f.Legend = []charts.Key{charts.AreaKey(charts.Hue(0), "delivered or in flight"), charts.AreaKey(charts.Hue(1), "lost")}
	return f
}
