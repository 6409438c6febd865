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

// tap watches a run of one space for the figures of its steady state, which is the later half of its operations.
type tap struct {
	sent    []*sending
	byID    map[[32]byte]*sending
	total   volume
	changes []viewChange
}

// volume is what has come, of any frames.
type volume struct {
	bytes   [wire.Classes]int
	packets int
}

type sending struct {
	host   sim.HostID
	at     time.Duration
	before volume
	took   []float64 // seconds until each other host applied it
}

type viewChange struct {
	at         time.Duration
	host, peer sim.HostID
	up         bool
}

func newTap() *tap { return &tap{byID: map[[32]byte]*sending{}} }

func (*tap) Name() string                   { return "tap" }
func (*tap) Wants() sim.Kinds               { return sim.OnPacket | sim.OnNote }
func (*tap) Sample(time.Duration, sim.View) {}
func (t *tap) Verdict(sim.End) sim.Verdict {
	return sim.Verdict{Checker: t.Name(), Checked: len(t.sent)}
}

func (t *tap) Observe(e *sim.Event) {
	if e.Kind == sim.OnPacket {
		b := e.Input.(*step.Packet).Bytes
		t.total.bytes[wire.Class(b)] += len(b)
		t.total.packets++
		return
	}
	switch n := e.Effect.(*step.Note); n.Kind {
	case step.NoteSaved:
		t.byID[n.Op] = &sending{host: e.Host, at: e.Key.At, before: t.total}
		t.sent = append(t.sent, t.byID[n.Op])
	case step.NoteApplied:
		if s := t.byID[n.Op]; s != nil && s.host != e.Host {
			s.took = append(s.took, (e.Key.At - s.at).Seconds())
		}
	case step.NoteNeighbour:
		t.changes = append(t.changes, viewChange{e.Key.At, e.Host, sim.HostOf(n.Peer), n.N > 0})
	}
}

func (t *tap) steady() []*sending { return t.sent[len(t.sent)/2:] }

// degree is the mean size of the active views before an instant.
func (t *tap) degree(before time.Duration) float64 {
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

// latencies gives percentiles of single deliveries, and compares the 99th with that of the shortest paths from the same authors over
// the overlay of the moment, on which nothing jitters, is lost or takes a host any time.
func (t *tap) latencies(net *netsim.Network) (figures []results.Metric) {
	var took, least []float64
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
		paths := path.DijkstraFrom(simple.Node(s.host), overlay)
		for h := range int64(net.Hosts()) {
			if w := paths.WeightTo(h + 1); w > 0 && !math.IsInf(w, 1) {
				least = append(least, w)
			}
		}
	}
	if len(took) == 0 || len(least) == 0 {
		return nil
	}
	slices.Sort(took)
	slices.Sort(least)
	for _, p := range []float64{50, 90, 99} {
		figures = append(figures, results.Metric{Name: fmt.Sprintf("delivery p%g", p), Value: stat.Quantile(p/100, stat.Empirical, took, nil), Unit: "s"})
	}
	return append(figures, results.Metric{Name: "p99 over shortest paths", Value: figures[2].Value / stat.Quantile(0.99, stat.Empirical, least, nil)})
}

// kindOf says what a class of frames is for.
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

// traffic gives all that came from the first steady operation to the last, for each delivery of those that began meanwhile.
func (t *tap) traffic() []results.Metric {
	steady, deliveries := t.steady(), 0.0
	for _, s := range steady[:max(0, len(steady)-1)] {
		deliveries += float64(len(s.took))
	}
	if deliveries == 0 {
		return nil
	}
	from, to := steady[0].before, steady[len(steady)-1].before
	figures := []results.Metric{{Name: "packets per delivery", Value: float64(to.packets-from.packets) / deliveries}, {Name: "bytes per delivery", Unit: "B"}}
	for _, kind := range []string{"payload", "announcements", "tree or mesh", "membership", "repair and receipts"} {
		m := results.Metric{Name: "bytes of " + kind, Unit: "B"}
		for class := range wire.Classes {
			if kindOf(class) == kind {
				m.Value += float64(to.bytes[class]-from.bytes[class]) / deliveries
			}
		}
		figures[1].Value += m.Value
		figures = append(figures, m)
	}
	return figures
}
