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

// healed is the reliability, in percent, from which on an overlay counts as healed.
const healed = 99

// recovery gives the figures of a failure from the reliability of each broadcast. The furthest that any of the first second got is
// a matter of percolation, for nothing is mended so soon. The healing time is until the first that is healed; where none
// is, it is left out. By the last third all is mended that can be.
func recovery(reliability results.Series, failure results.Seconds, p percolation, seed uint64) []results.Metric {
	from, _ := slices.BinarySearch(reliability.At, failure)
	to, _ := slices.BinarySearch(reliability.At, failure+results.Seconds(time.Second))
	if from == to {
		return nil
	}
	figures := []results.Metric{
		{Name: "best reach in the first second", Value: slices.Max(reliability.Y[from:to]), Unit: "%"},
		{Name: "by percolation at this size", Value: 100 * p.reach(to-from, rand.New(rand.NewPCG(seed, 0))), Unit: "%"},
		{Name: "in an endless graph", Value: 100 * giantShare(p.surviving, p.degree), Unit: "%"},
	}
	last := reliability.Y[from+(len(reliability.Y)-from)*2/3:]
	figures = append(figures, results.Metric{Name: "reliability once mended", Value: stat.Mean(last, nil), Unit: "%"})
	if i := slices.IndexFunc(reliability.Y[from:], func(y float64) bool { return y >= healed }); i >= 0 {
		figures = append(figures, results.Metric{Name: "healing time", Value: time.Duration(reliability.At[from+i] - failure).Seconds(), Unit: "s"})
	}
	return figures
}

// hyParViewRow is the reliability of a flood among 10,000 hosts after a share has failed, where the paper tells it (Leitão, Pereira,
// Rodrigues, DSN 2007; read off its plot), and what its views allow. A survivor is lost who has none of the giant component among its
// 5 + 30, and is in the passive view of none, which is a Poisson number of mean 30; neither sender nor receiver may be.
func hyParViewRow(failed float64) []results.Metric {
	giant := 1.0
	for range 1000 {
		p := (1 - failed) * giant
		giant = 1 - math.Pow(1-p, 35)*math.Exp(-30*p)
	}
	figures := []results.Metric{{Name: "that views of 5 and 30 allow", Value: 100 * giant * giant, Unit: "%"}}
	if paper, told := map[float64]float64{0.8: 100, 0.9: 99.5, 0.95: 91}[max(failed, 0.8)]; told {
		figures = append(figures, results.Metric{Name: "reliability in HyParView's paper", Value: paper, Unit: "%"})
	}
	return figures
}

// percolation is a random graph whose degrees differ by one at most, and of whose hosts a share survives.
type percolation struct {
	hosts             int
	degree, surviving float64
}

// reach is the share of the survivors in the largest component that one of so many senders lies in: the mean over graphs drawn by the
// configuration model. Under the threshold of 1/(degree-1) that is not 0, as in an endless graph, but a few dozen hosts.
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

// giantShare is the share of the survivors that lie in the giant component of an endless random regular graph whose hosts
// survive with a chance p (site percolation; Callaway, Newman, Strogatz, Watts 2000): 1 - u^d, of the least u = 1 - p + p u^(d-1).
func giantShare(p, degree float64) float64 {
	u := 0.0
	for range 10_000 {
		u = 1 - p + p*math.Pow(u, degree-1)
	}
	return math.Round(1e6*(1-math.Pow(u, degree))) / 1e6
}
