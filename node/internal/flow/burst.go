package flow

import "time"

// A window that grows by the delay of answers alone needs three or four round trips to fill a long, fast path. The spacing of
// the answers to one burst of packs shows the path's rate after the first.

const (
	longRoundTrip = 200 * time.Millisecond // on a shorter path, the window grows fast enough by the delay alone
	leastSpread   = 50 * time.Millisecond  // answers that are closer together may have been held up together
)

// burst is the answered packs that were sent at one time.
type burst struct {
	sentAt     time.Duration
	firstEnd   int64         // the position of the first pack's end in its path
	answeredAt time.Duration // when the first was answered
}

// measure takes the answer to a pack. It returns a lower bound of the path's rate in bytes per second, or 0 if too little has passed.
func (b *burst) measure(r *Request, now time.Duration) int64 {
	if b.firstEnd == 0 || b.sentAt != r.sentAt {
		*b = burst{sentAt: r.sentAt, firstEnd: r.end, answeredAt: now}
	}
	bytes := r.end - b.firstEnd
	if bytes < bulkBytes {
		return 0
	}
	return rateOf(bytes, max(now-b.answeredAt, leastSpread))
}

// fitWindowToBurst widens the window to what the path carries in queueTarget, if a pack has met no queue. An answer
// that takes seconds may have met one, even if it is the path's fastest.
func (p *Path) fitWindowToBurst(r *Request, delay, least time.Duration, wasSlow bool, now time.Duration) {
	rate := p.burst.measure(r, now)
	isUnqueued := delay < min(least+PromptDelay, queueTarget) && !wasSlow
	if least < longRoundTrip || !isUnqueued {
		return
	}
	fitting := rate * int64(queueTarget) / int64(time.Second)
	p.window = max(p.window, int(min(fitting, int64(maxGrowth*r.ahead), maxWindow)))
}
