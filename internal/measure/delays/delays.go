// Package delays describes a measure of delay together with the work that it has no time for. Checkers collect both, and
// records and assertions read them.
package delays

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// Cause says why work did not finish.
type Cause string

// The causes for which work counts as too late.
const (
	Open     Cause = "still open"
	Deadline Cause = "missed the deadline"
	NoQuorum Cause = "got no quorum"
	NoAnswer Cause = "refused or unanswered"
)

// The causes that excuse it.
const (
	Cancelled   Cause = "cancelled"
	Expected    Cause = "expected to fail"
	Denied      Cause = "denied"
	HostDown    Cause = "at a host that was down"
	OutsideCore Cause = "outside the core"
	Lost        Cause = "lost with a host or its disk"
	Unobserved  Cause = "not observable"
)

// Failed reports whether the work has ended without its result, and has no excuse.
func (c Cause) Failed() bool { return c == Deadline || c == NoQuorum || c == NoAnswer }

// Late reports whether the work has no excuse, so that it counts against an upper bound on its delay.
func (c Cause) Late() bool { return c == Open || c.Failed() }

// Work identifies who waited, for what, and since when.
type Work struct {
	Host    sim.HostID    // 0 if it is not known
	Request uint64        // of a client of Host; 0 if none asked for it
	Kind    string        // of that request, as in send_message
	Op      [32]byte      // the operation or private task; zero if there is none
	Begin   time.Duration // 0 if it is not known
}

// Sample is work that finished.
type Sample struct {
	Work
	Took time.Duration
}

// EndingAt returns the sample of work that finished at some time.
func (w Work) EndingAt(at time.Duration) Sample { return Sample{w, max(at-w.Begin, 0)} }

// Miss counts work that did not finish.
type Miss struct {
	Work
	Cause Cause
	Count int

	Requests []Work // those of the Count pieces of work that a client asked for, even if Cause excuses them
}

// Measure is one measure of delay in a run.
type Measure struct {
	Checker, Name string
	Finished      int
	Ranked        func(rank int) time.Duration // the delays in ascending order, from rank 1 to Finished
	Slowest       Sample                       // zero if nothing finished
	Samples       []Sample                     // the fastest first; nil if the checker kept only a histogram
	Misses        []Miss
}

// Of returns the measure of some samples, which it sorts.
func Of(checker, name string, samples []Sample) Measure {
	slices.SortFunc(samples, func(a, b Sample) int { return cmp.Compare(a.Took, b.Took) })
	m := Measure{Checker: checker, Name: name, Finished: len(samples), Samples: samples}
	m.Ranked = func(rank int) time.Duration { return samples[rank-1].Took }
	if len(samples) > 0 {
		m.Slowest = samples[len(samples)-1]
	}
	return m
}

// Select returns the measure of a part of the work. It needs Samples.
func (m Measure) Select(includes func(Work) bool) Measure {
	var samples []Sample
	for _, s := range m.Samples {
		if includes(s.Work) {
			samples = append(samples, s)
		}
	}
	part := Of(m.Checker, m.Name, samples)
	for _, x := range m.Misses {
		if includes(x.Work) {
			part.Misses = append(part.Misses, x)
		}
	}
	return part
}

// Exceeding returns the measure with only those misses that are known to exceed a bound: work that failed, and work that had
// been open for that long when the run ended.
func (m Measure) Exceeding(bound, end time.Duration) Measure {
	m.Misses = slices.DeleteFunc(slices.Clone(m.Misses), func(x Miss) bool {
		return !x.Cause.Late() || x.Cause == Open && end-x.Begin < bound
	})
	return m
}

// Late counts the work that failed or is still open.
func (m Measure) Late() (n int) {
	for _, x := range m.Misses {
		if x.Cause.Late() {
			n += x.Count
		}
	}
	return n
}

// Percentile returns the nearest-rank percentile, with late work ranked last. It reports false if the rank is not that of
// finished work. p is exact to six decimals.
func (m Measure) Percentile(p float64) (time.Duration, bool) {
	rank := nearestRank(p, m.Finished+m.Late())
	if rank > m.Finished {
		return 0, false
	}
	return m.Ranked(rank), true
}

// nearestRank returns the rank of a percentile among n values, from 1.
func nearestRank(p float64, n int) int {
	const scale = 1e6
	const whole = 100 * scale
	return max(1, int((int64(n)*int64(math.Round(p*scale))+whole-1)/whole))
}
