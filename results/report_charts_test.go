package results

import (
	"math"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
	"github.com/lifegraph-os/lgos-sim/internal/output/charts/chartstest"
)

type point = chartstest.Point

func times(list ...float64) (out []Seconds) {
	for _, t := range list {
		out = append(out, s(t))
	}
	return out
}

// eventful is the sample with a backlog and requests. Its last fault ends at 58 s of 600.
func eventful() *Record {
	r := sample()
	r.Virtual = s(600)
	at := times(0, 10, 32, 40, 61, 200, 210, 600)
	delivery := &r.Verdicts[3]
	delivery.Metrics = append(delivery.Metrics, Metric{"end of the last fault", 58, "s"})
	delivery.Series = []Series{
		{Name: "operations in transit per replica", At: at, Y: []float64{0, 2, 36.5, 4, 1, 0.5, 0, 0}},
		{Name: "operations overdue per replica", At: at, Y: []float64{0, 0, 0, 3, 0, 0, 0, 0}},
	}
	r.Distributions = append(r.Distributions, Summarize("time to converge", "s", []float64{0, 1, 3.5}, 3),
		Summarize("time of durable writes", "s", []float64{1}, 2), Summarize("time to settle", "s", []float64{2, 19}, 2),
		Summarize("task waiting time", "s", []float64{1}, 1))
	r.Delays = []Delay{
		{Name: "time to converge", Asked: 3, Finished: 3},
		{Name: "time to durable", Asked: 1100, Finished: 931, Open: 69, Excused: 100, Causes: []Count{{Name: "denied", N: 100}, {Name: "still open", N: 69}}},
		{Name: "time to settle", Asked: 5, Finished: 2, Failed: 3},
	}
	r.Requests = Requests{
		Latencies: []RequestLatencies{
			{Name: "time to settle", Finished: 2, At: times(11, 55), Took: times(19, 2)},
			{Name: "time to durable", Finished: 931, At: times(1, 12, 45), Took: times(0.04, 8.5, 0.3)},
		},
		Failures: []RequestFailures{
			{Cause: "at a host that was down", Excused: true, At: times(18.5, 18.9, 41), N: []int{2, 1, 4}},
			{Cause: "denied", Excused: true, At: times(18), N: []int{5}},
			{Cause: "missed the deadline", At: times(18.2), N: []int{1}},
			{Cause: "still open", At: times(18.3), N: []int{1}},
		},
	}
	return r
}

func pointsOf(at []Seconds, y func(int) float64) (points []point) {
	for i := range at {
		points = append(points, point{X: seconds(at[i]), Y: y(i)})
	}
	return points
}

// inBothWidths checks a panel, and its copy for phones.
func inBothWidths(t *testing.T, page, id string, check func(chartstest.Chart)) {
	t.Helper()
	check(chartstest.Read(t, page, id))
	check(chartstest.Read(t, page, id+"-narrow"))
}

func wantPoints(t *testing.T, c chartstest.Chart, got, want []point) {
	t.Helper()
	if !c.Match(got, want) {
		t.Errorf("%s: drawn at %v, want %v", c.Title, got, want)
	}
}

func wantTexts(t *testing.T, page string, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if !strings.Contains(page, text) {
			t.Errorf("the report does not say %q", text)
		}
	}
}

func TestChartOfTheBacklog(t *testing.T) {
	r := eventful()
	transit, overdue := r.Verdicts[3].Series[0], r.Verdicts[3].Series[1]
	page := report(t, r)
	inBothWidths(t, page, "run1-story-backlog", func(c chartstest.Chart) {
		n := len(transit.At)
		wantPoints(t, c, c.Areas(charts.Bad)[0][:n], pointsOf(overdue.At, func(i int) float64 { return overdue.Y[i] }))
		wantPoints(t, c, c.Areas(charts.Tint)[0][:n], pointsOf(transit.At, func(i int) float64 { return overdue.Y[i] + transit.Y[i] }))
		if converged := c.Lines(charts.Good)[0][0]; !c.Near(converged, point{X: 61.5}) {
			t.Errorf("the replicas are marked as converged at %v, want 61.5 s", converged)
		}
		if tick, _ := c.Label("20"); math.Abs(tick.Y-20) > 3 {
			t.Errorf("the label 20 stands at %v", tick.Y)
		}
	})
	wantTexts(t, page, "The replicas converged 3.5 s after the last fault, at 61.5 s.", "at 32 s, a replica lacked 36.5 operations on average",
		"first overdue at 40 s, and none was at the end")
}

