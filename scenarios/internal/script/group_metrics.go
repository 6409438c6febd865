package script

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/delays"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// groupTime is a distribution whose values a checker attributes to hosts.
type groupTime struct{ source, name string }

func groupTimes() []groupTime {
	return []groupTime{
		{"delivery", "delivery"}, {"delivery", "time to first reply"}, {"durability", "time to durable"}, {"compute", "time to settle"},
	}
}

// groupCount is a metric that a Meter counts for each host.
type groupCount struct {
	source, name, unit string
	of                 func(hostCounts) int64
}

func groupCounts() []groupCount {
	return []groupCount{
		{trafficSource, "messages sent", "", func(c hostCounts) int64 { return c.messages }},
		{trafficSource, "bytes sent", "B", func(c hostCounts) int64 { return c.bytes }},
		{runSource, "requests", "", func(c hostCounts) int64 { return c.requests }},
		{runSource, "boots", "", func(c hostCounts) int64 { return c.boots }},
	}
}

// checkGroupMetric rejects a metric that is only measured for the whole run.
func checkGroupMetric(metric string) error {
	var names []string
	isNamed := func(source, name string) bool { return metric == name || metric == source+"/"+name }
	for _, t := range groupTimes() {
		if slices.ContainsFunc(statistics(), func(suffix string) bool { return isNamed(t.source, t.name+suffix) }) {
			return nil
		}
		names = append(names, t.name)
	}
	for _, c := range groupCounts() {
		if isNamed(c.source, c.name) {
			return nil
		}
		names = append(names, c.name)
	}
	return fmt.Errorf("%s is of the whole run; remove groups, or use one of %s", metric, strings.Join(names, ", "))
}

// hostTimer is a checker that can keep the values of its distributions by host.
type hostTimer interface {
	KeepHostTimes()
	HostTimes(name string, h sim.HostID) []time.Duration
}

// MeterName is the name of a Meter's verdict, which says nothing and is left out of records.
const MeterName = "group-metrics"

// Meter measures each host, for the assertions about the metrics of groups.
type Meter struct {
	counts []hostCounts // by host
	timers map[string]hostTimer
}

type hostCounts struct{ messages, bytes, requests, boots int64 }

// NewMeter returns the Meter that must observe the run beside the checkers, or nil if no assertion needs one.
func (r *Run) NewMeter(checkers []sim.Checker) *Meter {
	if !slices.ContainsFunc(r.assertions, func(a *assertion) bool { return a.Metric != "" && len(a.Groups) > 0 }) {
		return nil
	}
	r.meter = &Meter{counts: make([]hostCounts, len(r.env.Hosts)+1), timers: map[string]hostTimer{}}
	for _, c := range checkers {
		timer, ok := c.(hostTimer)
		if ok {
			timer.KeepHostTimes()
			r.meter.timers[c.Name()] = timer
		}
	}
	return r.meter
}

func (*Meter) Name() string                   { return MeterName }
func (*Meter) Wants() sim.Kinds               { return sim.OnSend | sim.OnRequest | sim.OnBoot }
func (*Meter) Sample(time.Duration, sim.View) {}
func (*Meter) Verdict(sim.End) sim.Verdict    { return sim.Verdict{Checker: MeterName, Checked: 1} }

func (m *Meter) Observe(e *sim.Event) {
	c := &m.counts[e.Host]
	switch e.Kind {
	case sim.OnSend:
		c.messages++
		c.bytes += int64(len(e.Effect.(*step.Send).Bytes))
	case sim.OnRequest:
		c.requests++
	case sim.OnBoot:
		c.boots++
	}
}

// metricsOf returns the metrics of some hosts together, as SOURCE/NAME. A distribution without values has only a count.
func (m *Meter) metricsOf(hosts []sim.HostID) (list []results.Metric) {
	for _, t := range groupTimes() {
		times := m.sortedTimes(t, hosts)
		name := t.source + "/" + t.name
		list = append(list, results.Metric{Name: name + " count", Value: float64(len(times))})
		if len(times) == 0 {
			continue
		}
		for _, p := range []int{50, 90, 99, 100} {
			nearestRank := (len(times)*p + 99) / 100
			list = append(list, results.Metric{Name: fmt.Sprintf("%s p%d", name, p), Value: times[nearestRank-1].Seconds(), Unit: "s"})
		}
	}
	for _, c := range groupCounts() {
		total := results.Metric{Name: c.source + "/" + c.name, Unit: c.unit}
		for _, h := range hosts {
			total.Value += float64(c.of(m.counts[h]))
		}
		list = append(list, total)
	}
	return list
}

// sortedTimes returns some hosts' values of a distribution.
func (m *Meter) sortedTimes(t groupTime, hosts []sim.HostID) (times []time.Duration) {
	if m.timers[t.source] == nil {
		return nil
	}
	for _, h := range hosts {
		times = append(times, m.timers[t.source].HostTimes(t.name, h)...)
	}
	slices.Sort(times)
	return times
}

// delaysOf returns the part of the run's measures that belongs to some hosts, which are in ascending order.
func (m *Meter) delaysOf(hosts []sim.HostID, all []delays.Measure) (list []delays.Measure) {
	for _, whole := range all {
		t := groupTime{whole.Checker, whole.Name}
		if !slices.Contains(groupTimes(), t) {
			continue
		}
		part := delays.OfSorted(t.source, t.name, m.sortedTimes(t, hosts))
		for _, x := range whole.Misses {
			if _, belongs := slices.BinarySearch(hosts, x.Host); belongs {
				part.Misses = append(part.Misses, x)
			}
		}
		list = append(list, part)
	}
	return list
}
