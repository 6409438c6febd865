package flow

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// What others send can fill a slow downlink. The node's own small requests then take seconds, with whichever peer.

const (
	longDelay  = 2 * time.Second
	shortDelay = time.Second
	longWait   = 3 * time.Second // for a probe, while its peer is heard
)

// standingQueue is the evidence that all round trips of the node are long.
type standingQueue struct {
	proof proof
	at    time.Duration // of the last long one
	delay time.Duration // that it has taken
	short int           // round trips since then
}

func (q *standingQueue) until() time.Duration { return q.at + min(slowMemory+2*q.delay, rateMemory) }

// ObserveRoundTrip takes the answer to a request that its peer answers at once.
func (a *Access) ObserveRoundTrip(peer step.Addr, sentAt, now time.Duration) {
	q := &a.standing
	switch delay := now - sentAt; {
	case delay < shortDelay && q.proof.isComplete() && q.short < 2: // an idle connection may get past the queue
		q.short++
	case delay < shortDelay:
		*q = standingQueue{}
	case delay >= longDelay:
		if q.proof.firstAt == 0 || now >= q.until() {
			q.proof = proof{firstAt: now}
		}
		q.proof.count(peer, sentAt)
		q.at, q.delay, q.short = now, delay, 0
	}
}

// hearing is a period in which packets have kept arriving.
type hearing struct{ since, at time.Duration }

// Hear takes a packet from a peer, and the last probe to it, which may be nil. No outage holds up a probe while packets keep
// arriving. So one that is overdue shows a queue, long before its answer does.
func (a *Access) Hear(probe *Request, now time.Duration) {
	if now >= a.hearing.at+longDelay {
		a.hearing.since = now
	}
	a.hearing.at = now
	if probe == nil || probe.isCounted || !probe.IsCarried() {
		return
	}
	if now >= max(probe.sentAt, a.hearing.since)+2*a.window.least+longWait && probe.sentAt > a.promptSince {
		probe.isCounted = true
		a.ObserveRoundTrip(probe.path.peer, probe.sentAt, now)
		a.standing.proof.persists = true
	}
}

// IsDistant reports whether even the fastest answer on a path has been too slow to show that the node's link has no queue.
func (p *Path) IsDistant() bool { return p.leastDelay >= shortDelay }

// UnqueuedAt returns when the last answer came that has not waited in any queue.
func (a *Access) UnqueuedAt() time.Duration { return a.unqueuedAt }

// HasLongQueue is IsDelayed, unless the distance to the peers explains the delay.
func (a *Access) HasLongQueue(now time.Duration) bool {
	return a.IsDelayed(now) && a.standing.delay >= 2*a.window.least+shortDelay
}

// IsDelayed reports whether the answers of several peers keep taking seconds.
func (a *Access) IsDelayed(now time.Duration) bool {
	return a.standing.proof.isComplete() && now < a.standing.until()
}

// queueDelay returns what a standing queue adds to a round trip.
func (a *Access) queueDelay(now time.Duration) time.Duration {
	if !a.IsDelayed(now) {
		return 0
	}
	return a.standing.delay
}
