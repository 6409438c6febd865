package flow

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

const (
	queueTarget     = time.Second // the delay that a full window adds to the fastest answer
	initialWindow   = 32 << 10    // of all paths together that have met no queue
	maxWindow       = 4 << 20
	leastPackWindow = 20 << 10
	maxGrowth       = 16   // of a window with one answer
	maxPending      = 4096 // requests of one path whose answers are recognized
)

// Kind tells apart the requests of the layers that share a path.
type Kind uint8

// The kinds of requests.
const (
	Probe Kind = iota
	Receipt
	QuorumWrite
	Pack
	Block
	Task
	Repeat // of an earlier request, so that no answer is known to be its own
)

// Key identifies a request on its path. Requests with equal keys are answered in order.
type Key struct {
	Kind Kind
	ID   uint64
}

// Path is one direction of the data on one connection.
type Path struct {
	queue
	access  *Access
	peer    step.Addr
	pending []Request // those beyond passed, oldest first
	closed  bool

	pushed     pushed
	burst      burst
	distance   distance
	budget     pathBudget
	lastSentAt time.Duration // of a request
	voiceAt    time.Duration // of the last frame of voice; 0 if there has been none

	window     int  // bytes that may be in flight
	hasQueued  bool // an answer has met a queue, so the window has been fitted to a rate
	leastDelay time.Duration
	knowsLeast bool // a request has been answered that had no bulk before it, so leastDelay includes no queue
	lastDelay  time.Duration
	reachedAt  time.Duration // when the latest request that has been answered was sent
	proven     int64         // as passed, but without the answers that are in doubt
}

// NewPath returns the path of a new connection to a peer.
func NewPath(a *Access, peer step.Addr) *Path { return &Path{access: a, peer: peer} }

// Close ends the path with its connection. It does nothing for nil.
func (p *Path) Close() {
	if p != nil {
		p.closed, p.pending = true, nil
	}
}

// Send registers a request that, with its answer, moves some bytes along the path.
func (p *Path) Send(key Key, bytes int, now time.Duration) Request {
	const overhead = 100 // the headers of a frame and of a packet
	mark := p.access.window.addRequest(bytes+overhead, now)
	firstSentAt := now
	if covered := p.pushed.take(now); covered > 0 {
		bytes += covered
		firstSentAt = p.pushed.since
	}
	bytes += overhead
	p.lastSentAt = now
	p.access.freeAt = max(p.access.freeAt, now) + p.access.expected(bytes, now)
	p.access.markBusy(p)
	r := Request{path: p, key: key, sentAt: now, bytes: bytes, firstSentAt: firstSentAt, delivered: p.access.delivered, mark: mark}
	r.end, r.sharedEnd = p.add(bytes, now), p.access.add(bytes, now)
	r.ahead, r.sharedAhead = p.inFlight(), p.access.inFlight()
	if len(p.pending) == maxPending {
		p.pending = p.pending[1:]
	}
	r.aheadSince = firstSentAt
	if len(p.pending) > 0 {
		r.aheadSince = p.pending[0].firstSentAt
	}
	p.pending = append(p.pending, r)
	return r
}

// Answer takes the answer to a request, however late. It reports false for one that is unknown, or that a later one has overtaken.
//
// The connection is ordered, so all earlier requests have passed too. They leave the window, or each that the peer ignores would
// narrow it for good.
//
// The queue that a request has met is its delay less the fastest answer. That answer must itself have met none. Otherwise a path
// that opens on a full link takes the queue for distance and adds queueTarget to it, and so does each path after it. Where that may
// have happened, the fastest answer counts only up to PromptDelay, or up to the round trip that the node's own link has shown.
// That limit ends once the path's distance is proven. Otherwise a distant peer's answers would all be late, and keep the link slow.
func (p *Path) Answer(key Key, now time.Duration) bool {
	i := slices.IndexFunc(p.pending, func(r Request) bool { return r.key == key })
	if i < 0 {
		return false
	}
	r := p.pending[i]
	if i == len(p.pending)-1 {
		p.pending = p.pending[:0]
	} else {
		p.pending = p.pending[i+1:]
	}
	assert(p.proven <= p.passed && p.passed < r.end && r.end <= p.sent, "a pending request lies between what has passed and what was sent")
	p.access.delivered += r.end - p.passed
	p.passed, p.proven, p.passedAt, p.reachedAt = r.end, r.end, now, r.sentAt

	delay := max(now-r.sentAt, time.Microsecond)
	p.lastDelay = delay
	isFirst := p.leastDelay == 0
	if isFirst || delay < p.leastDelay {
		p.leastDelay = delay
	}
	p.knowsLeast = p.knowsLeast || r.sharedAhead < bulkBytes
	p.distance.measure(&r, delay)
	least, knowsDistance := p.leastDelay, p.distance.isProven()
	wasSlow := p.access.IsSlow(now)
	mayIncludeQueue := wasSlow || !p.knowsLeast // a new path has never seen the link without its queue
	if mayIncludeQueue && !knowsDistance {
		least = min(least, max(PromptDelay, p.access.leastDelay()))
	}
	p.fitWindow(r.ahead, delay, least)
	if key.Kind == Pack {
		p.fitWindowToBurst(&r, delay, least, wasSlow, now)
	}
	assert(p.window <= maxWindow, "a window is bounded")
	p.updateBudget(&r, delay, now)
	excess := max(delay-least-p.rampTime(&r), 0)
	p.access.onAnswer(&r, answer{at: now, delay: delay, excess: excess, isFirst: isFirst, wasSlow: wasSlow, knowsDistance: knowsDistance})
	return true
}

