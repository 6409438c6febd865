package bench

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// clique has four hosts, each 100 ms from the others, of which one broadcasts four operations.
func clique(t *testing.T, every string, bytes int, more string) *scenarios.Scenario {
	const text = "nodes: 4\nduration: 20s\nnetwork: {latency: 100ms}\nwork: [{kind: broadcasts, begin: 11s, operations: 4, senders: 1, every: %s, bytes: %d}]\n%s"
	s, err := scenarios.Parse("clique.yaml", fmt.Appendf(nil, text, every, bytes, more))
	if err != nil {
		t.Fatal(err)
	}
	return &s
}

// between is a closed interval.
type between struct{ low, high float64 }

func exactly(v float64) between { return between{v - 1e-6, v + 1e-6} }

// checkRows fails for a row that is wrong, missing, or without an expected value.
func checkRows(t *testing.T, rows []results.Metric, want map[string]between) {
	t.Helper()
	for _, m := range rows {
		w, calculated := want[m.Name]
		if !calculated {
			t.Errorf("%s: calculate this row too", m.Name)
		} else if !(w.low <= m.Value && m.Value <= w.high) {
			t.Errorf("%s: want %.6g to %.6g, got %.6g", m.Name, w.low, w.high, m.Value)
		}
	}
	if len(rows) < len(want) {
		t.Errorf("want %d rows, got %v", len(want), rows)
	}
}

// In a flood each host gets an operation from the author and from both others. The author's copy comes with its request for a
// receipt, and is gossiped as an id, which has the overhead of a copy.
// Plumtree floods until its first prunes arrive, which a burst does not wait for, and GossipSub's mesh is the
// whole clique. Headers, signatures and the background of heartbeats are allowed 400 bytes a copy. A commit takes 8 ms.
func TestEveryGossipRowByHand(t *testing.T) {
	const size, overhead = 3000, 400 // no link runs out of send credit
	for _, c := range []struct {
		strategy, every string
		later           float64 // gossiped copies per host, of each operation after the warm-up
		counted         float64 // broadcasts whose cost the checker can predict
	}{
		{"flood", "1s", 3, 4}, {"flood", "1ms", 3, 4},
		{"gossipsub", "1s", 3, 0}, {"gossipsub", "1ms", 3, 0},
		{"plumtree", "1s", 1, 3}, {"plumtree", "1ms", 3, 0},
	} {
		t.Run(c.strategy+" every "+c.every, func(t *testing.T) {
			table, err := Gossip(GossipOptions{Scenario: clique(t, c.every, size, ""), Strategies: []string{c.strategy}, Seed: 1})
			if err != nil {
				t.Fatal(err)
			}
			copies := func(n float64) between { return between{n * size, n * (size + overhead)} }
			gossiped, oneHop := c.later, between{0.1, 0.101}
			third, fourth, offered, achieved := between{0.108, 0.109}, between{0.108, 0.109}, 1.0, 1.0
			if c.every == "1ms" { // each waits for the commits before it
				third, fourth, offered, achieved = between{0.122, 0.123}, between{0.129, 0.130}, 1000, 125
			}
			want := map[string]between{
				"reliability": exactly(100), deliveredMetric: exactly(100), owedMetric: exactly(2 * 3), openMetric: exactly(0),
				"relative message redundancy": exactly(c.later - 1), "copies per node and operation": exactly(c.later),
				"last delivery hop": exactly(1), "neighbours per node": exactly(3), "broadcasts held to their law": exactly(c.counted),
				"delivery p50": third, "delivery p90": fourth, "delivery p99": fourth, "time to all hosts p50": third, "time to all hosts p100": fourth,
				"delivery p50 after saving": oneHop, "delivery p90 after saving": oneHop, "delivery p99 after saving": oneHop,
				"time to 100% of hosts p50": oneHop, "time to 100% of hosts p100": oneHop, "p99 over shortest paths": {1, 1.01},
				unsentMetric: exactly(0), offeredMetric: exactly(offered), achievedMetric: {0.99 * achieved, achieved},
				"bytes of payload": {copies(gossiped - 1).low, copies(gossiped-1).high + 100}, "bytes of repair and receipts": {size, size + 2*overhead},
				"bytes of announcements": {0, (3 - c.later) * 60}, "bytes of tree or mesh": {0, overhead}, "bytes of membership": {0, overhead},
				"bytes per delivery": {gossiped * size, copies(gossiped).high + 2*overhead}, "packets per delivery": {gossiped + 1, gossiped + 11},
				"crashes and closed tabs": exactly(0), "Byzantine actions": exactly(0),
			}
			checkRows(t, table.Rows[0].Figures, want)
			text := table.String()
			if !strings.Contains(text, "degree 3\n") || strings.Contains(text, "crashes") || strings.Contains(text, "≥") {
				t.Errorf("want degree 3, no empty rows and no bounds:\n%s", text)
			}
		})
	}
}

