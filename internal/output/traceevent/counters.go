package traceevent

import (
	"fmt"
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/run/linkload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A counter has fewer values if there are many hosts, so that the counters do not outgrow the events.
const (
	mostValues       = 500
	leastValues      = 50
	valuesOfAllHosts = 50_000
)

// counter is one quantity of a link. Perfetto names its track by the record's name and the unit.
type counter struct {
	name, unit string
	value      func(linkload.Point) float64
}

func counters() []counter {
	return []counter{
		{"rate", "bit/s", func(p linkload.Point) float64 { return p.Rate }},
		{"throughput", "bit/s", func(p linkload.Point) float64 { return math.Round(p.Throughput) }},
		{"queue", "bytes", func(p linkload.Point) float64 { return float64(p.Queued) }},
		{"queueing delay", "ms", func(p linkload.Point) float64 { return float64(p.Delay.Microseconds()) / 1000 }},
		{"send buffers", "bytes", func(p linkload.Point) float64 { return float64(p.Unsent) }},
	}
}

// WriteLinks adds counters for the uplinks and downlinks of some hosts. One that is always 0 is left out.
func (w *Writer) WriteLinks(links *linkload.Recorder, hosts []sim.HostID, p Period) {
	values := min(mostValues, max(leastValues, valuesOfAllHosts/max(1, len(hosts))))
	for _, h := range hosts {
		for _, direction := range []linkload.Direction{linkload.Down, linkload.Up} {
			points := links.Curve(linkload.Link{Host: h, Direction: direction}, p.From, p.To, values)
			for _, c := range counters() {
				w.writeCounter(fmt.Sprintf("host %d %v %s", h, direction, c.name), c, points)
			}
		}
	}
}

// writeCounter writes the first value of a counter and its changes.
func (w *Writer) writeCounter(name string, c counter, points []linkload.Point) {
	if !slices.ContainsFunc(points, func(p linkload.Point) bool { return c.value(p) != 0 }) {
		return
	}
	for i, p := range points {
		if i == 0 || c.value(p) != c.value(points[i-1]) {
			w.put(&record{Name: name, Phase: "C", At: microseconds(p.At), Thread: process, Args: map[string]float64{c.unit: c.value(p)}})
		}
	}
}
