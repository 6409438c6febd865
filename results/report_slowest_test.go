package results

import (
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
	"github.com/lifegraph-os/lgos-sim/internal/output/charts/chartstest"
)

func TestSlowestRequestsAreNamed(t *testing.T) {
	r := eventful()
	wantNoTexts(t, report(t, r), "Slowest requests", "Requests over time")
	r.Requests.Slowest = []SlowRequest{
		{Measure: "time to settle", Host: 4, Request: 77, Kind: "run_task", At: s(61.5), Cause: "still open"},
		{Measure: "time to durable", Host: 9, Kind: "<b>", At: s(12.000000001), Took: s(8.5)},
	}
	wantTexts(t, report(t, r), "run_task <small>77<", ">still open<", "lgos-sim view . --request 77<",
		">&lt;b&gt;<", ">8.5 s<", "lgos-sim view . --host 9 --at 12.000000001s<")
	wantTexts(t, report(t, r, failing()), "lgos-sim view partition-heal-7 --request 77<")
}

func TestChartsOfThroughputAndQuantiles(t *testing.T) {
	r := eventful()
	r.Requests.Period = s(2)
	r.Requests.Latencies[1].Periods = []RequestPeriod{
		{At: s(2), Finished: 5, Made: 6, P50: s(0.1), P90: s(1), P99: s(3)},
		{At: s(4), Finished: 2, Made: 2, P50: s(0.2), P90: s(2), P99: s(7)},
		{At: s(10), Finished: 1},
		{At: s(20), Finished: 1, Made: 1, P50: s(0.3), P90: s(0.3), P99: s(0.3)},
	}
	page := report(t, r)
	inBothWidths(t, page, "run1-load-throughput", func(c chartstest.Chart) {
		wantPoints(t, c, c.Lines(charts.Hue(0))[0][:9], []point{
			{}, {X: 2}, {X: 2, Y: 5}, {X: 4, Y: 5}, {X: 4, Y: 2}, {X: 6, Y: 2}, {X: 6}, {X: 10}, {X: 10, Y: 1},
		})
	})
	inBothWidths(t, page, "run1-load-quantiles1", func(c chartstest.Chart) {
		wantPoints(t, c, c.Dots(charts.Hue(0)), []point{{X: 3, Y: 0.1}, {X: 5, Y: 0.2}, {X: 21, Y: 0.3}})
		wantPoints(t, c, c.Lines(charts.Hue(2))[0], []point{{X: 3, Y: 3}, {X: 5, Y: 7}}) // no line crosses the periods without requests
	})
}

// TestEachFailureHasOneCount has writes that were slow but did not fail, and a failed task, which each part's measure misses too.
func TestEachFailureHasOneCount(t *testing.T) {
	r := eventful()
	missed := func(n uint64) []Count { return []Count{{Name: "missed the deadline", N: n}} }
	r.Delays[2].Causes = missed(3)
	r.Delays = append(r.Delays,
		Delay{Name: beaconWrites, Asked: 50, Finished: 14, Failed: 36, Causes: missed(36)},
		Delay{Name: "task waiting time", Asked: 5, Finished: 1, Failed: 3, Excused: 1, Causes: missed(3)})
	r.Distributions = append(r.Distributions, Summarize("time to compute locally", "s", []float64{1}, 1))
	compute := &r.Verdicts[slices.IndexFunc(r.Verdicts, func(v Verdict) bool { return v.Checker == "compute" })]
	compute.Metrics = append(compute.Metrics, Metric{Name: "tasks between measured devices", Value: 1})
	page := report(t, r)
	_, table, _ := strings.Cut(page, "<b>Unfinished work</b>")
	if n := strings.Count(table, "3 missed the deadline"); n != 1 {
		t.Errorf("the table counts the failed tasks %d times", n)
	}
	wantNoTexts(t, page, "36 missed the deadline", "1 of 1 settled")
	wantTexts(t, table, "each request once: 7 at a host that was down, 5 denied, 1 missed the deadline, 1 still open.",
		"Of 50 writes to spaces with beacons, 36 did not become durable within a round.")
	wantTexts(t, page, "for 1 of 1 comparable tasks among the 2 that settled, but 3 did not settle", "The parts leave out the 1 that settled without")
}
