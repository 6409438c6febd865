package truth

import (
	"iter"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// outages yields the faults that take part of a need from either of two hosts or their path, unordered and possibly twice.
func (t Index) outages(a, b sim.HostID, need Need) iter.Seq[*sim.Window] {
	return func(yield func(*sim.Window) bool) {
		for i := range t.faultsAt(a, b) {
			w := &t.Faults[i]
			if !leaves(w.Kind, need) && t.Reach[i].Parts(a, b) && !yield(w) {
				return
			}
		}
	}
}

// Works reports whether a host is sure to have what it needs throughout [from, to]. For a deadline, use Clock.
func (t Index) Works(h sim.HostID, need Need, from, to time.Duration) bool {
	return t.PathWorks(h, h, need, from, to)
}

// PathWorks is Works for two hosts and the path between them.
func (t Index) PathWorks(a, b sim.HostID, need Need, from, to time.Duration) bool {
	for w := range t.outages(a, b, need) {
		if w.Begin <= to && w.End >= from {
			return false
		}
	}
	return true
}

// PathWorksSince returns the end of the last outage of a path that has begun by a time. That may be in the future.
func (t Index) PathWorksSince(a, b sim.HostID, need Need, by time.Duration) (since time.Duration) {
	for w := range t.outages(a, b, need) {
		if w.Begin <= by {
			since = max(since, w.End)
		}
	}
	return since
}

// AllWork is Works for all hosts and paths, from the start until a time.
func (t Index) AllWork(need Need, until time.Duration) bool {
	takes := func(w sim.Window) bool { return w.Begin <= until && !leaves(w.Kind, need) }
	return !slices.ContainsFunc(t.faultIndex().firstOfKind, takes)
}

// AllWorkDuring is Works for all hosts and paths.
func (t Index) AllWorkDuring(need Need, from, to time.Duration) bool {
	takes := func(w sim.Window) bool { return w.Begin <= to && w.End >= from && !leaves(w.Kind, need) }
	return !t.Disturbed(from, to) || !slices.ContainsFunc(t.Faults, takes)
}

// HasClockFaults reports whether any fault makes a wall clock wrong.
func (t Index) HasClockFaults() bool { return !t.AllWork(WallClock, Forever) }

// DiskDamaged reports whether a fault damaged a host's disk in [from, to]. The disk may then have lost any record.
func (t Index) DiskDamaged(h sim.HostID, from, to time.Duration) bool {
	for w := range t.outages(h, h, IntactRecords) {
		if w.Begin >= from && w.Begin <= to {
			return true
		}
	}
	return false
}
