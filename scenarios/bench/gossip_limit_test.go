package bench

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// chain is a line of three hosts, so that each link carries each broadcast once. The first sends for 10 s.
func chain(t *testing.T, first, last, more string) *scenarios.Scenario {
	return parseWhole(t, `
nodes: 3
duration: 13s
network: {latency: 10ms}
topology: line
groups: [{name: first, count: 1, role: owner`+first+`}, {name: middle, count: 1}, {name: last, count: 1`+last+`}]
work: [{kind: broadcasts, groups: [first], begin: 3s, every: 1s, operations: 5, bytes: 8000}]
`+more)
}

func search(t *testing.T, s *scenarios.Scenario, objective string) GossipTable {
	t.Helper()
	limit, err := ParseObjective(strings.Split(objective, ","))
	if err != nil {
		t.Fatal(err)
	}
	return runGossip(t, GossipOptions{Scenario: s, Strategies: []string{"flood"}, Limit: limit})
}

// A broadcast has 8,000 bytes of padding, and about 300 of headers and signature. The objectives are generous on purpose: a
// run is too short for a small overload to miss them.
func TestLimitOfOneBottleneck(t *testing.T) {
	const bits = 8 * 8300
	for _, c := range slow.Cases(t, 4, []struct {
		resource, group, objective string
		scenario                   *scenarios.Scenario
		want                       float64
	}{
		{"uplink", "first", "5s", chain(t, ", up: 400 kbit/s", "", ""), 400e3 / bits},
		{"downlink", "last", "99%", chain(t, "", ", down: 200 kbit/s", ""), 200e3 / bits},
		{"disk", "first", "5s", chain(t, "", "", "disk: {strict: 200ms}"), 1 / 0.2},
		{"CPU", "middle", "5s", chain(t, "", "", "node: {validation: 200ms}"), 1 / 0.2},
	}) {
		t.Run(c.resource, func(t *testing.T) {
			table := search(t, c.scenario, c.objective)
			l := table.Limits[0]
			if math.Abs(l.Sustained/c.want-1) > 0.1 || l.Missed <= l.Sustained || l.Missed > longPrecision*l.Sustained {
				t.Errorf("want a limit within 10 %% of %.3g a second:\n%s", c.want, table)
			}
			if l.Busiest.Group != c.group || !strings.Contains(table.String(), "ran out   the "+c.resource+" of host") {
				t.Errorf("want the %s of %s to run out:\n%s", c.resource, c.group, table)
			}
			csv, _ := table.CSV()
			file, _ := table.JSON()
			if !strings.Contains(string(csv), "highest sustained rate,1/s") || !strings.Contains(string(file), `"resource": "`+c.resource+`"`) {
				t.Errorf("the files lack the limit:\n%s", csv)
			}
			pageOf(t, table).says("Highest sustained rate", "against load", "Ran out: the "+c.resource)
		})
	}
}

// Just above its limit this mesh falls apart, after which its CPUs are idle for a third of the time.
func TestLimitBeforeACollapse(t *testing.T) {
	slow.Skip(t)
	table := runGossip(t, GossipOptions{
		Nodes: []int{10}, Strategies: []string{"plumtree"}, Set: map[string][]string{"validation": {"50ms"}, "bytes": {"100"}},
		Limit: &Objective{Delay: results.Seconds(2 * time.Second), Percentile: 99, Delivered: 99},
	})
	if !strings.Contains(table.String(), "ran out   the CPU of host") {
		t.Errorf("want a CPU to run out:\n%s", table)
	}
}

// Two hops take 20 ms at any rate.
func TestObjectiveThatNoRateMeets(t *testing.T) {
	table := search(t, chain(t, "", "", ""), "p99=15ms")
	for _, want := range []string{"sustains  no rate from 0.25 to 1 ", "0.25 a second: the p99 is 28", "ran out   nothing"} {
		if !strings.Contains(table.String(), want) {
			t.Errorf("no %q in\n%s", want, table)
		}
	}
	pageOf(t, table).says("bound of 15 ms")
}

