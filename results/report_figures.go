package results

import (
	"fmt"
	"html/template"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
)

// figure is one chart of the report, with its table.
type figure struct {
	ID, Title, Caption string
	SVG                template.HTML
	Legend             []charts.Key
	Distributions      []Distribution
	Traffic            []Traffic
	Empty              string // why there is nothing to draw
}

// beaconWrites is a part of the writes, with its own total and its own deadline, so it is not plotted beside all writes.
const beaconWrites = "time of durable writes"

// ofAllAsked returns a distribution whose total is all work that was asked for, as in the table of unfinished work and in the
// terminal. A checker's own total may leave out some excused work.
func (r *Record) ofAllAsked(d Distribution) Distribution {
	if work, ok := r.Delay(d.Name); ok {
		d.Total = work.Asked
	}
	return d
}

// unfinished returns a sentence on the work that a measure has no time for, or "" if all finished.
func (r *Record) unfinished(name string) string {
	work, _ := r.Delay(name)
	if work.Finished == work.Asked || len(work.Causes) == 0 {
		return ""
	}
	return " Not finished: " + work.Why() + "."
}

// latency plots the distributions whose names contain word.
func (v *runView) latency(id, title, word, caption string) figure {
	f := figure{ID: v.ID + "-" + id, Title: title, Empty: "Nothing was measured."}
	var ds []Distribution
	for _, d := range v.Record.Distributions {
		fits := len(ds) == 0 || d.Unit == ds[0].Unit && len(ds) < charts.Hues
		if fits && strings.Contains(d.Name, word) && d.Name != beaconWrites {
			ds = append(ds, v.ofAllAsked(d))
		}
	}
	if !slices.ContainsFunc(ds, func(d Distribution) bool { return len(d.Values) > 0 }) {
		return f
	}
	f.plotDistributions(ds)
	f.Caption = caption
	if len(ds) == 1 {
		f.Caption += v.unfinished(ds[0].Name)
	}
	return f
}

// plotDistributions draws cumulative curves. Like the percentiles in their table, in the terminal and in the metrics, they are
// of the work that finished, so that each has one median. The legend counts that work if it is not all.
func (f *figure) plotDistributions(ds []Distribution) {
	curves := make([]charts.Curve, len(ds))
	for i, d := range ds {
		curves[i].Values = d.Values
		for _, q := range d.Q {
			curves[i].Percent = append(curves[i].Percent, 100*q)
		}
		label := explainMetric(d.Name).Label
		if d.Count < d.Total {
			label += fmt.Sprintf(" (%s of %s)", Integer(d.Count), Integer(d.Total))
		}
		f.Legend = append(f.Legend, charts.LineKey(i, label))
	}
	frame := charts.Frame{ID: f.ID, Title: f.Title, Description: describeDistributions(ds), Width: charts.HalfWidth, Height: charts.Height}
	f.SVG, f.Distributions = charts.Distributions(frame, ds[0].Unit, curves), ds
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
	var bars []charts.Bar
	for _, r := range rows {
		lost := min(r.Lost, r.Bytes)
		bars = append(bars, charts.Bar{Name: r.Kind, Parts: []float64{float64(r.Bytes - lost), float64(lost)}})
	}
	f.SVG = charts.Bars(charts.Frame{ID: f.ID, Title: f.Title, Description: describeTraffic(rows), Width: charts.HalfWidth}, "bytes", bars)
	f.Caption = "Bytes sent over all links, by kind of message."
	if len(bare) > 0 {
		f.Caption += " Without a payload: " + strings.Join(bare, "; ") + "."
	}
	f.Traffic = rows
	f.Legend = []charts.Key{charts.AreaKey(charts.Hue(0), "delivered or in flight"), charts.AreaKey(charts.Hue(1), "lost")}
	return f
}
