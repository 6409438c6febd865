package delays

import (
	"math"
	"sort"
	"time"
)

// Open work is censored: it takes at least as long as it has been open, and the run does not show how much longer. So a
// percentile is known only to lie in a range. A Kaplan-Meier estimate would narrow that range by assuming that open work is
// like the work that finished. That is wrong for a growing queue, whose last tasks are its slowest.

// Forever is the delay of work that fails, or that may never finish.
const Forever = time.Duration(math.MaxInt64)

// routineFactor is how many times the slowest finished work's delay routine work may have been open.
const routineFactor = 2

// Ending says how a run ended.
type Ending struct {
	Calm, End time.Duration // of the quiescent period
}

// isRoutine reports whether open work is assumed to finish as other work did. Nodes begin work of their own at any time, so
// some may be open at the end of a run of any length. Work from before the quiescent period has had time to finish.
func (m Measure) isRoutine(x Miss, e Ending) bool {
	return x.Cause == Open && x.Begin > e.Calm && e.End-x.Begin <= routineFactor*m.Slowest.Took
}

// Pending counts the open work that is not routine, and so may change a metric.
func (m Measure) Pending(e Ending) (n int) {
	for _, x := range m.Misses {
		if x.Cause == Open && !m.isRoutine(x, e) {
			n += x.Count
		}
	}
	return n
}

// PercentileRange returns the least and the greatest value that a percentile can have once all open work has ended. Failed
// work takes Forever. It reports false if there is no work without an excuse.
func (m Measure) PercentileRange(p float64, e Ending) (least, most time.Duration, ok bool) {
	n := m.Finished + m.Late()
	if n == 0 {
		return 0, 0, false
	}
	rank := nearestRank(p, n)
	least = m.delayAt(rank, func(x Miss) time.Duration {
		if x.Cause == Open {
			return max(e.End-x.Begin, 0)
		}
		return Forever
	})
	most = m.delayAt(rank, func(x Miss) time.Duration {
		if m.isRoutine(x, e) {
			return max(e.End-x.Begin, m.Slowest.Took)
		}
		return Forever
	})
	return least, most, true
}

// delayAt returns the delay with a rank among the finished and the late work, if the latter takes the assumed times.
func (m Measure) delayAt(rank int, assumed func(Miss) time.Duration) time.Duration {
	// A binary search over the delay needs no list of the finished work, of which a histogram can hold millions.
	low, high := time.Duration(0), Forever
	for low < high {
		middle := low + (high-low)/2
		within := sort.Search(m.Finished, func(i int) bool { return m.Ranked(i+1) > middle })
		for _, x := range m.Misses {
			if x.Cause.Late() && assumed(x) <= middle {
				within += x.Count
			}
		}
		if within >= rank {
			high = middle
		} else {
			low = middle + 1
		}
	}
	return low
}
