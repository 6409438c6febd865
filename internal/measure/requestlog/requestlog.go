// Package requestlog turns the checkers' measures of delay into a record's account of clients' requests over time.
package requestlog

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	groups          = 400  // of a measure with too many samples to list; three of each are kept
	maxFailureTimes = 1000 // of one cause
	named           = 3    // of the slowest requests of each measure, and of those that it misses without an excuse
)

// timed lists the measures that follow a client's request to its result. Of several that miss a request, the first gives
// the cause, so the specific ones precede those of all writes.
var timed = []string{"time to settle", "time of quorum reads", "time of fetches", "write acknowledged", "time to durable", "time until final"}

// firstReply is the measure of local replies. They take no time worth plotting, but a missing one is a failure.
const firstReply = "time to first reply"

// Of returns the latencies and failures in a run's measures. unissued has the times of the requests that found their host down.
func Of(measures []delays.Measure, unissued []time.Duration) (r results.Requests) {
	failed := failures{times: map[delays.Cause][]time.Duration{}, seen: map[request]bool{}}
	if len(unissued) > 0 {
		failed.times[delays.HostDown] = slices.Clone(unissued)
	}
	var plotted []delays.Measure
	for _, name := range append(slices.Clone(timed), firstReply) {
		i := slices.IndexFunc(measures, func(m delays.Measure) bool { return m.Name == name })
		if i < 0 {
			continue
		}
		late := failed.add(measures[i].Misses)
		r.Slowest = append(r.Slowest, earliest(name, late)...)
		if name != firstReply && len(measures[i].Samples) > 0 {
			plotted = append(plotted, measures[i])
		}
	}
	period := choosePeriod(plotted)
	r.Period = results.Seconds(period)
	for _, m := range plotted {
		r.Latencies = append(r.Latencies, latencies(m, period))
		r.Slowest = append(r.Slowest, slowest(m)...)
	}
	for _, cause := range slices.Sorted(maps.Keys(failed.times)) {
		r.Failures = append(r.Failures, countFailures(cause, failed.times[cause]))
	}
	return r
}

type request struct {
	host sim.HostID
	id   uint64
}

// failures collects the times at which failed requests were made.
type failures struct {
	times map[delays.Cause][]time.Duration
	seen  map[request]bool
}

// add counts the requests that no earlier measure has missed, and returns those of them that have no excuse.
func (f failures) add(misses []delays.Miss) (late []delays.Miss) {
	for _, m := range misses {
		if m.Cause == delays.Unobserved { // it may well have succeeded
			continue
		}
		for _, w := range m.Requests {
			id := request{w.Host, w.Request}
			if f.seen[id] {
				continue
			}
			f.seen[id] = true
			f.times[m.Cause] = append(f.times[m.Cause], w.Begin)
			if m.Cause.Late() {
				late = append(late, delays.Miss{Work: w, Cause: m.Cause})
			}
		}
	}
	return late
}

// earliest names the first of the requests that a measure misses.
func earliest(measure string, late []delays.Miss) (list []results.SlowRequest) {
	slices.SortFunc(late, func(a, b delays.Miss) int { return compareWork(a.Work, b.Work) })
	for _, m := range late[:min(len(late), named)] {
		x := slowRequest(measure, m.Work)
		x.Cause = string(m.Cause)
		list = append(list, x)
	}
	return list
}

// slowest names the requests that took longest. Of equally slow ones, the earlier comes first.
func slowest(m delays.Measure) (list []results.SlowRequest) {
	samples := slices.SortedFunc(slices.Values(m.Samples), func(a, b delays.Sample) int {
		return cmp.Or(cmp.Compare(b.Took, a.Took), compareWork(a.Work, b.Work))
	})
	for _, s := range samples[:min(len(samples), named)] {
		x := slowRequest(m.Name, s.Work)
		x.Took = results.Seconds(s.Took)
		list = append(list, x)
	}
	return list
}

func compareWork(a, b delays.Work) int {
	return cmp.Or(cmp.Compare(a.Begin, b.Begin), cmp.Compare(a.Host, b.Host), cmp.Compare(a.Request, b.Request))
}

func slowRequest(measure string, w delays.Work) results.SlowRequest {
	x := results.SlowRequest{Measure: measure, Host: int(w.Host), Kind: w.Kind, At: results.Seconds(w.Begin)}
	if isOfClient := w.Request>>56 == 0; isOfClient { // the id of an agent's request is not unique, and view does not take it
		x.Request = w.Request
	}
	return x
}

// countFailures counts equal times, at the finest power of ten that gives few enough.
func countFailures(cause delays.Cause, times []time.Duration) results.RequestFailures {
	slices.Sort(times)
	for unit := time.Millisecond; ; unit *= 10 {
		f := results.RequestFailures{Cause: string(cause), Excused: !cause.Late()}
		for _, t := range times {
			at := results.Seconds(t.Truncate(unit))
			if len(f.At) == 0 || f.At[len(f.At)-1] != at {
				f.At, f.N = append(f.At, at), append(f.N, 0)
			}
			f.N[len(f.N)-1]++
		}
		if len(f.At) <= maxFailureTimes {
			return f
		}
	}
}

func latencies(m delays.Measure, period time.Duration) results.RequestLatencies {
	l := results.RequestLatencies{Name: m.Name, Finished: len(m.Samples), Periods: periods(m, period)}
	for _, s := range thin(slices.SortedFunc(slices.Values(m.Samples), byBegin)) {
		l.At = append(l.At, results.Seconds(s.Begin.Truncate(time.Millisecond)))
		l.Took = append(l.Took, results.Seconds(s.Took.Round(time.Microsecond)))
	}
	return l
}

func byBegin(a, b delays.Sample) int {
	return cmp.Or(cmp.Compare(a.Begin, b.Begin), cmp.Compare(a.Took, b.Took))
}

// thin keeps the fastest, the median and the slowest of each group of neighbours in time, so that no peak is lost. It
// reorders its argument.
func thin(samples []delays.Sample) (kept []delays.Sample) {
	if len(samples) <= 3*groups {
		return samples
	}
	for i := range groups {
		group := samples[i*len(samples)/groups : (i+1)*len(samples)/groups]
		slices.SortStableFunc(group, func(a, b delays.Sample) int { return cmp.Compare(a.Took, b.Took) })
		kept = append(kept, group[0], group[len(group)/2], group[len(group)-1])
	}
	slices.SortFunc(kept, byBegin)
	return kept
}
