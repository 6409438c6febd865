package bench

import (
	"cmp"
	"slices"
)

// percentileIndex returns the place of a percentile among n sorted values.
func percentileIndex(n, percent int) int { return int((int64(n)*int64(percent)+99)/100) - 1 }

// exactPercentiles returns GossipRow.DelayPercentiles. Both lists are sorted. all has the delays of the deliveries that
// were made, and the waits of those that are open.
func exactPercentiles(all, made []float64) (percentiles []float64) {
	for percent := 1; percent <= 100; percent++ {
		i := percentileIndex(len(all), percent)
		if i >= len(made) || made[i] > all[i] {
			break
		}
		percentiles = append(percentiles, all[i])
	}
	return percentiles
}

// pooledPercentiles returns the percentiles over the deliveries of several runs, in the form of GossipRow.DelayPercentiles.
// A run's percentile stands for a hundredth of its deliveries, so the result is right to within one percentile.
func pooledPercentiles(runs []GossipRow) (percentiles []float64) {
	type part struct{ delay, weight float64 }
	var parts []part
	var total float64 // of the weights of a hundredth
	for _, r := range runs {
		for _, m := range r.Figures {
			if m.Name != owedMetric {
				continue
			}
			total += m.Value
			for _, delay := range r.DelayPercentiles {
				parts = append(parts, part{delay, m.Value})
			}
		}
	}
	slices.SortFunc(parts, func(a, b part) int { return cmp.Compare(a.delay, b.delay) })
	var sum float64
	for _, p := range parts {
		sum += p.weight
		for sum >= float64(len(percentiles)+1)*total {
			percentiles = append(percentiles, p.delay)
		}
	}
	return percentiles
}
