package bench

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"gonum.org/v1/gonum/graph/path"
	"gonum.org/v1/gonum/graph/simple"
	"gonum.org/v1/gonum/stat"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	// deliveredMetric is the share of the steady state's broadcasts that the other hosts have applied when the run ends.
	deliveredMetric = "delivered"

	// The deliveries that the percentiles cover, and those of them that are outstanding at the end.
	owedMetric = "deliveries asked for"
	openMetric = "deliveries still open"

	// The time until the last host has a broadcast. The second counts from saving, and has the name that it has in a run's record.
	everywhereMetric      = "time to all hosts"
	everywhereAfterSaving = "time to 100% of hosts"
)

// isTimeToAll reports whether a metric is a percentile of the time until all hosts have a broadcast.
func isTimeToAll(metric string) bool {
	return strings.HasPrefix(metric, everywhereMetric) || strings.HasPrefix(metric, everywhereAfterSaving)
}

// waits is a sample of delays in seconds. One that is open at the end counts as ending then, since leaving it out would
// make an overloaded strategy look fast.
type waits struct{ all, made []float64 }

// add adds some delays, of which the first made have ended, less the time before the clock starts.
func (w *waits) add(delays []float64, made int, start float64) {
	for i, d := range delays {
		w.all = append(w.all, d-start)
		if i < made {
			w.made = append(w.made, d-start)
		}
	}
}

// addLongest is add for the longest of the delays, which has ended only if all have.
func (w *waits) addLongest(delays []float64, made int, start float64) {
	w.add([]float64{slices.Max(delays)}, made/len(delays), start)
}

// delayMetrics is what a run's deliveries give to its GossipRow.
type delayMetrics struct {
	metrics     []results.Metric
	bounds      []string // see GossipRow.LowerBounds
	percentiles []float64
}

// addPercentile adds a percentile of a sample, divided by a scale, unless the sample is empty.
func (d *delayMetrics) addPercentile(name, unit string, w waits, percent int, scale float64) {
	if len(w.all) == 0 {
		return
	}
	slices.Sort(w.all)
	slices.Sort(w.made)
	i := percentileIndex(len(w.all), percent)
	d.metrics = append(d.metrics, results.Metric{Name: name, Value: w.all[i] / scale, Unit: unit})
	if i >= len(w.made) || w.made[i] > w.all[i] {
		d.bounds = append(d.bounds, name)
	}
}

func (d *delayMetrics) addSeconds(name, suffix string, w waits, percents ...int) {
	for _, p := range percents {
		d.addPercentile(fmt.Sprintf("%s p%d%s", name, p, suffix), "s", w, p, 1)
	}
}

// delays returns the seconds that each of the replicas waited for a broadcast, and how many of them got it. It leaves out
// a host that was down at some time in between, whose wait says more about its absence than about the strategy.
func (t *gossipObserver) delays(s *broadcast, replicas netsim.HostSet, end time.Duration) (took []float64, delivered int) {
	for i, h := range s.by {
		if replicas.Has(h) && t.stayedUp(h, s, s.took[i]) {
			took = append(took, s.took[i])
		}
	}
	delivered = len(took)
	outstanding := (end - s.asked).Seconds()
	for h := range replicas.Without(s.reached).All() {
		if h != s.host && t.stayedUp(h, s, outstanding) {
			took = append(took, outstanding)
		}
	}
	return took, delivered
}

// stayedUp reports whether a host ran from the request of a broadcast on for some seconds.
func (t *gossipObserver) stayedUp(h sim.HostID, s *broadcast, seconds float64) bool {
	return slices.ContainsFunc(t.sessions[h], func(x session) bool { return x.begin <= s.asked && (x.end-s.asked).Seconds() >= seconds })
}

// latencies returns percentiles of the delays in the steady state. Only the broadcasts of the given replicas count, and
// only their deliveries. It also compares the 99th percentile after saving with that of the shortest paths.
func (t *gossipObserver) latencies(net *netsim.Network, replicas map[[32]byte]netsim.HostSet, end time.Duration) (d delayMetrics) {
	var single, singleSaved, last, lastSaved waits
	for _, s := range t.steady() {
		delays, made := t.delays(s, replicas[s.space], end)
		if !replicas[s.space].Has(s.host) || len(delays) == 0 {
			continue
		}
		single.add(delays, made, 0)
		last.addLongest(delays, made, 0)
		if s.saved > 0 {
			saving := (s.saved - s.asked).Seconds()
			singleSaved.add(delays, made, saving)
			lastSaved.addLongest(delays, made, saving)
		}
	}
	if len(single.all) == 0 {
		return d
	}
	d.addSeconds("delivery", "", single, 50, 90, 99)
	d.addSeconds(everywhereMetric, "", last, 50, 100)
	d.addSeconds("delivery", afterSaving, singleSaved, 50, 90, 99)
	d.addSeconds(everywhereAfterSaving, "", lastSaved, 50, 100)
	if shortest := t.shortestPaths(net, replicas); len(shortest) > 0 {
		d.addPercentile("p99 over shortest paths", "", singleSaved, 99, stat.Quantile(0.99, stat.Empirical, shortest, nil))
	}
	owed, made := float64(len(single.all)), float64(len(single.made))
	d.metrics = append(d.metrics,
		results.Metric{Name: deliveredMetric, Value: 100 * made / owed, Unit: "%"},
		results.Metric{Name: owedMetric, Value: owed},
		results.Metric{Name: openMetric, Value: owed - made},
	)
	d.percentiles = exactPercentiles(single.all, single.made) // addPercentile has sorted them
	return d
}

// shortestPaths returns the sorted delays that the steady state's broadcasts would have on the shortest paths over the
// overlay of their time, without jitter, loss or processing time.
func (t *gossipObserver) shortestPaths(net *netsim.Network, replicas map[[32]byte]netsim.HostSet) (shortest []float64) {
	overlays, changes := map[[32]byte]*simple.WeightedDirectedGraph{}, t.changes
	for space := range replicas {
		overlays[space] = simple.NewWeightedDirectedGraph(0, math.Inf(1))
	}
	for _, s := range t.steady() {
		for ; len(changes) > 0 && changes[0].at <= s.saved; changes = changes[1:] {
			c := changes[0]
			switch overlay := overlays[c.space]; {
			case !replicas[c.space].Has(c.host) || !replicas[c.space].Has(c.peer):
			case c.up:
				overlay.SetWeightedEdge(simple.WeightedEdge{F: simple.Node(c.host), T: simple.Node(c.peer), W: net.Latency(c.host, c.peer).Seconds()})
			default:
				overlay.RemoveEdge(int64(c.host), int64(c.peer))
			}
		}
		if s.saved == 0 || !replicas[s.space].Has(s.host) {
			continue
		}
		paths := path.DijkstraFrom(simple.Node(s.host), overlays[s.space])
		for h := range replicas[s.space].All() {
			if w := paths.WeightTo(int64(h)); w > 0 && !math.IsInf(w, 1) {
				shortest = append(shortest, w)
			}
		}
	}
	slices.Sort(shortest)
	return shortest
}
