package truth

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// Need is what a host needs to meet a deadline. Each includes those before it.
type Need uint8

const (
	CPU     Need = iota // it is not down, frozen or asleep
	Timers              // its tab is not hidden either
	Storage             // its disk is neither full nor stalled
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
	for i := range t.faultsAt(h, h) {
		w := &t.Faults[i]
		if !denies(w.Kind, need) || !t.Reach[i].Parts(h, h) {
			continue
		}
		p := Pause{w.Begin, w.End}
		if w.Kind == "frozen-tab" || w.Kind == "sleep" {
			p.End += TimerSlack // for the inputs that have queued up
		}
		all = append(all, p)
	}
	return all
}

// Periods lists the windows of a host's faults of some kinds, unordered.
func (t Index) Periods(h sim.HostID, kinds ...string) (all []Pause) {
	for i := range t.faultsAt(h, h) {
		w := &t.Faults[i]
		if slices.Contains(kinds, w.Kind) && t.Reach[i].Parts(h, h) {
			all = append(all, Pause{w.Begin, w.End})
		}
	}
	return all
}

// ClockWithout returns a clock that pauses only for a host's faults of some kinds.
func (t Index) ClockWithout(h sim.HostID, kinds ...string) Clock {
	return Clock{}.Without(t.Periods(h, kinds...)...)
}

// CommitClock returns the clock for work that needs timers and the disk's answers, even if those are refusals.
func (t Index) CommitClock(h sim.HostID) Clock {
	return t.Clock(h, Timers).Without(t.Periods(h, "stalled-disk")...)
}

func denies(fault string, need Need) bool {
	switch fault {
	case "frozen-tab", "sleep", "tab-crash", "power-loss", "closed-tab", "late-tab", "lost-disk", "bad-disk", "restored-disk":
		return true
	case "hidden-tab":
		return need >= Timers
	case "full-disk", "stalled-disk":
		return need >= Storage
	}
	return false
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
