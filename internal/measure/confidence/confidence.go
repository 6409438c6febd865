// Package confidence estimates a mean from independent runs.
package confidence

import (
	"slices"

	"gonum.org/v1/gonum/stat"
	"gonum.org/v1/gonum/stat/distuv"
)

// Interval is a mean with its uncertainty, which is 0 for a single value.
type Interval struct {
	Mean, StdErr float64
	Margin       float64 // half the width of the 95 % confidence interval, by Student's t
}

// Of returns the mean of at least one value.
func Of(values []float64) Interval {
	x := Interval{Mean: stat.Mean(values, nil)}
	if slices.Min(values) < slices.Max(values) {
		n := float64(len(values))
		x.StdErr = stat.StdErr(stat.StdDev(values, nil), n)
		x.Margin = x.StdErr * distuv.StudentsT{Sigma: 1, Nu: n - 1}.Quantile(0.975)
	}
	return x
}
