package results

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/plot/plotter"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
)

// requestLabels names the measures of Requests.Latencies in the chart's legend.
var requestLabels = map[string]string{
	"time to durable":      "write, until durable",
	"write acknowledged":   "write, until acknowledged",
	"time until final":     "write, until final",
	"time to settle":       "task",
	"time of quorum reads": "quorum read",
	"time of fetches":      "remote view",
	"time to first reply":  "first reply",
}

// mostlyMadeBy returns the time by which 95 % of the listed requests had been made.
func (r Requests) mostlyMadeBy() Seconds {
	var times []Seconds
	for _, l := range r.Latencies {
		times = append(times, l.At...)
	}
	for _, f := range r.Failures {
		times = append(times, f.At...)
	}
	if len(times) == 0 {
		return 0
	}
	slices.Sort(times)
	return times[len(times)*95/100]
}

// addLatencies plots how long each request took, at the time when it was made.
func (s *story) addLatencies(all []RequestLatencies) {
	// The most frequent kind is drawn first, so that it hides no other.
	all = slices.DeleteFunc(mostFrequentFirst(all), func(l RequestLatencies) bool { return len(l.At) == 0 })
	if len(all) == 0 {
		return
	}
	p := charts.Panel{Style: charts.Scatter, Unit: "s"}
	var legend []charts.Key
	var description []string
	thinned := false
	for i, l := range all {
		layer := charts.Layer{Colour: charts.Hue(i)}
		for j, at := range l.At {
			layer.Points = append(layer.Points, plotter.XY{X: seconds(at), Y: seconds(l.Took[j])})
		}
		label, slowest := requestLabel(l.Name), slices.Max(l.Took)
		p.Layers, legend = append(p.Layers, layer), append(legend, charts.DotKey(layer.Colour, label))
		description = append(description, fmt.Sprintf("%s: %s; the slowest was made at %s and took %s.",
			label, plural(l.Finished, "request"), Span(l.At[slices.Index(l.Took, slowest)]), Span(slowest)))
		thinned = thinned || len(l.At) < l.Finished
	}
	s.add("latency", "Latency of requests", strings.Join(description, " "), legend, s.chart(104, p))
	s.Caption += " A request stands at the time when it was made."
	if thinned {
		s.Caption += " Where there are too many, the dots are the fastest, the median and the slowest of each short period."
	}
}

// failureClass is one colour of the chart of failed requests.
type failureClass struct {
	label    string
	colour   charts.Colour
	includes func(RequestFailures) bool
}

// failureClasses divides the causes. A cause belongs to the first class that includes it.
var failureClasses = []failureClass{
	{"timed out or never finished", charts.Bad, func(f RequestFailures) bool { return !f.Excused }},
	{"host down", charts.Hue(3), func(f RequestFailures) bool { return f.Cause == "at a host that was down" }},
	{"denied", charts.Muted, func(f RequestFailures) bool { return f.Cause == "denied" }},
	{"otherwise excused", charts.Hue(2), func(RequestFailures) bool { return true }},
}

// failureInterval returns the round period that one column covers.
func (s *story) failureInterval() float64 {
	const columns = 100
	busy := s.axis.End
	if from, factor := s.axis.Quiet(); factor > 0 {
		busy = from
	}
	return charts.LinearTicks{Steps: columns}.Ticks(0, max(busy, 1))[1].Value
}

// addFailures plots the number of failed requests in each interval.
func (s *story) addFailures(all []RequestFailures) {
	p := charts.Panel{Style: charts.Columns, Interval: s.failureInterval()}
	interval := Seconds(math.Round(p.Interval * 1e9))
	counts := make([]map[Seconds]int, len(failureClasses))
	for _, f := range all {
		class := slices.IndexFunc(failureClasses, func(c failureClass) bool { return c.includes(f) })
		if counts[class] == nil {
			counts[class] = map[Seconds]int{}
		}
		for i, at := range f.At {
			counts[class][at-at%interval] += f.N[i]
		}
	}
	var legend []charts.Key
	var description []string
	for i, class := range failureClasses {
		times := slices.Sorted(maps.Keys(counts[i]))
		if len(times) == 0 {
			continue
		}
		layer, total := charts.Layer{Colour: class.colour}, 0
		for _, at := range times {
			layer.Points = append(layer.Points, plotter.XY{X: seconds(at), Y: float64(counts[i][at])})
			total += counts[i][at]
		}
		label := Integer(total) + " " + class.label
		p.Layers, legend = append(p.Layers, layer), append(legend, charts.AreaKey(class.colour, label))
		description = append(description, fmt.Sprintf("%s, between %s and %s.", label, Span(times[0]), Span(times[len(times)-1]+interval)))
	}
	if len(p.Layers) > 0 {
		s.add("failures", "Failed requests per "+Span(interval), strings.Join(description, " "), legend, s.chart(54, p))
	}
}
