package results

import (
	"math"
	"math/rand/v2"
	"slices"
)

// Rank-based estimates do not assume normally distributed noise, and their intervals are exact for any sample size:
// Hodges and Lehmann, "Estimates of Location Based on Rank Tests" (1963); Hollander, Wolfe and Chicken, "Nonparametric
// Statistical Methods" (3rd ed.), §3.2-3.3 for pairs and §4.2-4.3 for two samples.

// shift is the estimated location shift between two samples.
type shift struct {
	Mid, Low, High float64
	Exact          bool           // there are enough values for an interval; otherwise Low and High are meaningless
	Sees           func() float64 // smallest shift detectable with 80 % power, given the observed noise
}

// pairedShift estimates after-before from paired measurements, so that noise common to a pair cancels. It returns the
// median of the Walsh averages of the differences, with the Wilcoxon signed-rank interval at level 1-alpha.
func pairedShift(before, after []float64, alpha float64) shift {
	d := make([]float64, len(before))
	for i := range d {
		d[i] = after[i] - before[i]
	}
	k := criticalValue(signedRanks(len(d)), alpha)
	s := interval(walsh(d), k)
	// The test assumes symmetric noise, so resample the residuals with random signs.
	s.Sees = detectableShift(func(r *rand.Rand) float64 {
		again := make([]float64, len(d))
		for i := range again {
			again[i] = float64(2*r.IntN(2)-1) * (d[r.IntN(len(d))] - s.Mid) * besselFactor(len(d))
		}
		return interval(walsh(again), k).Low
	})
	return s
}

// unpairedShift estimates after-before from two independent samples. It returns the median of all pairwise differences,
// with the Mann-Whitney interval at level 1-alpha.
func unpairedShift(before, after []float64, alpha float64) shift {
	k := criticalValue(rankSums(len(before), len(after)), alpha)
	s := interval(differences(before, after), k)
	s.Sees = detectableShift(func(r *rand.Rand) float64 {
		return interval(differences(resample(r, before), resample(r, after)), k).Low
	})
	return s
}

// interval returns the median of sorted values, and the bounds that exclude k values on each side.
func interval(sorted []float64, k int) shift {
	s := shift{Mid: median(sorted), Low: math.Inf(-1), High: math.Inf(1), Exact: k >= 0}
	if s.Exact {
		s.Low, s.High = sorted[k], sorted[len(sorted)-1-k]
	}
	return s
}

// detectableShift resamples the noise around a shift of zero, and finds the shift that makes 80 % of the lower bounds
// positive.
func detectableShift(lower func(*rand.Rand) float64) func() float64 {
	return func() float64 {
		const draws = 200
		r := rand.New(rand.NewPCG(draws, 80)) // fixed seed, for repeatable results
		short := make([]float64, draws)
		for i := range short {
			short[i] = -lower(r)
		}
		slices.Sort(short)
		return max(0, short[draws*4/5])
	}
}

func resample(r *rand.Rand, x []float64) []float64 {
	mid, out := median(slices.Sorted(slices.Values(x))), make([]float64, len(x))
	for i := range out {
		out[i] = (x[r.IntN(len(x))] - mid) * besselFactor(len(x))
	}
	return out
}

// besselFactor corrects for n values spreading less around their own centre than the noise does.
func besselFactor(n int) float64 { return math.Sqrt(float64(n) / float64(max(1, n-1))) }

// walsh returns the sorted Walsh averages: the means of all pairs, including each value with itself.
func walsh(d []float64) []float64 {
	var out []float64
	for i := range d {
		for _, x := range d[:i+1] {
			out = append(out, (d[i]+x)/2)
		}
	}
	slices.Sort(out)
	return out
}

func differences(before, after []float64) []float64 {
	var out []float64
	for _, b := range before {
		for _, a := range after {
			out = append(out, a-b)
		}
	}
	slices.Sort(out)
	return out
}

// median returns the median of sorted values.
func median(sorted []float64) float64 {
	n := len(sorted)
	return (sorted[(n-1)/2] + sorted[n/2]) / 2
}

// criticalValue returns the largest k with P(X <= k) <= alpha/2, or -1 if there is none. chance[i] is P(X = i).
func criticalValue(chance []float64, alpha float64) int {
	sum := 0.0
	for k, p := range chance {
		if sum += p; sum > alpha/2 {
			return k - 1
		}
	}
	return len(chance) - 1
}

// signedRanks returns the null distribution of the Wilcoxon signed-rank statistic for n differences.
func signedRanks(n int) []float64 {
	p := make([]float64, n*(n+1)/2+1)
	p[0] = 1
	for rank := 1; rank <= n; rank++ {
		for s := rank * (rank + 1) / 2; s >= 0; s-- {
			p[s] /= 2
			if s >= rank {
				p[s] += p[s-rank] / 2
			}
		}
	}
	return p
}

// rankSums returns the null distribution of the Mann-Whitney U statistic for samples of n and m values. It recurses on
// the largest value, which comes from either sample in proportion to its size.
func rankSums(n, m int) []float64 {
	last := make([][]float64, m+1) // distributions for i-1 and j values
	for i := range n + 1 {
		row := make([][]float64, m+1)
		for j := range row {
			row[j] = make([]float64, i*j+1)
			if i == 0 || j == 0 {
				row[j][0] = 1
				continue
			}
			first, second := float64(i)/float64(i+j), float64(j)/float64(i+j)
			for u, p := range last[j] {
				row[j][u+j] += first * p
			}
			for u, p := range row[j-1] {
				row[j][u] += second * p
			}
		}
		last = row
	}
	return last[m]
}
