// Package delays describes a measure of delay together with the work that it has no time for. Checkers collect both, and
// records and assertions read them.
package delays

import (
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

// Late reports whether the work exceeds every upper bound on its delay.
func (c Cause) Late() bool { return c == Open || c.Failed() }

// Work identifies who waited.
type Work struct {
	Host    sim.HostID // 0 if it is not known
	Request uint64     // 0 if no request asked for it
}

// Miss counts work that did not finish.
type Miss struct {
	Work
	Cause Cause
	Count int
}

// Measure is one measure of delay in a run.
type Measure struct {
	Checker, Name string
	Finished      int
	Ranked        func(rank int) time.Duration // the delays in ascending order, from rank 1 to Finished
	Misses        []Miss
}

// OfSorted returns the measure of delays that are in ascending order.
func OfSorted(checker, name string, sorted []time.Duration) Measure {
	ranked := func(rank int) time.Duration { return sorted[rank-1] }
	return Measure{Checker: checker, Name: name, Finished: len(sorted), Ranked: ranked}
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
// finished work.
func (m Measure) Percentile(p int) (time.Duration, bool) {
	rank := int((int64(m.Finished+m.Late())*int64(p) + 99) / 100)
	if rank == 0 || rank > m.Finished {
		return 0, false
	}
	return m.Ranked(rank), true
}