// AnswerInDoubt is Answer for a frame that the peer may have sent unasked. It is good enough as a measurement, but not as proof
// that the earlier requests have passed.
func (p *Path) AnswerInDoubt(key Key, now time.Duration) bool {
	proven := p.proven
	isKnown := p.Answer(key, now)
	p.proven = proven
	return isKnown
}

// IsInDoubt reports whether the latest answer was in doubt.
func (p *Path) IsInDoubt() bool { return p.proven < p.passed }

// Older returns whichever of two keys has the older request under way. If neither has one, it returns the first.
func (p *Path) Older(a, b Key) Key {
	for i := range p.pending {
		if key := p.pending[i].key; key == a || key == b {
			return key
		}
	}
	return a
}

// Withdraw forgets a request that will get no answer. The next answer covers its bytes.
func (p *Path) Withdraw(request *Request) {
	p.pending = slices.DeleteFunc(p.pending, func(r Request) bool { return r.end == request.end })
}

// rampTime returns the further round trips that the pushes before a probe take on a free link. A connection sends only its congestion
// window in each.
func (p *Path) rampTime(r *Request) time.Duration {
	const usualWindow, mostTrips = 12 << 10, 6
	if r.key.Kind != Probe || r.ahead < 2*usualWindow {
		return 0
	}
	return min(p.leastDelay, PromptDelay) * time.Duration(min(r.ahead/usualWindow, mostTrips))
}

// fitWindow sets the window to the bytes that would wait for queueTarget, given that some have taken a delay.
func (p *Path) fitWindow(ahead int, delay, least time.Duration) {
	// The window is the rate times a round trip and queueTarget. A smaller one leaves the link idle between answers, and a larger one
	// only delays the probes and writes behind it. maxGrowth bounds the error of a few bytes that have passed in a burst.
	fitting := min(int64(ahead)*int64(queueTarget+least)/int64(delay), int64(maxGrowth*ahead), maxWindow)
	switch {
	// Without a queue, the delay is mostly latency and ahead/delay is only a lower bound of the rate. The window must not shrink,
	// or a sender with little to send would lose it. It allows twice what has passed, so that a long path finds its rate too.
	case delay-least < PromptDelay:
		p.window = min(max(p.window, int(fitting), 2*ahead), maxWindow)
	// With a queue, ahead/delay is the path's share of the link, and the window follows at once: gradual steps would each take a
	// round trip of seconds. A small request is no measure. It has waited for other paths or a retransmission, and would close the window.
	case ahead > smallBytes:
		p.window = int(fitting)
		p.hasQueued = true
	}
}

// IsFull reports whether the window allows no further request. It always allows one, since only an answer can widen the window.
// Until a queue has shown, the paths share initialWindow: with one each, a node's first requests would fill a slow link many times over.
//
// The window does not apply while the whole link has less than bulkBytes under way, which cannot hold up even the slowest. It may be far
// too small: a peer's probe that crosses the node's own looks like a fast answer, and after that the path's distance looks like a queue.
func (p *Path) IsFull(now time.Duration) bool {
	if p.inFlight() == 0 || p.inFlight() < p.window {
		return false
	}
	underWay := max(p.inFlight(), p.access.inFlight())
	return underWay >= bulkBytes && (p.isLimited(now) || underWay >= initialWindow)
}

// fitsFairWindow reports whether there is room for a caller that could use any of several paths. On a slow link, they all share one
// window. An idle path still gets a request if it has been quick, and otherwise now and then. The answer shows whether the link really
// is what holds up the others.
func (p *Path) fitsFairWindow(now time.Duration) bool {
	const idleDelays = 4
	isDueATurn := p.IsIdle() && (p.lastDelay < queueTarget || now >= p.passedAt+idleDelays*p.lastDelay)
	if !p.access.IsSlow(now) || isDueATurn {
		return !p.IsFull(now)
	}
	return !p.IsFull(now) && p.access.awaited(timing.Retry, now) <= p.window
}

// isLimited reports whether the path, or the link that it shares, has been found to queue requests.
func (p *Path) isLimited(now time.Duration) bool { return p.hasQueued || p.access.IsSlow(now) }

// IsIdle reports whether the path has no request under way.
func (p *Path) IsIdle() bool { return p.inFlight() == 0 }

// IsSilent reports whether the oldest request under way is overdue.
func (p *Path) IsSilent(base, now time.Duration) bool {
	return len(p.pending) > 0 && p.pending[0].IsOverdue(base, now)
}

func (p *Path) isAwaited(base, now time.Duration) bool {
	return len(p.pending) > 0 && !p.IsSilent(base, now)
}

// Window returns the bytes that may be in flight. They are what the path carries in about a second, or more if that is not known.
func (p *Path) Window() int {
	if p.hasQueued {
		return p.window
	}
	return max(p.window, initialWindow)
}

// FrameBytes returns the size of a frame of which the window holds several.
func (p *Path) FrameBytes(now time.Duration) int {
	if p.access.IsSlow(now) {
		return p.access.FrameBytes(now)
	}
	return max(p.Window()/4, usualFrame)
}

// Delay returns how long the last answer took, or 0 if there has been none.
func (p *Path) Delay() time.Duration { return p.lastDelay }

// LeastDelay returns how long the fastest answer took, or 0 if there has been none.
func (p *Path) LeastDelay() time.Duration { return p.leastDelay }