func TestReportClaimsNoFalseConvergence(t *testing.T) {
	r := eventful()
	r.Verdicts[0].Outcome = Fail
	if page := report(t, r); strings.Contains(page, "converged") || !strings.Contains(page, "caught up 3.5 s after") {
		t.Error("replicas with different states are said to have converged")
	}
	r.Delays[0].Finished, r.Delays[0].Open = 2, 1
	r.Verdicts[3].Series[1].Y[7] = 0.001
	page := report(t, r)
	wantTexts(t, page, "did not converge after the last fault: 1 of 3 hosts", "at the end still 0.001 per replica")
	c := chartstest.Read(t, page, "run1-story-backlog")
	if len(c.Lines(charts.Good)) > 0 {
		t.Error("a time of convergence is marked")
	}
	edges := c.Lines(charts.Bad)
	wantPoints(t, c, edges[len(edges)-1], []point{{X: 210}, {X: 600, Y: 0.001}}) // too thin to see without its edge
}

func TestChartOfLatencies(t *testing.T) {
	r := eventful()
	page := report(t, r)
	inBothWidths(t, page, "run1-story-latency", func(c chartstest.Chart) {
		for hue, l := range []RequestLatencies{r.Requests.Latencies[1], r.Requests.Latencies[0]} { // the most frequent first
			wantPoints(t, c, c.Dots(charts.Hue(hue)), pointsOf(l.At, func(i int) float64 { return seconds(l.Took[i]) }))
		}
		if tick, _ := c.Label("1 s"); tick.Y < 0.5 || tick.Y > 2 {
			t.Errorf("the label 1 s stands at %v", tick.Y)
		}
	})
	wantTexts(t, page, `var(--hue1)"/></svg>write, until durable`, `var(--hue2)"/></svg>task`, "the fastest, the median and the slowest")

	r.Requests.Latencies = []RequestLatencies{{Name: "write acknowledged", Finished: 1, At: times(1), Took: times(0)}}
	c := chartstest.Read(t, report(t, r), "run1-story-latency")
	if _, ok := c.Label("≤ 1 ms"); !ok || !c.Match(c.Dots(charts.Hue(0)), []point{{X: 1, Y: 0.001}}) {
		t.Errorf("a latency of zero is drawn at %v, with the labels %v", c.Dots(charts.Hue(0)), c.Labels)
	}
}

func TestChartOfFailedRequests(t *testing.T) {
	page := report(t, eventful())
	inBothWidths(t, page, "run1-story-failures", func(c chartstest.Chart) {
		for colour, want := range map[charts.Colour][]point{ // the left edge of each column, from its foot to its top
			charts.Bad:    {{X: 18, Y: 0}, {X: 18, Y: 2}},
			charts.Hue(3): {{X: 18, Y: 2}, {X: 18, Y: 5}, {X: 41, Y: 0}, {X: 41, Y: 4}},
			charts.Muted:  {{X: 18, Y: 5}, {X: 18, Y: 10}},
		} {
			var got []point
			for _, b := range c.Boxes(colour) {
				got = append(got, point{X: b.X0, Y: b.Y0}, point{X: b.X0, Y: b.Y1})
			}
			wantPoints(t, c, got, want)
		}
	})
	wantTexts(t, page, "Failed requests per 1 s", "2 timed out or never finished", "7 host down", "5 denied")
}

func TestChartOfFaults(t *testing.T) {
	r := eventful()
	r.Faults = append(r.Faults, Fault{Kind: "offline", Begin: s(20), End: s(20), Args: []Setting{{Name: LastingArg}}})
	r.Verdicts[1].Outcome, r.Verdicts[1].At = Fail, s(400)
	page := report(t, r)
	inBothWidths(t, page, "run1-story-faults", func(c chartstest.Chart) {
		lanes := map[string]string{"partition": "partition", "tab-crash": "tab-crash ×2", "slow": "slow ×2", "offline": "offline"}
		for _, f := range r.Faults {
			label, _ := c.Label(lanes[f.Kind])
			end := seconds(f.End)
			if f.lasts() {
				end = 600
			}
			if !slices.ContainsFunc(c.Boxes(charts.Mark), func(b chartstest.Box) bool {
				inLane := math.Abs((b.Y0+b.Y1)/2-label.Y) < 0.5
				return inLane && c.Near(point{X: b.X0}, point{X: seconds(f.Begin)}) && math.Abs(b.X1-end) < 1 // an instant is widened
			}) {
				t.Errorf("%+v is not among %v", f, c.Boxes(charts.Mark))
			}
		}
		wantPoints(t, c, c.Lines(charts.Bad)[0][:1], []point{{X: 400}})
		if tick, _ := c.Label("80 s"); tick.X < 72 || tick.X > 80 {
			t.Errorf("the label 80 s starts at %v", tick.X)
		}
	})
}

func TestQuietPeriodIsCompressed(t *testing.T) {
	r := eventful()
	page := report(t, r)
	wantTexts(t, page, "quiet from 80 s, compressed 37 times")
	c := chartstest.Read(t, page, "run1-story-backlog")
	if !c.Near(point{X: 300}, point{X: 300.2}) || c.Near(point{X: 30}, point{X: 30.2}) {
		t.Error("the time after the faults takes as much room as that before")
	}
	r.Requests.Latencies[0].At[1] = s(590)
	if strings.Contains(report(t, r), "quiet from") {
		t.Error("a period with requests is compressed")
	}
}

