package requestlog

import (
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/results"
)

const (
	busyPeriods = 40  // at most, in the time in which 95 % of the requests were made
	maxPeriods  = 200 // in which a request of any measure was made
)

// choosePeriod returns the shortest round period, from 100 ms on, that gives few enough.
func choosePeriod(measures []delays.Measure) time.Duration {
	var times []time.Duration
	for _, m := range measures {
		for _, s := range m.Samples {
			times = append(times, s.Begin)
		}
	}
	if len(times) == 0 {
		return 0
	}
	slices.Sort(times)
	busy := times[len(times)*95/100]
	for unit := 100 * time.Millisecond; ; unit *= 10 {
		for _, period := range []time.Duration{unit, 2 * unit, 5 * unit} {
			if busy/period < busyPeriods && countPeriods(times, period) <= maxPeriods {
				return period
			}
		}
	}
}

// countPeriods returns the number of periods that have one of some ascending times.
func countPeriods(times []time.Duration, period time.Duration) (n int) {
	for i, at := range times {
		if i == 0 || at/period != times[i-1]/period {
			n++
		}
	}
	return n
}

// periods summarizes all samples of a measure by the period in which they began, and counts them by that in which they ended.
func periods(m delays.Measure, period time.Duration) (list []results.RequestPeriod) {
	made, finished := map[time.Duration][]delays.Sample{}, map[time.Duration]int{}
	for _, s := range m.Samples {
		at := s.Begin.Truncate(period)
		made[at] = append(made[at], s)
		finished[(s.Begin+s.Took).Truncate(period)]++
		finished[at] += 0 // so that it has every period
	}
	for _, at := range slices.Sorted(maps.Keys(finished)) {
		part := delays.Of(m.Checker, m.Name, made[at])
		quantile := func(percent float64) results.Seconds {
			took, _ := part.Percentile(percent)
			return results.Seconds(took.Round(time.Microsecond))
		}
		list = append(list, results.RequestPeriod{
			At: results.Seconds(at), Finished: finished[at], Made: part.Finished, P50: quantile(50), P90: quantile(90), P99: quantile(99),
		})
	}
	return list
}
