package flow

import (
	"cmp"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

const (
	slowMemory    = 6 * time.Second  // for how long a link counts as slow after the last answer that met a queue
	carriedMemory = 10 * time.Second // for how long a link is taken to keep a rate that it has reached
)

// congestion is the evidence that a queue stands on the node's own link. One peer's late answers do not show that, since the queue
// may be at that peer. Neither does a single pause, after which all answers are late at once.
type congestion struct {
	promptSince time.Duration // when the latest request that was answered promptly had been sent

	carried   int64 // the highest recent rate of one path, in bytes per second
	carriedAt time.Duration

	proof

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
	wasSlow   bool          // the link, before this answer

	knowsDistance bool // the fastest answer on its path is proven to have met no queue
}

// isLate reports whether an answer has taken longer than jitter explains. Jitter grows with the distance.
func (x answer) isLate() bool { return x.excess >= max(PromptDelay, x.delay-x.excess) }

// isExplainedBy reports whether the bytes before a request could have caused its answer's delay, on the slowest link.
func (x answer) isExplainedBy(r *Request) bool {
	return x.excess <= PromptDelay+transferTime(r.bytesAhead(), MinRate)
}

// IsSlow reports whether the answers of several peers keep waiting in a queue.
func (a *Access) IsSlow(now time.Duration) bool { return a.isSlow && now < a.evidenceUntil() }

// isCongested reports whether the link is slow and has requests under way, or whether they are expected to fill it.
func (a *Access) isCongested(now time.Duration) bool {
	return a.IsSlow(now) && a.inFlight() > 0 || a.backlog(now) > queueTarget
}

// WasIdleSince reports whether a request that was sent at or after a time has met no queue, and none has formed since.
func (a *Access) WasIdleSince(t, now time.Duration) bool {
	return a.promptSince >= t && !a.isCongested(now)
}

func (a *Access) observeQueue(r *Request, x answer) {
	a.noteCarried(r.pathRate(x.at), x.at)
	overtakesMuch := r.ahead >= bulkBytes && r.sharedEnd-int64(r.ahead)-a.passed >= bulkBytes
	switch {
	case x.delay < PromptDelay:
		a.promptSince = max(a.promptSince, r.sentAt)
		a.forgetQueue()
	case overtakesMuch && x.excess < PromptDelay && x.delay < 2*PromptDelay: // the queue is on the paths that it has overtaken
		a.forgetQueue()
	case !x.isFirst && x.excess < PromptDelay/4 && !x.wasSlow: // a distant peer is never prompt
		a.forgetQueue()
	case x.knowsDistance && x.excess < PromptDelay/4: // on a slow link, that needs the proof
		a.forgetQueue()
	case x.isLate() && a.couldQueue(r.bytesAhead(), x.at):
		a.onQueued(r, x)
	}
}

// couldQueue reports whether some bytes are enough to hold up the link. If they are not, a late answer has waited elsewhere.
func (c *congestion) couldQueue(bytes int, now time.Duration) bool {
	return bytes >= bulkBytes && !c.carriesWithin(bytes, PromptDelay/2, now)
}

// carriesWithin reports whether the link has lately reached a rate at which some bytes take less than a time.
func (c *congestion) carriesWithin(bytes int, limit, now time.Duration) bool {
	return c.carried > 0 && now < c.carriedAt+carriedMemory && transferTime(bytes, c.carried) < limit
}

// noteCarried takes a rate that the link has certainly reached.
func (c *congestion) noteCarried(rate int64, now time.Duration) {
	if rate >= c.carried || now >= c.carriedAt+carriedMemory {
		c.carried, c.carriedAt = max(rate, 1), now
	}
}

// evidenceUntil returns when the last answer that met a queue is forgotten. Behind a long queue, the next one takes as long.
func (c *congestion) evidenceUntil() time.Duration {
	return c.slowAt + min(slowMemory+c.slowDelay, rateMemory)
}

func (c *congestion) forgetQueue() { c.proof, c.isSlow = proof{}, false }

// onQueued takes an answer that has waited behind the node's own bytes.
func (c *congestion) onQueued(r *Request, x answer) {
	if c.firstAt == 0 || x.at >= c.evidenceUntil() {
		c.forgetQueue()
		c.firstAt = x.at
	}
	if c.take(r, x); c.isComplete() {
		c.provenUntil = x.at + rateMemory
	}
	c.isSlow = c.isSlow || x.at < c.provenUntil
	c.slowAt, c.slowDelay = x.at, x.delay
}

// proof collects the late answers since the last prompt one.
type proof struct {
	firstAt time.Duration // of the first; 0 if there is none

	answers   int       // that count
	firstPeer step.Addr // whose answer was the first to count
	isShared  bool      // another peer's has counted too
	persists  bool      // so has that to a request which was sent after firstAt
}

// take counts a late answer, unless something else explains it better. A peer gives a receipt only when it has the operation's
// parents, and an outage delays an answer for longer than any queue would.
func (p *proof) take(r *Request, x answer) {
	if r.key.Kind != Receipt && x.isExplainedBy(r) {
		p.count(r.path.peer, r.sentAt)
	}
}

func (p *proof) count(peer step.Addr, sentAt time.Duration) {
	p.answers++
	p.firstPeer = cmp.Or(p.firstPeer, peer)
	p.isShared = p.isShared || peer != p.firstPeer
	p.persists = p.persists || sentAt >= p.firstAt
}

// isComplete reports whether the answers show a queue on the node's own link. A lossy link often retransmits two in a row.
func (p *proof) isComplete() bool { return p.answers >= 3 && p.isShared && p.persists }