// tap is the benchmark's observer, with a plain count of packets beside it.
type tap struct {
	*gossipObserver
	packets  float64
	lastCopy time.Duration
}

func (t *tap) Observe(e *sim.Event) {
	t.gossipObserver.Observe(e)
	if e.Kind != sim.OnPacket {
		return
	}
	t.packets++
	if wire.Class(e.Input.(*step.Packet).Bytes) == wire.ClassGossip {
		t.lastCopy = e.Key.At
	}
}

// observeUntil runs a flood up to a time, and returns the benchmark's observer and the network's count of delivered bytes by kind.
func observeUntil(t *testing.T, s *scenarios.Scenario, until time.Duration) (*tap, map[string]float64) {
	o, observer := GossipOptions{Scenario: s}, &tap{gossipObserver: newGossipObserver()}
	scenario, set, err := o.run(GossipCase{Strategy: "flood", Nodes: s.Nodes}, 1)
	if err != nil {
		t.Fatal(err)
	}
	set.Observe, set.Until = observer, &sim.Key{At: until}
	out, err := scenarios.Run(scenario, set)
	if err != nil {
		t.Fatal(err)
	}
	bytes := map[string]float64{"packets per delivery": observer.packets}
	for _, traffic := range out.Record.Traffic {
		bytes["bytes per delivery"] += float64(traffic.Delivered)
		for class := range wire.Classes {
			if wire.ClassName(uint8(class)) == traffic.Kind {
				bytes["bytes of "+kindOf(class)] += float64(traffic.Delivered)
			}
		}
	}
	return observer, bytes
}

// At 70 ms, copies of the earlier half are still under way when the later half begins.
func TestGossipBytesAreTheNetworks(t *testing.T) {
	for _, every := range []string{"1s", "70ms", "1ms"} {
		s := clique(t, every, 3000, "")
		observer, _ := observeUntil(t, s, s.Duration)
		_, before := observeUntil(t, s, observer.broadcasts[0].saved)
		_, after := observeUntil(t, s, observer.lastCopy+1)
		observer.finish(nil, nil)
		laterHalf := observer.traffic()
		observer.warmUp = 0
		for i, m := range observer.traffic() {
			want := (after[m.Name] - before[m.Name]) / 12
			if math.Abs(m.Value-want) > 1e-6 {
				t.Errorf("every %s: %s: the network counted %.1f, the benchmark %.1f", every, m.Name, want, m.Value)
			}
			if m.Name == "bytes of payload" && math.Abs(laterHalf[i].Value-want) > 0.01*want {
				t.Errorf("every %s: all operations cost %.1f, but the later half %.1f", every, want, laterHalf[i].Value)
			}
		}
	}
}

