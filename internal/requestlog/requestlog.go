// Package requestlog turns the checkers' measures of delay into a record's account of clients' requests over time.
package requestlog

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/delays"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	groups          = 400  // of a measure with too many samples to list; three of each are kept
	maxFailureTimes = 1000 // of one cause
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
	for _, name := range append(slices.Clone(timed), firstReply) {
		i := slices.IndexFunc(measures, func(m delays.Measure) bool { return m.Name == name })
		if i < 0 {
			continue
		}
		failed.add(measures[i].Misses)
		if name != firstReply && len(measures[i].Samples) > 0 {
			r.Latencies = append(r.Latencies, latencies(measures[i]))
		}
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

func (f failures) add(misses []delays.Miss) {
	for _, m := range misses {
		if m.Cause == delays.Unobserved { // it may well have succeeded
			continue
		}
		for _, w := range m.Requests {
			if id := (request{w.Host, w.Request}); !f.seen[id] {
				f.seen[id] = true
				f.times[m.Cause] = append(f.times[m.Cause], w.Begin)
			}
		}
	}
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

func latencies(m delays.Measure) results.RequestLatencies {
	l := results.RequestLatencies{Name: m.Name, Finished: len(m.Samples)}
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
