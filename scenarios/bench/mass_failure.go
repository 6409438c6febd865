package bench

import (
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"gonum.org/v1/gonum/graph/simple"
	"gonum.org/v1/gonum/graph/topo"
	"gonum.org/v1/gonum/stat"

	"github.com/lifegraph-os/lgos-sim/results"
)

// healedPercent is the reliability at which an overlay counts as healed.
const healedPercent = 99

// failureMetrics returns the figures of a run with GossipOptions.Fail. v is the verdict of the measuring checker.
func (o *GossipOptions) failureMetrics(row GossipRow, v results.Verdict, failure results.Seconds, observer *gossipObserver) []results.Metric {
	metrics := metricsNamed(v, "reliability after the failure", "relative message redundancy", "last delivery hop")
	if o.Paper {
		return append(metrics, hyParViewRow(row.Fail)...)
	}
	i := slices.IndexFunc(v.Series, func(s results.Series) bool { return s.Name == "reliability" })
	if i < 0 {
		return metrics
	}
	graph := percolation{row.Nodes, observer.degree(time.Duration(failure)), 1 - row.Fail}
	return append(metrics, recoveryMetrics(v.Series[i], failure, graph, row.Seed)...)
}

// recoveryMetrics derives the metrics of a mass failure from each broadcast's reliability:
//   - The best reach in the first second, which is determined by percolation, since nothing is repaired that soon.
//   - The mean reliability over the last third, when all possible repairs are done.
//   - The healing time, until the first broadcast that reaches healedPercent. It is omitted if none does.
func recoveryMetrics(reliability results.Series, failure results.Seconds, p percolation, seed uint64) []results.Metric {
	from, _ := slices.BinarySearch(reliability.At, failure)
	to, _ := slices.BinarySearch(reliability.At, failure+results.Seconds(time.Second))
	if from == to {
		return nil
	}
	metrics := []results.Metric{
		{Name: "best reach in the first second", Value: slices.Max(reliability.Y[from:to]), Unit: "%"},
		{Name: "by percolation at this size", Value: 100 * p.reach(to-from, rand.New(rand.NewPCG(seed, 0))), Unit: "%"},
		{Name: "in an endless graph", Value: 100 * giantShare(p.surviving, p.degree), Unit: "%"},
	}
	last := reliability.Y[from+(len(reliability.Y)-from)*2/3:]
	metrics = append(metrics, results.Metric{Name: "reliability once mended", Value: stat.Mean(last, nil), Unit: "%"})
	if i := slices.IndexFunc(reliability.Y[from:], func(y float64) bool { return y >= healedPercent }); i >= 0 {
		metrics = append(metrics, results.Metric{Name: healingMetric, Value: time.Duration(reliability.At[from+i] - failure).Seconds(), Unit: "s"})
	}
	return metrics
}

// hyParViewRow returns reference values for the reliability of a flood among 10,000 hosts after a share has failed: the
// published one if there is one (Leitão, Pereira, Rodrigues, DSN 2007; read from its plot), and the limit that its view
// sizes allow. A survivor is isolated if none of its 5 + 30 view entries is in the giant component and no member of
// that component has it in a passive view (a Poisson count with mean 30). Neither sender nor receiver may be isolated.
func hyParViewRow(failed float64) []results.Metric {
	giant := 1.0
	for range 1000 {
		p := (1 - failed) * giant
		giant = 1 - math.Pow(1-p, 35)*math.Exp(-30*p)
	}
	metrics := []results.Metric{{Name: "that views of 5 and 30 allow", Value: 100 * giant * giant, Unit: "%"}}
	if paper, published := map[float64]float64{0.8: 100, 0.9: 99.5, 0.95: 91}[max(failed, 0.8)]; published {
		metrics = append(metrics, results.Metric{Name: "reliability in HyParView's paper", Value: paper, Unit: "%"})
	}
	return metrics
}

// percolation is a random graph whose degrees differ by at most one, and in which a share of the hosts survives.
type percolation struct {
	hosts             int
	degree, surviving float64
}

// reach returns the share of survivors in the largest component that contains one of the senders, averaged over
// configuration-model graphs. Below the threshold 1/(degree-1) that is a few dozen hosts, not 0 as in an infinite
// graph.
func (p percolation) reach(senders int, r *rand.Rand) (mean float64) {
	const graphs = 100
	alive := max(1, int(math.Round(p.surviving*float64(p.hosts))))
	for range graphs {
		g, hosts := simple.NewUndirectedGraph(), r.Perm(p.hosts)
		for h := range alive {
			g.AddNode(simple.Node(h))
		}
		for ends := r.Perm(int(p.degree * float64(p.hosts))); len(ends) > 1; ends = ends[2:] {
			if a, b := hosts[ends[0]%p.hosts], hosts[ends[1]%p.hosts]; a != b && max(a, b) < alive {
				g.SetEdge(simple.Edge{F: simple.Node(a), T: simple.Node(b)})
			}
		}
		sizes, best := make([]int, alive), 0
		for _, part := range topo.ConnectedComponents(g) {
			for _, h := range part {
				sizes[h.ID()] = len(part)
			}
		}
		for range senders {
			best = max(best, sizes[r.IntN(alive)])
		}
		mean += float64(best) / float64(alive*graphs)
	}
	return mean
}

// giantShare returns the share of survivors in the giant component of an infinite random regular graph whose hosts
// survive with probability p (site percolation; Callaway, Newman, Strogatz, Watts 2000). It is 1 - u^d, where u is the
// smallest solution of u = 1 - p + p u^(d-1).
func giantShare(p, degree float64) float64 {
	u := 0.0
	for range 10_000 {
		u = 1 - p + p*math.Pow(u, degree-1)
	}
	return math.Round(1e6*(1-math.Pow(u, degree))) / 1e6
}
