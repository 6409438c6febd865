package sim

import (
	"slices"
	"time"
)

// sleep is a time in which a host's monotonic clock stands still. Those of one host do not overlap.
type sleep struct {
	begin, end time.Duration
	before     time.Duration // the length of the earlier sleeps since the boot
	n          uint32        // the host's event counter when it was put to sleep
}

// Sleep is FreezeTab for the whole machine: the monotonic clock stops too, and with it timers, jobs and the step in
// progress. The wall clock goes on. A crash ends the sleep.
func (w *World) Sleep(id HostID) {
	h := &w.hosts[id]
	s := sleep{begin: h.awakeAt(w.now), end: w.windowEnd(), n: h.n}
	if !h.up || s.begin >= s.end {
		return
	}
	s.before = h.slept(s.begin)
	x := h.ensureExtra()
	restOfStep := max(0, h.busyUntil-max(w.now, x.tab.frozenUntil))
	w.FreezeTab(id)
	h.busyUntil = max(h.busyUntil, s.end+restOfStep)
	x.jobsDoneAt = max(x.jobsDoneAt, s.begin) + s.end - s.begin
	x.sleeps = append(x.sleeps, s)
	h.hasSlept = true
	w.Count("clocks stopped", 1)
}

// awakeAt returns when a host wakes up, or now if it is awake.
func (h *host) awakeAt(now time.Duration) time.Duration {
	if !h.hasSlept {
		return now
	}
	return max(now, h.extra.sleeps[len(h.extra.sleeps)-1].end)
}

// slept returns for how long a host has slept between its boot and a time.
func (h *host) slept(at time.Duration) time.Duration {
	if !h.hasSlept {
		return 0
	}
	return h.extra.sleptUntil(at) // a call of its own, so that the test above is inlined
}

func (x *hostExtra) sleptUntil(at time.Duration) time.Duration {
	for _, s := range slices.Backward(x.sleeps) {
		if s.begin <= at {
			return s.before + min(at, s.end) - s.begin
		}
	}
	return 0
}

// postponeForSleep delays a timer or the end of a job by the sleeps since it was scheduled, and reports whether there were any.
func (w *World) postponeForSleep(id HostID, h *host, e *entry) bool {
	if e.kind != evTimer && e.kind != evJobDone {
		return false
	}
	later := *e
	for _, s := range slices.Backward(h.extra.sleeps) {
		if s.n <= e.n {
			break
		}
		later.at += int64(s.end - s.begin)
	}
	if later.at == e.at {
		return false
	}
	w.schedule(id, id, h.life, later)
	return true
}

// SinceBoot returns the true time since the boot of the event's host. For an effect, it includes the step's CPU time.
func (e *Event) SinceBoot() time.Duration { return e.Now.Mono + e.Slept }
