package flow

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// slowMemory is for how long a link counts as slow after the last answer that met a queue.
const slowMemory = 6 * time.Second

// congestion is the evidence that a queue stands on the node's own link. One peer's late answers do not show that, since the queue
// may be at that peer. Neither does a single pause, after which all answers are late at once.
type congestion struct {
	promptSince time.Duration // when the latest request that was answered promptly had been sent

	firstPeer step.Addr     // whose answer was the first to meet a queue since then; 0 if there is none
	firstAt   time.Duration // of that answer
	isShared  bool          // so has another peer's
	persists  bool          // so has that to a request which was sent after firstAt

	isSlow      bool
	slowAt      time.Duration // of the last answer that met a queue
	slowDelay   time.Duration // that it has taken
	provenUntil time.Duration // until then one such answer is enough, since the link has been slow before
}

// answer is the timing of an answer.
type answer struct {
	at, delay time.Duration
	excess    time.Duration // of delay over the fastest answer on its path
	isFirst   bool          // on its path
}

// IsSlow reports whether the answers of several peers keep waiting in a queue.
func (a *Access) IsSlow(now time.Duration) bool { return a.isSlow && now < a.evidenceUntil() }

// IsCongested reports whether the link is slow and has requests under way, or whether they are expected to fill it.
func (a *Access) IsCongested(now time.Duration) bool {
	return a.IsSlow(now) && a.inFlight() > 0 || a.backlog(now) > queueTarget
}

// WasIdleSince reports whether a request that was sent at or after a time has met no queue.
func (a *Access) WasIdleSince(t time.Duration) bool { return a.promptSince >= t }

func (a *Access) observeQueue(r *Request, x answer) {
	overtakesMuch := r.ahead >= bulkBytes && r.sharedEnd-int64(r.ahead)-a.passed >= bulkBytes
	switch {
	case x.delay < promptDelay:
		a.promptSince = max(a.promptSince, r.sentAt)
		a.forgetQueue()
	case overtakesMuch && x.excess < promptDelay && x.delay < 2*promptDelay: // the queue is on the paths that it has overtaken
		a.forgetQueue()
	case !x.isFirst && x.excess < promptDelay/4 && !a.IsSlow(x.at): // a distant peer is never prompt
		a.forgetQueue()
	case x.excess >= promptDelay && r.sharedAhead >= bulkBytes:
		a.onQueued(r, x)
	}
}

// evidenceUntil returns when the last answer that met a queue is forgotten. Behind a long queue, the next one takes as long.
func (c *congestion) evidenceUntil() time.Duration {
	return c.slowAt + min(slowMemory+c.slowDelay, rateMemory)
}

func (c *congestion) forgetQueue() {
	c.firstPeer, c.isShared, c.persists, c.isSlow = 0, false, false, false
}

func (c *congestion) onQueued(r *Request, x answer) {
	if c.firstPeer == 0 || x.at >= c.evidenceUntil() {
		c.forgetQueue()
		c.firstPeer, c.firstAt = r.path.peer, x.at
	}
	c.isShared = c.isShared || r.path.peer != c.firstPeer
	c.persists = c.persists || r.sentAt >= c.firstAt
	if c.isShared && c.persists {
		c.provenUntil = x.at + rateMemory
	}
	c.isSlow = c.isSlow || x.at < c.provenUntil
	c.slowAt, c.slowDelay = x.at, x.delay
}
