package truth

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// SkipPaused is the reason for skipping a case that is late only by the time for which its host's Clock was paused.
const SkipPaused = "host down, in the background or unable to store"

// Pause is a time that does not count towards a deadline.
type Pause struct{ Begin, End time.Duration }

// Clock measures the time that counts towards a deadline. The zero Clock never pauses.
type Clock struct{ pauses intervals }

// Clock returns the clock for a host's deadlines. It pauses while a fault denies the host what it needs.
func (t Index) Clock(h sim.HostID, need Need) Clock { return Clock{}.Without(t.Pauses(h, need)...) }

// Pauses lists the times in which a fault denies a host what it needs, unordered.
func (t Index) Pauses(h sim.HostID, need Need) (all []Pause) {
	for w := range t.outages(h, h, need) {
		p := Pause{w.Begin, w.End}
		if !leaves(w.Kind, need&Responsive) {
			p.End += TimerSlack // for the inputs that have queued up
		}
		all = append(all, p)
	}
	return all
}

// CoreClock returns the clock that pauses while any fault is an excuse for the core.
func (t Index) CoreClock() Clock { return Clock{t.faultIndex().unhealed} }

// GroupClock returns the clock for work that takes some hosts and the paths between them. After each of their faults it stays
// paused until connections have been made again.
func (t Index) GroupClock(hosts []sim.HostID) Clock {
	var all []Pause
	settle := t.Settle()
	for _, a := range hosts {
		for _, b := range hosts {
			for w := range t.outages(a, b, Everything) {
				all = append(all, Pause{w.Begin, t.HealedAt(*w) + settle})
			}
		}
	}
	return Clock{}.Without(all...)
}

// Without returns a clock that has some more pauses.
func (c Clock) Without(more ...Pause) Clock {
	all := slices.Clone(more)
	for _, p := range c.pauses {
		all = append(all, Pause{p[0], p[1]})
	}
	slices.SortFunc(all, func(a, b Pause) int { return cmp.Compare(a.Begin, b.Begin) })
	var merged intervals
	for _, p := range all {
		if p.Begin < p.End {
			merged = merged.add(p.Begin, p.End)
		}
	}
	return Clock{merged}
}

// Deadline returns when the clock has run for the allowed time.
func (c Clock) Deadline(from, allowed time.Duration) time.Duration {
	due := from + allowed
	for _, p := range c.pauses {
		if p[1] > from && p[0] <= due {
			due += p[1] - max(p[0], from)
		}
	}
	return due
}

// Uninterrupted returns when the clock has run for the allowed time without a pause. It is the deadline of work that may
// have to start again after one.
func (c Clock) Uninterrupted(from, allowed time.Duration) time.Duration {
	for _, p := range c.pauses {
		if p[1] > from && p[0] <= from+allowed {
			from = p[1]
		}
	}
	return from + allowed
}

// Elapsed returns for how long the clock runs in [from, to].
func (c Clock) Elapsed(from, to time.Duration) time.Duration {
	elapsed := to - from
	for _, p := range c.pauses {
		elapsed -= max(0, min(p[1], to)-max(p[0], from))
	}
	return elapsed
}

// Paused reports whether the clock pauses at some time in [from, to].
func (c Clock) Paused(from, to time.Duration) bool { return c.Deadline(from, to-from) > to }
