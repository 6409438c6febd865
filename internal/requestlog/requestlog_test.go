package requestlog

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/delays"
	"github.com/lifegraph-os/lgos-sim/results"
)

const second = results.Seconds(time.Second)

func TestEachFailedRequestCountsOnce(t *testing.T) {
	miss := func(cause delays.Cause, id uint64) delays.Miss {
		return delays.Miss{Cause: cause, Count: 1, Requests: []delays.Work{{Host: 1, Request: id, Begin: time.Duration(id) * time.Second}}}
	}
	got := Of([]delays.Measure{
		{Name: "time to durable", Misses: []delays.Miss{miss(delays.Denied, 1), miss(delays.HostDown, 2)}},
		{Name: "time to first reply", Misses: []delays.Miss{miss(delays.HostDown, 2), miss(delays.Open, 3)}},
		{Name: "time to settle", Misses: []delays.Miss{miss(delays.Deadline, 1), miss(delays.Unobserved, 4)}},
		{Name: "time of durable writes", Misses: []delays.Miss{miss(delays.Deadline, 5)}}, // slow, but it may have become durable
	}, []time.Duration{7 * time.Second, 2 * time.Second})
	want := results.Requests{Failures: []results.RequestFailures{
		{Cause: "at a host that was down", Excused: true, At: []results.Seconds{2 * second, 7 * second}, N: []int{2, 1}},
		{Cause: "missed the deadline", At: []results.Seconds{second}, N: []int{1}},
		{Cause: "still open", At: []results.Seconds{3 * second}, N: []int{1}},
	}}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v\nwant %+v", got, want)
	}
}

func TestManyRequestsKeepTheirPeaksAndCounts(t *testing.T) {
	const n = 10_007
	var samples []delays.Sample
	var times []time.Duration
	for i := range n {
		at := time.Duration(i) * 3 * time.Millisecond
		samples = append(samples, delays.Sample{Work: delays.Work{Begin: at}, Took: time.Duration(100+i%7) * time.Millisecond})
		times = append(times, at)
	}
	samples[5000].Took, samples[n-1].Took = 9*time.Second, time.Millisecond
	r := Of([]delays.Measure{delays.Of("durability", "time to durable", samples)}, times)

	l := r.Latencies[0]
	if l.Finished != n || len(l.At) != 3*groups || !slices.IsSorted(l.At) {
		t.Errorf("%d of %d requests are listed, at %v", len(l.At), l.Finished, l.At)
	}
	if i := slices.Index(l.Took, 9*second); i < 0 || l.At[i] != 15*second || slices.Min(l.Took) != second/1000 {
		t.Error("the slowest or the fastest request is lost")
	}
	f, total := r.Failures[0], 0
	for _, count := range f.N {
		total += count
	}
	if total != n || len(f.At) != 301 {
		t.Errorf("%d failures at %d times, want %d at one time per 100 ms", total, len(f.At), n)
	}
}
