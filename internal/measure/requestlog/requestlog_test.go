package requestlog

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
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
	}, Slowest: []results.SlowRequest{
		{Measure: "time to settle", Host: 1, Request: 1, At: second, Cause: "missed the deadline"},
		{Measure: "time to first reply", Host: 1, Request: 3, At: 3 * second, Cause: "still open"},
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

func TestPeriodsAndSlowestCoverAllRequests(t *testing.T) {
	var samples []delays.Sample
	for i := range 3000 { // 100 a second; those of each second take 1 ms to 100 ms
		work := delays.Work{Host: 2, Request: uint64(i), Kind: "send_message", Begin: time.Duration(i) * 10 * time.Millisecond}
		samples = append(samples, delays.Sample{Work: work, Took: time.Duration(100-i%100) * time.Millisecond})
	}
	samples[150].Took = time.Minute
	r := Of([]delays.Measure{delays.Of("durability", "time to durable", samples)}, nil)

	const ms = second / 1000
	got := r.Latencies[0].Periods
	want := []results.RequestPeriod{
		{At: 0, Finished: 100, Made: 100, P50: 50 * ms, P90: 90 * ms, P99: 99 * ms},
		{At: second, Finished: 99, Made: 100, P50: 51 * ms, P90: 91 * ms, P99: 100 * ms},
	}
	if last := (results.RequestPeriod{At: 61 * second, Finished: 1}); r.Period != second || !slices.Equal(got[:2], want) || got[len(got)-1] != last {
		t.Errorf("the periods of %v are %+v", r.Period, got)
	}
	slow := func(id uint64, took results.Seconds) results.SlowRequest {
		return results.SlowRequest{Measure: "time to durable", Host: 2, Request: id, Kind: "send_message", At: results.Seconds(id) * 10 * ms, Took: took}
	}
	if !slices.Equal(r.Slowest, []results.SlowRequest{slow(150, 60*second), slow(0, 100*ms), slow(100, 100*ms)}) {
		t.Errorf("the slowest are %+v", r.Slowest)
	}
}

func TestRequestOfAnAgentHasNoID(t *testing.T) {
	work := delays.Work{Host: 2, Request: 'A'<<56 | 1, Kind: "send_message"}
	r := Of([]delays.Measure{delays.Of("durability", "time to durable", []delays.Sample{{Work: work}})}, nil)
	if x := r.Slowest[0]; x.Request != 0 || x.Host != 2 {
		t.Errorf("got %+v, want only its host and time", x)
	}
}