func TestChartsOfDistributions(t *testing.T) {
	r := eventful()
	page := report(t, r)
	for _, curve := range []struct {
		chart, name string
		hue         int
	}{
		{"delivery", "time to 50% of hosts", 0}, {"delivery", "time to 99% of hosts", 1}, {"delivery", "time to 100% of hosts", 2},
		{"durable", "time to durable", 0}, {"tasks", "time to settle", 0}, {"tasks", "task waiting time", 1},
	} {
		d, _ := r.Distribution(curve.name)
		var want []point
		for i, q := range d.Q {
			want = append(want, point{X: d.Values[i], Y: 100 * q}) // so it crosses 50 % at the stated median
		}
		c := chartstest.Read(t, page, "run1-"+curve.chart)
		wantPoints(t, c, c.Lines(charts.Hue(curve.hue))[0][1:], want)
	}
	wantTexts(t, page, "Time until durable (931 of 1,100)", "Task settles (2 of 5)", "Waiting (1 of 2)", "Not finished: 100 denied, 69 still open.", "Time until a quorum of beacons has a write")
	if strings.Contains(page, "931 of 1,000") || len(chartstest.Read(t, page, "run1-durable").Lines(charts.Hue(1))) > 0 {
		t.Error("durable writes have a second total")
	}
}

func TestChartsOfTrafficAndVersions(t *testing.T) {
	r := sample()
	r.Verdicts = append(r.Verdicts, Verdict{Checker: "compatibility", Outcome: Pass, Series: []Series{
		{Name: "hosts up: old", At: times(0, 10, 90), Y: []float64{6, 2, 2}},
	}})
	page := report(t, r)
	c := chartstest.Read(t, page, "run1-traffic")
	for i, kind := range r.Traffic { // they are in descending order
		kept, lost := c.Boxes(charts.Hue(0))[i], c.Boxes(charts.Hue(1))[i]
		wantPoints(t, c, []point{{X: kept.X1}, {X: lost.X1}}, []point{{X: float64(kind.Bytes - kind.Lost)}, {X: float64(kind.Bytes)}})
		if label, _ := c.Label(kind.Kind); label.Y < kept.Y0 || label.Y > kept.Y1 {
			t.Errorf("%s stands at %v, and its bar is %v", kind.Kind, label.Y, kept)
		}
	}
	inBothWidths(t, page, "run1-versions-hosts", func(c chartstest.Chart) {
		wantPoints(t, c, c.Lines(charts.Hue(0))[0], []point{{X: 0, Y: 6}, {X: 10, Y: 6}, {X: 10, Y: 2}, {X: 90, Y: 2}, {X: 90, Y: 2}})
	})
}

// TestLargeReportStaysSmall has as many faults as the main job, and more points.
func TestLargeReportStaysSmall(t *testing.T) {
	r := eventful()
	var at []Seconds
	var y []float64
	for i := range 1200 {
		at, y = append(at, s(0.0501*float64(i+1))), append(y, float64(i%37))
	}
	for i := range 2 {
		r.Verdicts[3].Series[i].At, r.Verdicts[3].Series[i].Y = at, y
	}
	r.Requests.Latencies = slices.Repeat([]RequestLatencies{{Name: "time to durable", Finished: 1e6, At: at, Took: at}}, 5)
	r.Faults = slices.Repeat(r.Faults, 72)
	if size := len(report(t, r)); size > 2e6 {
		t.Errorf("the report has %d bytes, want at most 2 MB", size)
	}
}

// TestReportsOfReleasedRecords checks that what each release stored gets a report, with the samples that it has.
func TestReportsOfReleasedRecords(t *testing.T) {
	files, _ := filepath.Glob("../internal/repotest/release/testdata/v0.*/files/*/" + FileName)
	if len(files) < 12 {
		t.Fatalf("only %d records", len(files))
	}
	for _, file := range files {
		r, err := Load(file)
		if err != nil {
			t.Fatal(err)
		}
		page := report(t, r)
		if len(r.backlog().inTransit.At) > 0 {
			wantTexts(t, page, "in transit until its deadline")
		} else if samples := r.series("convergence", "operations missing per replica"); len(samples.Y) > 0 {
			c := chartstest.Read(t, page, "run1-story-backlog")
			wantPoints(t, c, c.Dots(charts.Hue(0)), pointsOf(samples.At, func(i int) float64 { return samples.Y[i] }))
		} else if !strings.Contains(file, "external") {
			t.Errorf("%s has no samples", file)
		}
	}
}

func TestRequestsAreReadStrictly(t *testing.T) {
	r := eventful()
	r.Requests.Failures[1].N = nil
	text, err := r.JSON()
	if err != nil {
		t.Fatal(err)
	}
	const want = "x.json: requests.failures[1]: 1 times and 0 values; each time has one value"
	if _, err := Parse("x.json", text); err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}
