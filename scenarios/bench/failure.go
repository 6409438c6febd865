package bench

import (
	"math"
	"slices"
	"time"

	"gonum.org/v1/gonum/stat"

	"github.com/lifegraph-os/lgos-sim/results"
)

// healed is the reliability, in percent, from which on an overlay counts as healed.
const healed = 99

// recovery gives the figures of a failure from the reliability of each broadcast. The furthest that any of the first second got is
// the share of the giant component, for nothing is mended so soon. The healing time is until the first that is healed; where none
// is, it is left out. The last third stands for the broadcasts of the papers, between which repairs take no time.
func recovery(reliability results.Series, failure results.Seconds) []results.Metric {
	from, _ := slices.BinarySearch(reliability.At, failure)
	to, _ := slices.BinarySearch(reliability.At, failure+results.Seconds(time.Second))
	if from == to {
		return nil
	}
	figures := []results.Metric{{Name: "best reach in the first second", Value: slices.Max(reliability.Y[from:to]), Unit: "%"}}
	last := reliability.Y[from+(len(reliability.Y)-from)*2/3:]
	figures = append(figures, results.Metric{Name: "reliability once mended", Value: stat.Mean(last, nil), Unit: "%"})
	if i := slices.IndexFunc(reliability.Y[from:], func(y float64) bool { return y >= healed }); i >= 0 {
		figures = append(figures, results.Metric{Name: "healing time", Value: time.Duration(reliability.At[from+i] - failure).Seconds(), Unit: "s"})
	}
	return figures
}

// hyParViewRow is the reliability of a flood among 10,000 hosts after a share has failed, in percent, where the paper tells it
// (Leitão, Pereira, Rodrigues, DSN 2007; read off its plot).
func hyParViewRow(failed float64) (reliability float64, told bool) {
	if failed <= 0.8 {
		return 100, true
	}
	reliability, told = map[float64]float64{0.9: 99.5, 0.95: 91}[failed]
	return reliability, told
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
