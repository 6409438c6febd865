package gate

import "github.com/lifegraph-os/lgos-sim/results"

// Extremes is what a rank test does not see of a cost: how much worse its worst samples are.
type Extremes struct {
	SumRatio float64 // the later build's sum over the earlier build's
	Worst    Pair

	lost, gained float64 // the differences of the pairs that got worse, and of those that got better; neither is negative
}

// Pair is a cost in both builds at one sample.
type Pair struct {
	Label         string // as in "seed 7"; empty if no sample got worse
	Before, After float64
}

// Ratio returns the later build's cost over the earlier build's.
func (p Pair) Ratio() float64 { return p.After / p.Before }

// extremesOf compares complete pairs. label names the one at an index.
func extremesOf(before, after results.Measure, label func(int) string) (x Extremes) {
	var sums Pair
	greatest := 1.0
	for i, is := range after.Values {
		was := before.Values[i]
		sums.Before += was
		sums.After += is
		loss, factor := is-was, is/was
		if after.Better == "higher" {
			loss, factor = was-is, was/is
		}
		x.lost += max(loss, 0)
		x.gained += max(-loss, 0)
		if factor > greatest {
			greatest = factor
			x.Worst = Pair{label(i), was, is}
		}
	}
	x.SumRatio = sums.Ratio()
	return x
}

// isOneSided reports whether the samples that got better make up for less than half of what the others lost. If both builds
// stall now and then, at different seeds, their sums differ widely by chance. Far worse samples without far better ones do not.
func (x Extremes) isOneSided() bool { return 2*x.gained < x.lost }
