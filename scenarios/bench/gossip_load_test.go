package bench

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// onePublisher is a scenario without its workload and disk.
const onePublisher = `
nodes: 3
duration: 5s
network: {latency: 25ms}
groups: [{name: publisher, count: 1, role: owner}, {name: readers, role: member}]
`

func publish(t *testing.T, rest string) (GossipTable, func(string) float64) {
	table := runGossip(t, GossipOptions{Scenario: parseWhole(t, onePublisher+rest), Strategies: []string{"flood"}})
	return table, func(name string) float64 { return table.Cases[0].Figure(name).Mean }
}

// The disk saves 20 writes a second, so the last of 100 requests in one second waits 4 s for it.
func TestDelayCountsFromTheRequest(t *testing.T) {
	table, mean := publish(t, "disk: {strict: 50ms}\nwork: [{kind: broadcasts, groups: [publisher], begin: 3s, every: 10ms, operations: 100}]")
	if p99 := mean("delivery p99"); p99 < 4 || p99 > 4.3 || mean("delivery p99"+afterSaving) > 0.1 || mean(deliveredMetric) != 100 {
		t.Errorf("want everything delivered, after up to 4 s:\n%s", table)
	}
	if math.Abs(mean(achievedMetric)-20) > 1 || !strings.Contains(table.String(), "warning: the offered load was not reached") {
		t.Errorf("want a warning that only 20 a second were sent:\n%s", table)
	}
}

// In the 17 s until the run ends, the disk saves about 84 of 100 writes. The other 16 are among the 50 that are measured.
func TestUnsentBroadcastsAreUndelivered(t *testing.T) {
	table, mean := publish(t, "disk: {strict: 200ms}\nwork: [{kind: broadcasts, groups: [publisher], begin: 3s, every: 10ms, operations: 100}]")
	unsent := mean(unsentMetric)
	if unsent < 15 || unsent > 20 || math.Abs(mean(deliveredMetric)-2*(50-unsent)) > 2 || !table.Cases[0].Figure("delivery p99").LowerBound {
		t.Errorf("want a third undelivered:\n%s", table)
	}
	if !strings.Contains(table.String(), unsentMetric) || mean("reliability") > 100-unsent {
		t.Errorf("the table does not count them:\n%s", table)
	}
}

func TestLightLoadIsReached(t *testing.T) {
	table, mean := publish(t, "work: [{kind: broadcasts, begin: 3s, every: 10ms, operations: 100}]")
	if text := table.String(); math.Abs(mean(offeredMetric)-100) > 1e-6 || strings.Contains(text, "warning") || strings.Contains(text, unsentMetric) {
		t.Errorf("want 100 a second, and no word of overload:\n%s", text)
	}
}

const frozenPublisher = `
work: [{kind: broadcasts, groups: [publisher], begin: 3s, every: 100ms, operations: 10}]
faults: [{kind: frozen-tab, groups: [publisher], begin: 2900ms, end: 4950ms, least: 2s}]`

// A frozen tab takes no request, so its node knows nothing of the wait.
func TestDelayCountsTheWaitForTheHost(t *testing.T) {
	table, mean := publish(t, frozenPublisher)
	if mean("delivery p99") < 1.8 || mean(owedMetric) != 20 {
		t.Errorf("want all 10 broadcasts, of which the first waits 1.9 s:\n%s", table)
	}
}

func TestWarmUp(t *testing.T) {
	for fault, want := range map[time.Duration]int{0: 10, 2500 * time.Millisecond: 7, 8 * time.Second: 5} {
		var waiting []writeRequest
		for i := range 10 {
			waiting = append(waiting, writeRequest{asked: time.Duration(9-i) * time.Second})
		}
		o := newGossipObserver()
		o.finish(waiting, []results.Fault{{Begin: results.Seconds(time.Minute)}, {Begin: results.Seconds(fault)}})
		if steady := o.steady(); len(steady) != want || steady[want-1].asked != 9*time.Second {
			t.Errorf("a fault at %v: want the last %d broadcasts, got %d", fault, want, len(steady))
		}
	}
}

func TestScenarioHasTheSameWarmUp(t *testing.T) {
	o := GossipOptions{Strategies: []string{"flood"}, Nodes: []int{3}, Set: map[string][]string{"broadcasts": {"10"}}}
	for _, o.Scenario = range []*scenarios.Scenario{nil, parseWhole(t, onePublisher+"work: [{kind: broadcasts, begin: 3s, every: 100ms}]")} {
		if table := runGossip(t, o); table.Cases[0].Figure(owedMetric).Mean != 5*2 {
			t.Errorf("want the later 5 broadcasts, to 2 hosts:\n%s", table)
		}
	}
}

func TestNotesFitTheRuns(t *testing.T) {
	var table GossipTable
	for _, fanout := range []int{3, 8} {
		c := GossipCase{Strategy: "plumtree", Nodes: 30, Set: []string{fmt.Sprint("fanout=", fanout)}, Degree: fanout + 1, Current: true}
		table.Cases = append(table.Cases, GossipSummary{GossipCase: c, Runs: 1})
	}
	for phrase, want := range map[string]bool{
		"confidence (": false, "at one seed, so a difference may be chance": true,
		"unless you change them": false, "degree 9 is what the nodes run with fanout=8": true,
	} {
		if strings.Contains(table.notes(), phrase) != want {
			t.Errorf("%q: want %t in\n%s", phrase, want, table.notes())
		}
	}
	table.Cases[0].Runs = 2
	if notes := table.notes(); !strings.Contains(notes, "95 % confidence") || strings.Contains(notes, "one seed") {
		t.Errorf("want the intervals explained:\n%s", notes)
	}
}

func TestRequestsThatNoHostHasTaken(t *testing.T) {
	s := parseWhole(t, onePublisher+frozenPublisher)
	out, err := scenarios.Run(*s, scenarios.Settings{Seed: 1, Until: &sim.Key{At: 3450 * time.Millisecond}})
	if err != nil {
		t.Fatal(err)
	}
	waiting := waitingWrites(out.World)
	if len(waiting) != 5 || waiting[4].asked != 3400*time.Millisecond || !out.HonestReplicas()[waiting[0].space].Has(waiting[0].host) {
		t.Errorf("want the publisher's 5 requests from 3 s to 3.4 s, got %v", waiting)
	}
}
