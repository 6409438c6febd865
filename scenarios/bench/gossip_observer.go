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
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// gossipObserver collects steady-state metrics from a run. The steady state is the later half of the operations.
type gossipObserver struct {
	sent    []*broadcast
	byID    map[[32]byte]*broadcast
	changes []viewChange
	trafficMeter

	whole    bool // all operations count as the steady state, since a fault may strike at any time
	decoded  *op.Store
	spaces   map[[32]byte][32]byte // of the operations that are authored but not yet saved
	sessions map[sim.HostID][]session
	views    map[sim.HostID][]viewChange // the current neighbours
	crashes  int
	attacks  int
}

// session is the time from a host's boot to its crash.
type session struct{ begin, end time.Duration }

type broadcast struct {
	space         [32]byte
	host          sim.HostID
	at            time.Duration
	before, after trafficTotal   // when it was saved, and at its last delivery or copy
	copies        volume         // its share of the gossip frames
	took          []float64      // seconds until each other host first applied it
	by            []sim.HostID   // those hosts, in the same order
	reached       netsim.HostSet // the same, as a set
}

type viewChange struct {
	at         time.Duration
	host, peer sim.HostID
	up         bool
	space      [32]byte
}

func newGossipObserver() *gossipObserver {
	return &gossipObserver{
		byID: map[[32]byte]*broadcast{}, decoded: op.NewStore(1 << 20), spaces: map[[32]byte][32]byte{},
		sessions: map[sim.HostID][]session{}, views: map[sim.HostID][]viewChange{},
		trafficMeter: trafficMeter{ids: map[signatureEnd][32]byte{}, partial: map[linkEnd]*partialFrame{}},
	}
}

func (*gossipObserver) Name() string                   { return "tap" }
func (*gossipObserver) Wants() sim.Kinds               { return sim.OnPacket | sim.OnNote | sim.OnBoot | sim.OnCrash }
func (*gossipObserver) Sample(time.Duration, sim.View) {}
func (t *gossipObserver) Verdict(sim.End) sim.Verdict {
	return sim.Verdict{Checker: t.Name(), Checked: len(t.sent)}
}

func (t *gossipObserver) Observe(e *sim.Event) {
	switch e.Kind {
	case sim.OnPacket:
		t.packet(e.Host, e.Input.(*step.Packet))
	case sim.OnBoot:
		t.endSession(e.Host, e.Key.At)
		t.sessions[e.Host] = append(t.sessions[e.Host], session{e.Key.At, math.MaxInt64})
	case sim.OnCrash:
		t.crashes++
		t.endSession(e.Host, e.Key.At)
	case sim.OnNote:
		t.note(e.Host, e.Key.At, e.Effect.(*step.Note))
	}
}

// endSession ends a host's session, if it has one, and empties its views.
func (t *gossipObserver) endSession(h sim.HostID, at time.Duration) {
	if all := t.sessions[h]; len(all) > 0 {
		last := &all[len(all)-1]
		last.end = min(last.end, at)
	}
	for _, c := range t.views[h] {
		t.changes = append(t.changes, viewChange{at, h, c.peer, false, c.space})
	}
	delete(t.views, h)
}

func (t *gossipObserver) note(h sim.HostID, at time.Duration, n *step.Note) {
	switch n.Kind {
	case step.NoteAuthored:
		if o, err := t.decoded.Open(n.Data); err == nil {
			t.spaces[n.Op] = o.Space
			t.ids[endOf(n.Data)] = n.Op
			t.ids[endOf(n.Op[:])] = n.Op // a reference
		}
	case step.NoteSaved:
		t.byID[n.Op] = &broadcast{space: t.spaces[n.Op], host: h, at: at, before: t.total}
		t.sent = append(t.sent, t.byID[n.Op])
		delete(t.spaces, n.Op)
	case step.NoteApplied:
		if s := t.byID[n.Op]; s != nil && s.host != h && !s.reached.Has(h) {
			s.took = append(s.took, (at - s.at).Seconds())
			s.by = append(s.by, h)
			s.reached.Add(h)
			t.total.deliveries++
			s.after = t.total
		}
	case step.NoteNeighbour:
		c := viewChange{at, h, sim.HostOf(n.Peer), n.N > 0, n.Op}
		t.changes = append(t.changes, c)
		t.views[h] = slices.DeleteFunc(t.views[h], func(v viewChange) bool { return v.peer == c.peer && v.space == c.space })
		if c.up {
			t.views[h] = append(t.views[h], c)
		}
	case step.NoteLie:
		t.attacks++
	}
}

func (t *gossipObserver) steady() []*broadcast {
	if t.whole {
		return t.sent
	}
	return t.sent[len(t.sent)/2:]
}

// adversity returns the metrics that show whether a scenario's churn and attackers did anything.
func (t *gossipObserver) adversity() []results.Metric {
	return []results.Metric{{Name: "crashes and closed tabs", Value: float64(t.crashes)}, {Name: "Byzantine actions", Value: float64(t.attacks)}}
}

