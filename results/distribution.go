package results

import (
	"math"
	"slices"
	"sort"
)

// Summarize returns the distribution of values, out of total expected ones. Percentiles are nearest-rank, so each is a
// value that occurred. It sorts values in place.
func Summarize(name, unit string, values []float64, total int) Distribution {
	d := Distribution{Name: name, Unit: unit, Count: len(values), Total: max(total, len(values))}
	if len(values) == 0 {
		return d
	}
	slices.Sort(values)
	for _, v := range values {
		d.Mean += v / float64(len(values))
	}
	for _, q := range quantiles() {
		rank := int(math.Ceil(q * float64(len(values))))
		d.Q, d.Values = append(d.Q, q), append(d.Values, values[max(rank, 1)-1])
	}
	return d
}

// quantiles lists the stored quantiles: every percent, and finer steps in the tail.
func quantiles() []float64 {
	var out []float64
	for i := range 100 {
		out = append(out, float64(i)/100)
	}
	return append(out, 0.995, 0.999, 0.9999, 1)
}

// At returns the q-quantile, rounding q up to the next stored one. It returns NaN if nothing was measured.
func (d Distribution) At(q float64) float64 {
	i := sort.SearchFloat64s(d.Q, q)
	if i >= len(d.Values) {
		return math.NaN()
	}
	return d.Values[i]
}