// One of the three receivers never gets anything, so only the median is known.
func TestOpenDeliveriesMakeBounds(t *testing.T) {
	s := clique(t, "1s", 0, "groups: [{name: writers, role: owner}, {name: away, count: 1}]\nfaults: [{kind: offline, groups: [away], begin: 5s, lasting: true}]")
	table, err := Gossip(GossipOptions{Scenario: s, Strategies: []string{"flood"}, Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	row := table.Cases[0].Figure
	if row("delivery p50").LowerBound || !row("delivery p90").LowerBound || 3*row(openMetric).Mean != row(owedMetric).Mean {
		t.Errorf("want a third open, and bounds above the median:\n%s", table)
	}
	names := strings.Join(measureNames(t, table), "\n")
	if !strings.Contains(table.String(), "≥ 24.00") || !strings.Contains(names, "delivery p99 (lower bound)") {
		t.Errorf("want the 24 s from the first operation to the end marked as a bound:\n%s%s", table, names)
	}
}

// Without failures, percolation reaches everyone.
func TestRecoveryRowsByHand(t *testing.T) {
	reach := results.Series{Y: []float64{100, 40, 60, 70, 99, 98, 100}}
	for i := range reach.Y {
		reach.At = append(reach.At, results.Seconds(time.Duration(i)*500*time.Millisecond))
	}
	checkRows(t, recoveryMetrics(reach, reach.At[1], percolation{10, 9, 1}, 1), map[string]between{
		"best reach in the first second": exactly(60), "reliability once mended": exactly(99), "healing time": exactly(1.5),
		"by percolation at this size": exactly(100), "in an endless graph": exactly(100),
	})
}

// Four tasks on five honest workers, with every result audited. No worker does enough of them to be trusted.
func TestEveryTasksRowByHand(t *testing.T) {
	executions := map[string]float64{"quorum-2": 2, "quorum-3": 3, "boinc": 2, "adaptive": 2, "spot-check": 2, "validator": 2, "bisection": 2, "freivalds": 1}
	for _, s := range taskStrategies(benchAudit) {
		for _, s.tasks.Burst = range []int{1, 4} {
			if s.tasks.Audit != nil && *s.tasks.Audit > 0 {
				s.tasks.Audit = new(1.0)
			}
			c := TasksCase{Strategy: s.name, Workers: 5, Tasks: 4}
			got, err := new(TasksOptions).measure(c, s.tasks, 1)
			want := TasksRun{Seed: 1, Digest: got.Digest, Settled: 4, Redundancy: executions[s.name]}
			if s.name == "freivalds" {
				want.OwnShare = 100 * (1.0/32 + 1.0/64 + 1.0/64)
			}
			want.Bytes, want.WorkerTime, want.Settling = got.Bytes, got.WorkerTime, got.Settling // TestTasksOfAKernel has these
			if err != nil || got != want {
				t.Errorf("%s in bursts of %d: want %+v, got %+v: %v", s.name, s.tasks.Burst, want, got, err)
			}
		}
	}
}

// Two of three workers collude, so they win every quorum of two.
func TestOutvotedTasksByHand(t *testing.T) {
	tasks := quorumStrategy(2).tasks
	for _, tasks.Burst = range []int{1, 4} {
		c := TasksCase{Strategy: "quorum-2", Workers: 3, Byzantine: 2.0 / 3, Cheat: 1, Tasks: 4}
		run, err := new(TasksOptions).measure(c, tasks, 1)
		if err != nil {
			t.Fatal(err)
		}
		c.Tasks++ // as if one had failed
		row := newTasksRow(c, []TasksRun{run, run}, math.NaN())
		if row.Accepted.Value != 1 || row.Standing.Value != 1 || run.Returned != 8 || row.Surviving.Value != 1 {
			t.Errorf("in bursts of %d: %+v", tasks.Burst, row)
		}
		if text := (TasksTable{Rows: []TasksRow{row}}).String(); !strings.Contains(text, "8 of 10 tasks") {
			t.Errorf("unsettled tasks are not mentioned:\n%s", text)
		}
	}
}

func TestNoBroadcastsAreNoResult(t *testing.T) {
	_, err := Gossip(GossipOptions{Strategies: []string{"flood"}, Nodes: []int{4}, Set: map[string][]string{"broadcasts": {"0"}}})
	if err == nil || !strings.Contains(err.Error(), "nothing to measure") {
		t.Errorf("want an error rather than an empty table, got %v", err)
	}
}
