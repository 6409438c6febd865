package bench

import (
	"fmt"
	"math"
	"slices"
	"time"

	"gonum.org/v1/gonum/graph/path"
	"gonum.org/v1/gonum/graph/simple"
	"gonum.org/v1/gonum/stat"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// gossipObserver collects steady-state metrics from a run with one space. The steady state is the later half of the
// operations.
type gossipObserver struct {
	sent    []*broadcast
	byID    map[[32]byte]*broadcast
	total   trafficTotal
	changes []viewChange
}

// trafficTotal counts delivered packets, and their bytes by frame class.
type trafficTotal struct {
	bytes   [wire.Classes]int
	packets int
}

type broadcast struct {
	host   sim.HostID
	at     time.Duration
	before trafficTotal
	took   []float64 // seconds until each other host applied it
}

type viewChange struct {
	at         time.Duration
	host, peer sim.HostID
	up         bool
}

func newGossipObserver() *gossipObserver { return &gossipObserver{byID: map[[32]byte]*broadcast{}} }

func (*gossipObserver) Name() string                   { return "tap" }
func (*gossipObserver) Wants() sim.Kinds               { return sim.OnPacket | sim.OnNote }
func (*gossipObserver) Sample(time.Duration, sim.View) {}
func (t *gossipObserver) Verdict(sim.End) sim.Verdict {
	return sim.Verdict{Checker: t.Name(), Checked: len(t.sent)}
}

func (t *gossipObserver) Observe(e *sim.Event) {
	if e.Kind == sim.OnPacket {
		b := e.Input.(*step.Packet).Bytes
		t.total.bytes[wire.Class(b)] += len(b)
		t.total.packets++
		return
	}
	switch n := e.Effect.(*step.Note); n.Kind {
	case step.NoteSaved:
		t.byID[n.Op] = &broadcast{host: e.Host, at: e.Key.At, before: t.total}
		t.sent = append(t.sent, t.byID[n.Op])
	case step.NoteApplied:
		if s := t.byID[n.Op]; s != nil && s.host != e.Host {
			s.took = append(s.took, (e.Key.At - s.at).Seconds())
		}
	case step.NoteNeighbour:
		t.changes = append(t.changes, viewChange{e.Key.At, e.Host, sim.HostOf(n.Peer), n.N > 0})
	}
}

func (t *gossipObserver) steady() []*broadcast { return t.sent[len(t.sent)/2:] }

// degree returns the mean size of the active views just before a given time.
func (t *gossipObserver) degree(before time.Duration) float64 {
	ends, hosts := 0, map[sim.HostID]bool{}
	for _, c := range t.changes {
		if hosts[c.host] = true; c.at < before && c.up {
			ends++
		} else if c.at < before {
			ends--
		}
	}
	return float64(ends) / float64(len(hosts))
}

// deliveredMetric is the share of the steady state's operations that the other hosts have applied when the run ends.
const deliveredMetric = "delivered"

// latencies returns percentiles of delivery latency. It also compares the 99th with that of the shortest paths from the
// same authors over the overlay at that time, without jitter, loss or processing time. A delivery that is outstanding at
// the end counts as made then, since leaving it out would make an overloaded strategy look fast.
func (t *gossipObserver) latencies(net *netsim.Network, end time.Duration) (metrics []results.Metric) {
	var took, shortest []float64
	delivered := 0
	overlay, changes := simple.NewWeightedDirectedGraph(0, math.Inf(1)), t.changes
	for _, s := range t.steady() {
		for ; len(changes) > 0 && changes[0].at <= s.at; changes = changes[1:] {
			if c := changes[0]; c.up {
				overlay.SetWeightedEdge(simple.WeightedEdge{F: simple.Node(c.host), T: simple.Node(c.peer), W: net.Latency(c.host, c.peer).Seconds()})
			} else {
				overlay.RemoveEdge(int64(c.host), int64(c.peer))
			}
		}
		took = append(took, s.took...)
		delivered += len(s.took)
		for range net.Hosts() - 1 - len(s.took) {
			took = append(took, (end - s.at).Seconds())
		}
		paths := path.DijkstraFrom(simple.Node(s.host), overlay)
		for h := range int64(net.Hosts()) {
			if w := paths.WeightTo(h + 1); w > 0 && !math.IsInf(w, 1) {
				shortest = append(shortest, w)
			}
		}
	}
	if len(took) == 0 || len(shortest) == 0 {
		return nil
	}
	slices.Sort(took)
	slices.Sort(shortest)
	for _, p := range []float64{50, 90, 99} {
		metrics = append(metrics, results.Metric{Name: fmt.Sprintf("delivery p%g", p), Value: stat.Quantile(p/100, stat.Empirical, took, nil), Unit: "s"})
	}
	return append(metrics, results.Metric{Name: "p99 over shortest paths", Value: metrics[2].Value / stat.Quantile(0.99, stat.Empirical, shortest, nil)},
		results.Metric{Name: deliveredMetric, Value: 100 * float64(delivered) / float64(len(took)), Unit: "%"})
}

// kindOf returns the purpose of a frame class.
func kindOf(class int) string {
	switch {
	case class == wire.ClassGossip:
		return "payload"
	case class == wire.ClassIHave:
		return "announcements"
	case class/8 == wire.ClassGossip/8:
		return "tree or mesh"
	case class/8 == wire.ClassShuffle/8, class == wire.ClassHello:
		return "membership"
	}
	return "repair and receipts"
}

// traffic returns the traffic between the first and last steady-state operations, per delivery of the operations
// started in that interval.
func (t *gossipObserver) traffic() []results.Metric {
	steady, deliveries := t.steady(), 0.0
	for _, s := range steady[:max(0, len(steady)-1)] {
		deliveries += float64(len(s.took))
	}
	if deliveries == 0 {
		return nil
	}
	from, to := steady[0].before, steady[len(steady)-1].before
	metrics := []results.Metric{{Name: "packets per delivery", Value: float64(to.packets-from.packets) / deliveries}, {Name: "bytes per delivery", Unit: "B"}}
	for _, kind := range []string{"payload", "announcements", "tree or mesh", "membership", "repair and receipts"} {
		m := results.Metric{Name: "bytes of " + kind, Unit: "B"}
		for class := range wire.Classes {
			if kindOf(class) == kind {
				m.Value += float64(to.bytes[class]-from.bytes[class]) / deliveries
			}
		}
		metrics[1].Value += m.Value
		metrics = append(metrics, m)
	}
	return metrics
}
