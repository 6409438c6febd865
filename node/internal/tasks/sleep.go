package tasks

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The monotonic clock stands still while a worker's machine sleeps, but its requesters' leases and deadlines go on. If a job's
// link survives the sleep, the requester cancels the job or takes its late result. If not, no cancellation arrives, so the lease
// must also run by the wall clock. It does so only then: a worker cannot tell sleep from a clock that is set forward, and would
// drop jobs for which their requesters still wait. A requester that still wants a job whose link is lost assigns it again.

const (
	minSleep   = time.Second // the least lead of the wall clock over the monotonic one that counts as sleep
	wakingTime = time.Second // in which a node handles the packets that arrived while it slept
)

// lastSleep is the latest time that passed on the wall clock alone.
type lastSleep struct {
	wokeAt time.Duration // by the monotonic clock
	length time.Duration
}

// follow takes the times of two consecutive steps.
func (s *lastSleep) follow(before, now step.Now) {
	if lead := (now.Wall - before.Wall) - (now.Mono - before.Mono); lead >= minSleep {
		*s = lastSleep{wokeAt: now.Mono, length: lead}
	}
}

// startLease gives a job its full lease. A message that is handled on waking may be as old as the sleep.
func (ts *Tasks) startLease(a *assignment) {
	a.expires = ts.now.Mono + a.lease
	a.expiresByWall = ts.now.Wall + a.lease
	if ts.now.Mono < ts.sleep.wokeAt+wakingTime {
		a.expiresByWall -= ts.sleep.length
	}
}

// sinceLeaseEnded returns how long ago the lease of another node's job ended. It is negative while the lease lasts.
func (ts *Tasks) sinceLeaseEnded(a *assignment) time.Duration {
	byMono, byWall := ts.now.Mono-a.expires, ts.now.Wall-a.expiresByWall
	hasSlept := byWall-byMono >= minSleep
	if hasSlept && ts.cfg.Overlay.Link(a.conn) == nil {
		return byWall
	}
	return byMono
}
