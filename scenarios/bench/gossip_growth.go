package bench

import (
	"fmt"
	"math"
	"time"

	"gonum.org/v1/gonum/stat"
	"gonum.org/v1/gonum/stat/distuv"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/results"
)

// A load above the capacity can meet a generous objective for a while: its backlog stays small, and drains before the run ends.
// But a queue that gets x % more than it can serve delays each second's arrivals by x % of a second more. So a rate is not
// sustained if the delay grows, whatever holds the broadcasts back.
//
// Delays also vary by chance, and one loss delays many broadcasts in a row. So the slope is fitted to the means of a few batches,
// which are nearly independent, and what counts is the lower end of its confidence interval. With five batches, a single step in
// the delay, such as a fault makes, is not significant.
const (
	growthMetric      = "growth of the delay"
	leastGrowthMetric = "least growth of the delay"

	growthBatches    = 5
	growthConfidence = 0.995 // one-sided

	// The least growth that is overload, in seconds a second. A short run that is wrongly missed would end the search far too low,
	// while one that is wrongly met is corrected by the longer runs.
	shortGrowth = 0.02
	longGrowth  = 0.001
)

// growth returns the slope of the mean delay of the later half of the broadcasts, against the times of their requests.
func (t *gossipObserver) growth(replicas map[[32]byte]netsim.HostSet, end time.Duration) []results.Metric {
	var times, means []float64
	for _, s := range t.broadcasts[len(t.broadcasts)/2:] {
		if delays, _ := t.delays(s, replicas[s.space], end); len(delays) > 0 && replicas[s.space].Has(s.host) {
			times = append(times, s.asked.Seconds())
			means = append(means, stat.Mean(delays, nil))
		}
	}
	if len(times) < growthBatches || times[0] == times[len(times)-1] {
		return nil
	}
	slope, least := trendOf(times, means)
	return []results.Metric{{Name: growthMetric, Value: slope, Unit: "s/s"}, {Name: leastGrowthMetric, Value: least, Unit: "s/s"}}
}

// trendOf returns the slope of at least growthBatches points, and its lower confidence bound.
func trendOf(x, y []float64) (slope, least float64) {
	x, y = batchMeans(x), batchMeans(y)
	intercept, slope := stat.LinearRegression(x, y, nil, false)
	var squares float64
	for i := range x {
		residual := y[i] - intercept - slope*x[i]
		squares += residual * residual
	}
	const freedom = growthBatches - 2
	stdErr := math.Sqrt(squares / freedom / (stat.Variance(x, nil) * (growthBatches - 1)))
	return slope, slope - stdErr*distuv.StudentsT{Sigma: 1, Nu: freedom}.Quantile(growthConfidence)
}

func batchMeans(values []float64) (means []float64) {
	for i := range growthBatches {
		means = append(means, stat.Mean(values[i*len(values)/growthBatches:(i+1)*len(values)/growthBatches], nil))
	}
	return means
}

// growthAbove returns why a point is overloaded, or "".
func growthAbove(most float64, point GossipSummary) string {
	if point.Figure(leastGrowthMetric).Mean <= most {
		return ""
	}
	return fmt.Sprintf("the mean delay grows by %s each second", charts.Amount(point.Figure(growthMetric).Mean, "s"))
}
