package flow

import (
	"cmp"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
)

// Most of what a node passes on is never answered, so it would fill a slow uplink unnoticed. A probe behind it measures it like a
// request. Once a link has been slow, its queue is also predicted, since the answers that show it come too late.

const (
	limitMemory = 5 * time.Minute // for how long the rate of a slow link is remembered
	pushMemory  = time.Second     // for how long pushed bytes are taken to be under way
)

// pushed counts the recent bytes that no request covers.
type pushed struct {
	bytes int
	since time.Duration
}

func (p *pushed) add(bytes int, now time.Duration) {
	if p.bytes == 0 || now >= p.since+pushMemory {
		p.bytes, p.since = 0, now
	}
	p.bytes += bytes
}

func (p *pushed) recent(now time.Duration) int {
	if now >= p.since+pushMemory {
		return 0
	}
	return p.bytes
}

func (p *pushed) take(now time.Duration) int {
	bytes := p.recent(now)
	p.bytes = 0
	return bytes
}

// PushBytes returns the bytes that may be pushed before the next answer.
func (p *Path) PushBytes(now time.Duration) int {
	if p.access.IsBlocked(now) {
		return 0
	}
	least := SlowWindow
	if len(p.pending) > 0 && now >= p.pending[0].sentAt+p.leastDelay+PromptDelay || p.hasQueued { // the peer may be slow, or gone
		least = leastSharedWindow
	}
	return max(p.window, least) - p.inFlight() - p.pushed.recent(now)
}

// Push registers bytes that the peer does not answer. The next request covers them. It reports whether they are so many that the
// caller should send a probe. A link that has not been slow needs one for half its shared window, and at most one more a second on
// each path, unless a stream would use up that path's window.
func (p *Path) Push(bytes int, now time.Duration) (needsProbe bool) {
	a := p.access
	p.pushed.add(bytes, now)
	a.pushed.add(bytes, now)
	a.window.add(bytes, now)
	if a.window.needsProbe() {
		return true
	}
	if a.hasLimit(now) {
		return p.pushed.bytes >= max(smallBytes, int(a.limit/16))
	}
	if p.isRunningOut(now) {
		return true
	}
	isBurst := p.pushed.bytes >= bulkBytes && a.pushed.bytes >= 2*bulkBytes
	return isBurst && now >= p.lastSentAt+pushMemory
}

// isRunningOut reports whether a stream of pushes has used half the window, and at its rate will use the rest. Only an answer makes
// room again, so a probe that is sent once the window is full stops the stream for a round trip, however fast the link is.
// A burst has no rate, and a request that is under way will bring an answer anyway.
func (p *Path) isRunningOut(now time.Duration) bool {
	const shortestStream = pushMemory / 10
	window, age := max(p.window, SlowWindow), now-p.pushed.since
	if !p.IsIdle() || age < shortestStream || p.pushed.bytes < window/2 {
		return false
	}
	untilAnswer := pushMemory + max(p.leastDelay, PromptDelay) // to the probe that is due after pushMemory
	return int64(p.pushed.bytes)*int64(untilAnswer) >= int64(window)*int64(age)
}

// forecast predicts the queue of a link that has been slow.
type forecast struct {
	limit   int64 // bytes per second; 0 if the link has not been slow
	limitAt time.Duration
	freeAt  time.Duration // when the requests under way will have passed at that rate

	blindUntil time.Duration // when the bytes that no answer will follow will have
}

// hasLimit reports whether the link has been found slow in the last minutes, even if it is idle now.
func (f *forecast) hasLimit(now time.Duration) bool {
	return f.limit > 0 && now < f.limitAt+limitMemory
}

// expected returns how long some bytes take on a link that has been slow, or 0 on any other.
func (f *forecast) expected(bytes int, now time.Duration) time.Duration {
	if !f.hasLimit(now) {
		return 0
	}
	return transferTime(bytes, f.limit)
}

// AddUnstored counts the bytes of own writes that begin to wait for other hosts, or with a negative number those that are durable.
func (a *Access) AddUnstored(bytes int) { a.unstored = max(a.unstored+bytes, 0) }

// isOutrun reports whether a leaf's waiting writes are more than its link has been seen to carry promptly, or in the time that a peer
// needs to fetch them elsewhere. Only then may it take the link for slow without proof. Their number says nothing about the link, since
// writes also pile up while a peer is away.
func (a *Access) isOutrun(now time.Duration) bool {
	return a.mode == Leaf && a.unstored >= a.window.proven() && !a.carriesWithin(a.unstored, timing.CatchUp, now)
}

// AssumeSlow treats the link as one that has been slow, until answers show a higher rate. The windows of a leaf prevent the queue that
// would prove it, and files would then take as much of the link as operations.
func (a *Access) AssumeSlow(now time.Duration) {
	if !a.hasLimit(now) {
		a.limit, a.limitAt = 2*MinRate, now
	}
}

// backlog returns for how long the link is expected to be busy.
func (f *forecast) backlog(now time.Duration) time.Duration {
	return max(f.freeAt-now, 0) + max(f.blindUntil-now, 0)
}

// PushBlind registers bytes for a peer that answers no probes.
func (a *Access) PushBlind(bytes int, now time.Duration) {
	a.blindUntil = max(a.blindUntil, now) + a.expected(bytes, now)
}

// correctForecast takes an answer, after it has been measured. One that shows a higher rate is believed at once.
func (a *Access) correctForecast(r *Request, x answer) {
	if !a.hasLimit(x.at) {
		a.limit = 0
	}
	if a.IsSlow(x.at) && x.isLate() && a.knowsRate(x.at) { // a low rate says nothing about a link that is not busy
		a.limit = cmp.Or(a.limit, a.rate)
		a.limit -= max(a.limit-a.rate, 0) / 8
		a.limitAt = x.at
	}
	if a.limit == 0 {
		return
	}
	if a.rateAt == x.at {
		a.limit += max(a.rate-a.limit, 0) / 4
	}
	a.limit = max(a.limit, r.pathRate(x.at))
	unanswered := a.inFlightOn(func(*Path) bool { return true })
	a.freeAt = min(a.freeAt, x.at+transferTime(unanswered, a.limit))
}
