package bench

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
)

// The rates of a search, in broadcasts a second.
const (
	lowestRate  = 0.25
	firstRate   = 1
	highestRate = 1000 // the workload's shortest interval is 1 ms

	// The ratios of a missed rate to one that was met at which the short runs end, and the longer ones.
	shortPrecision = 1.05
	longPrecision  = 1.12

	// firstStepDown is the ratio of the second rate of the longer runs to their first. Later steps double.
	firstStepDown = 0.92

	// coarseMargin is the least ratio of a missed rate to a coarse one. Where seeds differ widely, a rate just below a missed one
	// collapses in a few runs too, and the confirming runs are too few to show that.
	coarseMargin = 1.25
)

// bracket has the highest rate that met the objective, and the lowest that missed it. Each is 0 until there is one.
type bracket struct{ met, missed float64 }

// middle returns the next rate of a bisection, or 0 if the bracket is narrow enough.
func (b bracket) middle(precision float64) float64 {
	rate := roundRate(math.Sqrt(b.met * b.missed))
	if b.missed <= precision*b.met || rate == b.met || rate == b.missed {
		return 0
	}
	return rate
}

// roundRate rounds to two significant digits, which is the most that a search supports.
func roundRate(rate float64) float64 {
	rounded, _ := strconv.ParseFloat(fmt.Sprintf("%.2g", rate), 64)
	return rounded
}

// coarseRate returns the highest rate up to a bound that has one significant digit, or the digits 15.
func coarseRate(bound float64) float64 {
	best := lowestRate
	for _, scale := range []float64{0.1, 1, 10, 100, 1000} {
		for _, digits := range []float64{1, 1.5, 2, 3, 4, 5, 6, 7, 8, 9} {
			if rate := roundRate(digits * scale); rate <= bound {
				best = max(best, rate)
			}
		}
	}
	return best
}

// rateSearch chooses the rates of one case. Short runs find a candidate, which tends to be too high: they may have been lucky,
// and a small overload has no time to show. So longer runs at other seeds then lower it until they meet the objective too.
type rateSearch struct {
	short, long bracket
	isCoarse    bool // see coarsen
}

// coarsen limits the longer runs to coarse rates, for when their seeds differ so much that a second digit would be chance. A finer
// rate that they have met is given up rather than rounded, so that the result is a rate that has been run.
func (s *rateSearch) coarsen() {
	s.isCoarse = true
	if s.long.met != coarseRate(s.long.met) || s.long.met > s.highestCoarse() {
		s.long.met = 0
	}
}

// attempt is a rate to try. It is 0 when the search is over.
type attempt struct {
	rate float64
	long bool
}

func (s *rateSearch) next() attempt {
	if rate := s.nextShort(); rate > 0 || s.short.met == 0 {
		return attempt{rate: rate}
	}
	return attempt{rate: s.nextLong(), long: true}
}

// nextShort doubles or halves the rate until the limit is enclosed, and then bisects.
func (s *rateSearch) nextShort() float64 {
	switch b := s.short; {
	case b == bracket{}:
		return firstRate
	case b.met == highestRate, b.missed == lowestRate:
		return 0
	case b.missed == 0:
		return min(roundRate(2*b.met), highestRate)
	case b.met == 0:
		return b.missed / 2
	}
	return s.short.middle(shortPrecision)
}

// nextLong goes down from the candidate in growing steps until a rate is met, and then bisects.
func (s *rateSearch) nextLong() float64 {
	switch b := s.long; {
	case s.isCoarse:
		return s.nextCoarse()
	case b == bracket{}:
		return s.short.met
	case b.missed == 0, b.missed == lowestRate:
		return 0
	case b.met == 0:
		return max(roundRate(b.missed*min(firstStepDown, b.missed/s.short.met)), lowestRate)
	}
	return s.long.middle(longPrecision)
}

// highestCoarse returns the highest coarse rate that keeps its margin to all missed rates.
func (s *rateSearch) highestCoarse() float64 {
	bound := s.short.met
	if missed := cmp.Or(s.long.missed, s.short.missed); missed > 0 {
		bound = min(bound, missed/coarseMargin)
	}
	return coarseRate(bound)
}

// nextCoarse goes down until a rate is met.
func (s *rateSearch) nextCoarse() float64 {
	rate := s.highestCoarse()
	if rate <= s.long.met || s.long.missed == lowestRate {
		return 0
	}
	return rate
}

func (s *rateSearch) record(a attempt, met bool) {
	b := &s.short
	if a.long {
		b = &s.long
	}
	if met {
		b.met = a.rate
	} else {
		b.missed = a.rate
	}
}
