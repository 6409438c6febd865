package bench

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// twoHosts is a scenario in which one sends broadcasts of 8 kB for 12 s. The text describes their link.
func twoHosts(t *testing.T, link string) *scenarios.Scenario {
	return parseWhole(t, `
duration: 15s
topology: line
groups: [{name: sender, count: 1, role: owner}, {name: receiver, count: 1}]
work: [{kind: broadcasts, groups: [sender], begin: 3s, every: 1s, operations: 10, bytes: 8000}]
`+link)
}

// No uplink, downlink, disk or CPU runs out here, and every short run delivers everything. The link carries 3.01 a second.
func TestBacklogOnALinkIsOverload(t *testing.T) {
	var forecasts []Forecast
	runs := 0
	table := runGossip(t, GossipOptions{
		Scenario: twoHosts(t, "rates: [{link: [sender, receiver], up: 200 kbit/s, down: 200 kbit/s}]"), Strategies: []string{"flood"},
		Limit: &Objective{Delivered: 99}, Progress: func(GossipRow) { runs++ },
		Forecast: func(f Forecast) {
			if forecasts = append(forecasts, f); len(forecasts) == 1 && (runs != 2 || f.Left <= 0) {
				t.Errorf("want a forecast after 2 runs, got %+v after %d", f, runs)
			}
		},
	})
	if l := table.Limits[0]; l.Sustained < 2.7 || l.Sustained > 3 || len(forecasts) == 0 {
		t.Errorf("want a forecast, and 2.7 to 3 a second:\n%s", table)
	}
	if !strings.Contains(table.String(), "holds     in runs 10 times as long, at seeds 2 to 5: 100 % delivered") {
		t.Errorf("the text does not name the longer runs:\n%s", table)
	}
}

// TestLimitHoldsTenTimesAsLong runs the reported rate for 120 s instead of 12 s, at seeds that the search did not have.
func TestLimitHoldsTenTimesAsLong(t *testing.T) {
	slow.Skip(t)
	const lossy = "network: {latency: 100ms, jitter: 10%, loss: 2%, up: 100 Mbit/s, congestion: true}"
	mesh := func(slowHosts string) *scenarios.Scenario {
		return parseWhole(t, `
nodes: 6
duration: 15s
network: {kind: regions, jitter: 20%, up: 50 Mbit/s, down: 50 Mbit/s, congestion: true}
groups: [{name: fast, count: 5, role: owner}, {name: slow, role: member, `+slowHosts+`}]
work: [{kind: broadcasts, begin: 3s, every: 1s, operations: 10, bytes: 8000}]
`)
	}
	for _, c := range []struct {
		name     string
		scenario *scenarios.Scenario
		least    float64 // about half of what the slowest link carries, so that a search cannot pass by reporting little
	}{
		{"uplink", mesh("up: 1 Mbit/s"), 1.5},
		{"downlink", mesh("down: 1 Mbit/s"), 1.5},
		{"lossy distant link", twoHosts(t, lossy), 2},
	} {
		for _, objective := range []string{"p99=2s", "delivered=99%"} {
			t.Run(c.name+", "+objective, func(t *testing.T) {
				table := search(t, c.scenario, objective)
				l, limit := table.Limits[0], table.Objective
				if l.Sustained < c.least {
					t.Fatalf("want at least %v a second:\n%s", c.least, table)
				}
				set := map[string][]string{"every": {l.at(l.Sustained).value("every")}, "duration": {"123s"}}
				long := runGossip(t, GossipOptions{Scenario: c.scenario, Strategies: []string{"flood"}, Set: set, Seed: 101, Repeat: 3})
				for _, row := range long.Rows {
					run := summarise([]GossipRow{row})
					delay, delivered := run.Figure("delivery p99"), run.Figure(deliveredMetric).Mean
					text := fmt.Sprintf("%v a second, seed %d: p99 %.3g s, %.4g %% delivered", l.Sustained, row.Seed, delay.Mean, delivered)
					t.Log(text)
					isLate := limit.Delay != 0 && (delay.Mean > limit.seconds() || delay.LowerBound)
					if isLate || delivered < limit.Delivered || !run.reachedLoad() {
						t.Errorf("%s, although the search said:\n%s", text, table)
					}
				}
			})
		}
	}
}

func TestTrendIgnoresNoiseAndSteps(t *testing.T) {
	times := make([]float64, 100)
	for i := range times {
		times[i] = float64(i)
	}
	grows := func(delay func(at float64) float64) bool {
		var delays []float64
		for _, at := range times {
			delays = append(delays, delay(at))
		}
		_, least := trendOf(times, delays)
		return least > longGrowth
	}
	if !grows(func(at float64) float64 { return 0.003*at + float64(int(at)%4) }) {
		t.Error("an overload of 0.3 % is not found under noise")
	}
	for _, fault := range times {
		step := func(at float64) float64 { return map[bool]float64{false: 0.1, true: 5}[at >= fault] }
		spike := func(at float64) float64 { return map[bool]float64{false: 0.1, true: 5}[at == fault] }
		if grows(step) || grows(spike) {
			t.Errorf("a fault at %v counts as growth", fault)
		}
	}
}

// A mean that meets a bound confirms nothing if other seeds may well miss it.
func TestLongerRunsNeedAMargin(t *testing.T) {
	objective, _ := ParseObjective([]string{"p99=2s"})
	runs := func(metric string, values ...float64) (rows []GossipRow) {
		for _, v := range values {
			figures := []results.Metric{{Name: metric, Value: v}}
			if metric != deliveredMetric {
				figures = append(figures, results.Metric{Name: deliveredMetric, Value: 100})
			}
			rows = append(rows, GossipRow{GossipCase: GossipCase{}.at(10), Figures: figures})
		}
		return rows
	}
	lightest := summarise(runs("delivery p50", 0.2))
	for want, rows := range map[string][]GossipRow{
		"":                                    runs("delivery p99", 1.4, 1.45, 1.5),
		"the p99 is 1.6 s, and may be 2.18 s": runs("delivery p99", 1.5, 1.6, 1.7),
		"99.5 % delivered, but perhaps only 97.02 % at another seed": runs(deliveredMetric, 99, 99.5, 100),
		"a backlog of 1.3 s does not drain":                          runs(standingMetric, 0, 1.5, 0),
	} {
		if got := objective.unconfirmedBy(rows, lightest); got != want {
			t.Errorf("want %q, got %q", want, got)
		}
	}
}

func TestJobsChangeNoResult(t *testing.T) {
	for _, o := range []GossipOptions{
		{Strategies: []string{"flood", "plumtree"}, Repeat: 2},
		{Strategies: []string{"flood", "plumtree"}, Curve: LoadCurve},
	} {
		o.Scenario = twoHosts(t, "network: {latency: 20ms, up: 200 kbit/s}")
		alone := runGossip(t, o)
		o.Jobs = 3
		together := runGossip(t, o)
		if !reflect.DeepEqual(alone.Cases, together.Cases) || slices.ContainsFunc(together.Rows, func(r GossipRow) bool { return r.CPU != 0 }) {
			t.Errorf("with one job:\n%s\nwith three:\n%s", alone, together)
		}
	}
}