// The longer runs may find any lower limit than the short ones.
func TestSearchEnds(t *testing.T) {
	limits := []float64{0.1, 0.25, 0.3, 1, 1.02, 10.5, 70, 77, 999, 1000, 5000}
	for i, short := range limits {
		for _, long := range limits[:i+1] {
			var s rateSearch
			steps := 0
			for a := s.next(); a.rate > 0 && steps < 40; a = s.next() {
				steps++
				s.record(a, a.rate <= long || !a.long && a.rate <= short)
				if digits := strings.Trim(strings.ReplaceAll(fmt.Sprint(a.rate), ".", ""), "0"); len(digits) > 2 {
					t.Errorf("the rate %v has over two digits", a.rate)
				}
			}
			isClose := s.long.met*longPrecision >= min(long, highestRate) || long < lowestRate
			if steps == 40 || !isClose || s.long.met > long {
				t.Errorf("limits of %v and %v: %v after %d steps", short, long, s.long.met, steps)
			}
		}
	}
}

// The seeds may first differ widely at any of the longer runs.
func TestSeedsThatDifferGiveARoundRate(t *testing.T) {
	for limit, want := range map[float64]float64{0.1: 0, 0.28: 0.25, 3.9: 3, 13: 10, 19: 15, 26: 20, 1000: 1000} {
		for from := range 2 {
			var s rateSearch
			longer := 0
			for a := s.next(); a.rate > 0 && longer < 20; a = s.next() {
				s.record(a, a.rate <= limit || !a.long && a.rate <= 1.3*limit)
				if a.long {
					longer++
				}
				if longer > from {
					s.coarsen()
				}
			}
			if s.long.met != want || longer == 20 {
				t.Errorf("a limit of %v: want %v, got %v after %d longer runs", limit, want, s.long.met, longer)
			}
		}
	}
}

func TestARoundRateKeepsItsDistanceFromAMissedOne(t *testing.T) {
	s := rateSearch{short: bracket{met: 3.5, missed: 3.6}, long: bracket{met: 3, missed: 3.2}}
	s.coarsen()
	if got := s.next(); s.long.met != 0 || got != (attempt{rate: 2, long: true}) {
		t.Errorf("want longer runs at 2 a second, and 3 given up; got %+v, and %v counts as met", got, s.long.met)
	}
}

// Each of the 3 measured broadcasts costs a reader one signature and some hashes. A reader's disk is busy too, but delays nothing.
func TestUsageOfCPUAndDisk(t *testing.T) {
	s := chain(t, "", "", "")
	o := GossipOptions{Scenario: s}
	scenario, set, err := o.run(GossipCase{Strategy: "flood", Nodes: 3}, 1)
	if err != nil {
		t.Fatal(err)
	}
	meter := &usageMeter{begin: 4500 * time.Millisecond, end: 7500 * time.Millisecond}
	set.Links = meter
	out, err := scenarios.Run(scenario, set)
	if err != nil {
		t.Fatal(err)
	}
	last := out.Groups["last"].Max()
	if got := meter.busy[last][cpu]; got < 3*60*time.Microsecond || got > 3*200*time.Microsecond {
		t.Errorf("the last host computed for %v", got)
	}
	if u := meter.busiest(nil, out.Groups); meter.busy[last][disk] < meter.busy[last][cpu] || u.Resource != "CPU" {
		t.Errorf("want a CPU, since no write waits for a disk; got %v", u)
	}
	if u := meter.busiest(map[sim.HostID]time.Duration{last: time.Hour}, out.Groups); u.Resource != "disk" || u.Group != "last" {
		t.Errorf("want the disk for which writes wait, got %v", u)
	}
}

func TestParseObjective(t *testing.T) {
	second := results.Seconds(time.Second)
	for text, want := range map[string]*Objective{
		"1s": {second, 99, 99}, "p50=1s,delivered=0.5": {second, 50, 50}, "100%": {0, 0, 100},
		"": nil, "5": nil, "p95=1s": nil, "0s": nil, "delivered=99": nil, "0%": nil, "1s,p50=2s": nil, "delay=1s": nil,
	} {
		got, err := ParseObjective(strings.Split(text, ","))
		if (err != nil) != (want == nil) || err == nil && *got != *want {
			t.Errorf("%q: want %v, got %v, %v", text, want, got, err)
		}
	}
	for _, o := range []GossipOptions{{Fail: []float64{0.5}}, {Curve: SizeCurve}, {Set: map[string][]string{"every": {"1s"}}}} {
		o.Limit = &Objective{Delivered: 99}
		if _, err := Gossip(o); err == nil || !strings.HasPrefix(err.Error(), "--limit") {
			t.Errorf("%+v: want a refusal, got %v", o, err)
		}
	}
}
