package flow

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// What others send can fill a slow downlink. The node's own small requests then take seconds, with whichever peer.

const (
	longDelay  = 2 * time.Second
	shortDelay = time.Second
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
