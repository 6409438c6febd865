package results

import (
	"fmt"
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
)

// backlog is the mean number of operations that a replica lacks, over time.
type backlog struct {
	missing Series // in transit or overdue
	// The parts of missing. They are empty if only the convergence checker's samples are known, as in records up to v0.5.
	inTransit, overdue Series

	// The series leave out an operation that no running replica has, so they can be zero although these are not.
	lost, undelivered int // acknowledged writes, and deliveries that were due by the end
}

// series finds a checker's series. It returns an empty one if there is none that can be drawn.
func (r *Record) series(checker, name string) Series {
	v, _ := r.Verdict(checker)
	i := slices.IndexFunc(v.Series, func(s Series) bool { return s.Name == name })
	if i < 0 || slices.ContainsFunc(v.Series[i].Y, func(y float64) bool { return math.IsNaN(y) || math.IsInf(y, 0) }) {
		return Series{}
	}
	return v.Series[i]
}

func (r *Record) backlog() backlog {
	b := backlog{
		inTransit: r.series("delivery", "operations in transit per replica"),
		overdue:   r.series("delivery", "operations overdue per replica"),
		lost:      r.losses().total(), undelivered: r.countViolations(eventualDelivery).unexcused(),
	}
	if len(b.inTransit.At) == 0 || !slices.Equal(b.inTransit.At, b.overdue.At) {
		b.inTransit, b.overdue, b.missing = Series{}, Series{}, r.series("convergence", "operations missing per replica")
		return b
	}
	b.missing.At = b.inTransit.At
	for i, y := range b.inTransit.Y {
		b.missing.Y = append(b.missing.Y, y+b.overdue.Y[i])
	}
	return b
}

// lastChange returns the last time at which the backlog differed from its final value by a tenth of its peak.
func (b backlog) lastChange() Seconds {
	y := b.missing.Y
	if len(y) == 0 {
		return 0
	}
	noise := slices.Max(y) / 10
	for i := len(y) - 2; i >= 0; i-- {
		if math.Abs(y[i]-y[len(y)-1]) > noise {
			return b.missing.At[i+1]
		}
	}
	return 0
}

// addTo adds the backlog's panel to a story, if it was measured.
func (b backlog) addTo(s *story) {
	const height = 100
	title := "Operations missing per replica"
	if b.lost > 0 || b.omitsUndelivered() {
		title += ", apart from lost ones"
	}
	switch {
	case len(b.inTransit.At) > 0:
		legend := []charts.Key{charts.AreaKey(charts.Tint, "in transit"), charts.AreaKey(charts.Bad, "overdue")}
		s.add("backlog", title, b.String(), legend, s.chart(height, charts.Panel{Style: charts.Areas, Layers: []charts.Layer{
			{Points: b.overdue.points(), Colour: charts.Bad, Fill: charts.Bad},
			{Points: b.inTransit.points(), Colour: charts.Hue(0), Fill: charts.Tint},
		}}))
		s.Caption += " An honest author's operation is missing at a running honest replica if another one has it. " +
			"It is in transit until its deadline, which faults postpone, and overdue after that."
	case len(b.missing.At) > 0:
		legend := []charts.Key{charts.LineKey(0, "at the samples")}
		s.add("backlog", title, b.String(), legend, s.chart(height, charts.Panel{Layers: []charts.Layer{{Points: b.missing.points()}}}))
		s.Caption += " An operation is missing at a running honest replica if another one has it. " +
			"This record has only a few samples, which do not separate overdue operations from those in transit."
	}
}

// omitsUndelivered reports whether the chart ends at zero although deliveries were never made.
func (b backlog) omitsUndelivered() bool {
	y := b.missing.Y
	if len(b.overdue.Y) > 0 {
		y = b.overdue.Y
	}
	return b.undelivered > 0 && len(y) > 0 && y[len(y)-1] == 0
}