// degree returns the mean size of the active views just before a given time. Those of a host that is down are empty.
func (t *gossipObserver) degree(before time.Duration) float64 {
	type view struct {
		host  sim.HostID
		space [32]byte
	}
	ends, views := 0, map[view]bool{}
	for _, c := range t.changes {
		if views[view{c.host, c.space}] = true; c.at < before && c.up {
			ends++
		} else if c.at < before {
			ends--
		}
	}
	return float64(ends) / float64(max(1, len(views)))
}

// delays returns the seconds that each of the replicas waited for a broadcast, and how many of them got it. It leaves out
// a host that was down at some time in between, whose wait says more about its absence than about the strategy.
func (t *gossipObserver) delays(s *broadcast, replicas netsim.HostSet, end time.Duration) (took []float64, delivered int) {
	stayed := func(h sim.HostID, seconds float64) bool {
		return slices.ContainsFunc(t.sessions[h], func(x session) bool { return x.begin <= s.at && (x.end-s.at).Seconds() >= seconds })
	}
	for i, h := range s.by {
		if replicas.Has(h) && stayed(h, s.took[i]) {
			took = append(took, s.took[i])
		}
	}
	delivered = len(took)
	outstanding := (end - s.at).Seconds()
	for h := range replicas.Without(s.reached).All() {
		if h != s.host && stayed(h, outstanding) {
			took = append(took, outstanding)
		}
	}
	return took, delivered
}

// deliveredMetric is the share of the steady state's operations that the other hosts have applied when the run ends.
const deliveredMetric = "delivered"

// The deliveries that the percentiles cover, and those of them that are outstanding at the end.
const (
	owedMetric = "deliveries asked for"
	openMetric = "deliveries still open"
)

// latencies returns percentiles of delivery latency. It also compares the 99th with that of the shortest paths from the
// same authors over the overlay at that time, without jitter, loss or processing time. A delivery that is outstanding at
// the end counts as made then, since leaving it out would make an overloaded strategy look fast. Only the operations of
// the given replicas count, and only their deliveries. bounds names the metrics that outstanding deliveries could still raise.
func (t *gossipObserver) latencies(net *netsim.Network, replicas map[[32]byte]netsim.HostSet, end time.Duration) (metrics []results.Metric, bounds []string, percentiles []float64) {
	var took, delivered, shortest []float64
	overlays, changes := map[[32]byte]*simple.WeightedDirectedGraph{}, t.changes
	for space := range replicas {
		overlays[space] = simple.NewWeightedDirectedGraph(0, math.Inf(1))
	}
	for _, s := range t.steady() {
		for ; len(changes) > 0 && changes[0].at <= s.at; changes = changes[1:] {
			c := changes[0]
			switch overlay := overlays[c.space]; {
			case !replicas[c.space].Has(c.host) || !replicas[c.space].Has(c.peer):
			case c.up:
				overlay.SetWeightedEdge(simple.WeightedEdge{F: simple.Node(c.host), T: simple.Node(c.peer), W: net.Latency(c.host, c.peer).Seconds()})
			default:
				overlay.RemoveEdge(int64(c.host), int64(c.peer))
			}
		}
		if !replicas[s.space].Has(s.host) {
			continue
		}
		delays, made := t.delays(s, replicas[s.space], end)
		took = append(took, delays...)
		delivered = append(delivered, delays[:made]...)
		paths := path.DijkstraFrom(simple.Node(s.host), overlays[s.space])
		for h := range replicas[s.space].All() {
			if w := paths.WeightTo(int64(h)); w > 0 && !math.IsInf(w, 1) {
				shortest = append(shortest, w)
			}
		}
	}
	if len(took) == 0 {
		return nil, nil, nil
	}
	slices.Sort(took)
	slices.Sort(delivered)
	slices.Sort(shortest)
	add := func(name, unit string, percent int, relativeTo float64) {
		i := percentileIndex(len(took), percent)
		metrics = append(metrics, results.Metric{Name: name, Value: took[i] / relativeTo, Unit: unit})
		if i >= len(delivered) || delivered[i] > took[i] {
			bounds = append(bounds, name)
		}
	}
	for _, p := range []int{50, 90, 99} {
		add(fmt.Sprintf("delivery p%d", p), "s", p, 1)
	}
	if len(shortest) > 0 {
		add("p99 over shortest paths", "", 99, stat.Quantile(0.99, stat.Empirical, shortest, nil))
	}
	return append(metrics,
		results.Metric{Name: deliveredMetric, Value: 100 * float64(len(delivered)) / float64(len(took)), Unit: "%"},
		results.Metric{Name: owedMetric, Value: float64(len(took))},
		results.Metric{Name: openMetric, Value: float64(len(took) - len(delivered))},
	), bounds, exactPercentiles(took, delivered)
}
