package flow

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A dozen connections can each keep to a small window, and still fill a slow uplink for half a minute. The answers that would prove
// it slow then wait in that queue. So pushes on all connections share one window, which needs no such proof: it starts small, and
// grows with the rate that the link has shown.

const leastSharedWindow = 8 << 10

// sharedWindow counts all bytes that the node has sent, whether a peer answers them or not. The link carries them in order, so an
// answer from any peer confirms the earlier ones.
type sharedWindow struct {
	sent, confirmed int64
	since           time.Duration // when the first unconfirmed byte was sent
	covered         int64         // the value of sent at the last request
	requestedAt     time.Duration // when the oldest request after confirmed was sent, roughly; 0 if there is none

	size     int // 0 stands for initialWindow
	shrunkAt time.Duration
	least    time.Duration // the fastest answer
	latePeer step.Addr     // whose answer was the last, if that was late
}

// windowMark is the state of the shared window when a request was sent.
type windowMark struct {
	end   int64
	bytes int // unconfirmed, with its own
	since time.Duration
}

func (w *sharedWindow) limit() int {
	if w.size == 0 {
		return initialWindow
	}
	return w.size
}

func (w *sharedWindow) room() int { return w.limit() - int(min(w.sent-w.confirmed, maxWindow)) }

// add takes sent bytes. It forgets the earlier ones if even the slowest link has carried them by now, and an old reason to shrink.
func (w *sharedWindow) add(bytes int, now time.Duration) {
	if w.requestedAt == 0 && now >= w.since+transferTime(int(w.sent-w.confirmed), 2*MinRate) {
		w.confirmed, w.covered, w.since = w.sent, w.sent, now
	}
	if w.size < initialWindow && now >= w.shrunkAt+lagMemory {
		w.size = 0
	}
	w.sent += int64(bytes)
}

// needsProbe reports whether so much has been sent since the last request that the window needs another.
func (w *sharedWindow) needsProbe() bool { return w.sent-w.covered >= int64(w.limit()/2) }

func (w *sharedWindow) addRequest(bytes int, now time.Duration) windowMark {
	w.add(bytes, now)
	w.covered = w.sent
	if w.requestedAt == 0 {
		w.requestedAt = now
	}
	return windowMark{end: w.sent, bytes: int(min(w.sent-w.confirmed, maxWindow)), since: w.since}
}

// confirm takes an answer. The window shrinks only if two peers in a row are late, since one may have a slow link of its own.
func (w *sharedWindow) confirm(r *Request, x answer) {
	if w.least == 0 || x.delay < w.least {
		w.least = x.delay
	}
	if r.mark.end <= w.confirmed {
		return
	}
	w.confirmed, w.since, w.requestedAt = r.mark.end, r.sentAt, 0
	if w.covered > w.confirmed {
		w.requestedAt = x.at - w.least
	}
	rate := rateOf(int64(r.mark.bytes), max(x.at-r.mark.since, x.delay))
	fitting := int(min(rate*int64(queueTarget+w.least)/int64(time.Second), maxWindow))
	switch {
	case x.excess < queueTarget:
		w.size, w.latePeer = max(w.limit(), fitting), 0
	case r.key.Kind == Receipt: // it may have waited for the operation's parents
	case w.latePeer != 0 && w.latePeer != r.path.peer:
		w.size, w.shrunkAt = max(fitting, leastSharedWindow), x.at
		w.latePeer = r.path.peer
	default:
		w.latePeer = r.path.peer
	}
}

// SharedRoom returns the bytes that all connections together may still push before the next answer.
func (a *Access) SharedRoom() int { return a.window.room() }

// IsNarrow reports whether the link has lately carried no more than the first window.
func (a *Access) IsNarrow() bool { return a.window.limit() <= initialWindow }

// isJammed reports whether a narrow shared window has been blocked for long, although peers are heard.
func (a *Access) isJammed(now time.Duration) bool {
	since := max(a.window.requestedAt, a.hearing.since)
	isLong := now >= since+a.window.least+queueTarget && now < since+timing.LongestWait
	return isLong && a.IsNarrow() && a.IsBlocked(now) && now < a.hearing.at+queueTarget
}

// IsBlocked reports whether the shared window is full, and an answer should have come by now.
func (a *Access) IsBlocked(now time.Duration) bool {
	w := &a.window
	return w.room() <= 0 && w.requestedAt != 0 && now >= w.requestedAt+w.least+promptDelay
}