// String says when the replicas were furthest behind, and whether operations were overdue.
func (b backlog) String() string {
	if len(b.missing.Y) == 0 {
		return ""
	}
	peak := slices.Max(b.missing.Y)
	isComplete := b.lost == 0 && b.undelivered == 0
	switch {
	case peak == 0 && !isComplete:
		return ""
	case peak == 0:
		return "No replica was seen to lack an operation."
	}
	worst := fmt.Sprintf("%s, a replica lacked %s on average.", Span(b.missing.At[slices.Index(b.missing.Y, peak)]), operations(peak))
	if len(b.overdue.Y) == 0 {
		return "In the worst sample, at " + worst
	}
	text := "At the worst, at " + worst
	first := slices.IndexFunc(b.overdue.Y, func(y float64) bool { return y > 0 })
	last := b.overdue.Y[len(b.overdue.Y)-1]
	switch {
	case first < 0 && b.undelivered > 0:
		return text
	case first < 0:
		return text + " None was overdue."
	case last == 0 && b.undelivered > 0:
		return fmt.Sprintf("%s Operations were first overdue at %s.", text, Span(b.overdue.At[first]))
	case last == 0:
		return fmt.Sprintf("%s Operations were first overdue at %s, and none was at the end.", text, Span(b.overdue.At[first]))
	}
	return fmt.Sprintf("%s Operations were first overdue at %s, and at the end still %s per replica.", text, Span(b.overdue.At[first]), Figure(last))
}

func operations(mean float64) string {
	if Figure(mean) == "1" {
		return "1 operation"
	}
	return Figure(mean) + " operations"
}

// recovery is how the replicas caught up with the operations that were saved before the last fault ended.
type recovery struct {
	replicas Delay   // zero if the run had no faults, or did not outlast them
	slowest  float64 // in seconds
	since    float64 // the end of the last fault; NaN in records up to v0.5
	lacking  bool    // a replica lacks an operation at the end that it should have, whatever it had caught up with before
	diverged bool    // the convergence checker found violations, so having the same operations may not have been enough
}

func (r *Record) recovery() recovery {
	const name = "time to converge"
	x := recovery{since: math.NaN()}
	x.replicas, _ = r.Delay(name)
	if d, _ := r.Distribution(name); len(d.Values) > 0 {
		x.slowest = d.Values[len(d.Values)-1]
	}
	convergence, _ := r.Verdict("convergence")
	x.diverged = convergence.Outcome == Fail || len(convergence.Known) > 0
	x.lacking = r.LostWrites() > 0 || r.countViolations(eventualDelivery).unexcused() > 0
	delivery, _ := r.Verdict("delivery")
	if i := slices.IndexFunc(delivery.Metrics, func(m Metric) bool { return m.Name == "end of the last fault" }); i >= 0 {
		x.since = delivery.Metrics[i].Value
	}
	return x
}

// convergedAt returns the time at which the last replica had caught up. It reports false if one never did, or the time is
// not known.
func (x recovery) convergedAt() (float64, bool) {
	if x.replicas.Finished == 0 || x.replicas.Open > 0 || x.lacking || math.IsNaN(x.since) {
		return 0, false
	}
	return x.since + x.slowest, true
}

// verb says what the replicas did at convergedAt.
func (x recovery) verb() string {
	if x.diverged {
		return "caught up"
	}
	return "converged"
}

// String states the time to converge.
func (x recovery) String() string {
	d := x.replicas
	if d.Open > 0 {
		return fmt.Sprintf("The replicas did not converge after the last fault: %s of %s still lacked operations at the end.",
			Integer(d.Open), plural(d.Asked, "host"))
	}
	if x.lacking {
		return "Replicas lacked operations at the end."
	}
	if d.Finished == 0 {
		return ""
	}
	text := "The replicas " + x.verb() + " " + Amount(x.slowest, "s") + " after the last fault"
	if x.slowest == 0 {
		text = "No replica was behind when the last fault ended"
	}
	if at, ok := x.convergedAt(); ok {
		text += ", at " + Amount(at, "s")
	}
	if d.Excused > 0 {
		text += fmt.Sprintf(", apart from %s down or outside the core", plural(d.Excused, "host"))
	}
	return text + "."
}
