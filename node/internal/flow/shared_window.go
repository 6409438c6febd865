package flow

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A dozen connections can each keep to a small window, and still fill a slow uplink for half a minute. The answers that would prove
// it slow then wait in that queue. So writes and pushes on all connections share one window, which needs no such proof: it starts small, and
// grows with the rate that the link has shown.

const (
	leastSharedWindow = 8 << 10
	SlowWindow        = 16 << 10 // for a link that may be the slowest, which needs two seconds for it
)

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

// proven returns the size of the window if the link has shown a rate for it, and otherwise SlowWindow.
func (w *sharedWindow) proven() int {
	if w.size > initialWindow {
		return w.size
	}
	return SlowWindow
}

// fitsSlowWindow reports whether a link that may be slow has room for another write. Its window is fixed, and small enough that the
// node's requests for operations do not wait behind it for long.
func (a *Access) fitsSlowWindow(now time.Duration) bool {
	return a.awaited(timing.LongestSilence, now) < SlowWindow
}

// fitsProvenWindow is fitsSlowWindow for a leaf, whose window grows once its link has shown a rate. With a fixed one, a backlog would
// reach a distant peer as slowly as over the slowest link.
func (a *Access) fitsProvenWindow(now time.Duration) bool {
	return a.awaited(timing.LongestSilence, now) < a.window.proven()
}

// hasFewReceiptRequests reports whether so few requests for receipts are under way that a leaf may send another, whatever its window holds.
//
// One large operation fills SlowWindow. If that is a pack, the next one follows its answer at once, so a peer's pull would keep the
// writes out until it has copied them all. If it is a request, the uplink would be idle while the receipt waits in the downlink's
// queue. That can hold a frame from each of two peers, so it takes three requests to keep the uplink busy.
// More would be wasted on a peer that drops them for lack of an ancestor.
func (a *Access) hasFewReceiptRequests() bool {
	const enough, mostBytes = 3, 4 * SlowWindow
	requests, bytes := 0, 0
	for r := range a.receiptRequests {
		requests++
		bytes += r.bytes
		if requests >= enough || bytes >= mostBytes {
			return false
		}
	}
	return true
}

// receiptRequests yields the requests for receipts that are under way.
func (a *Access) receiptRequests(yield func(*Request) bool) {
	for _, p := range a.busy {
		for i := range p.pending {
			r := &p.pending[i]
			isForReceipt := r.key.Kind == Receipt || r.key.Kind == Repeat
			if isForReceipt && !yield(r) {
				return
			}
		}
	}
}

// WritesWaitElsewhere reports whether own writes are not stored yet, although the link has carried all requests for their receipts.
func (a *Access) WritesWaitElsewhere() bool {
	for range a.receiptRequests {
		return false
	}
	return a.unstored > 0
}

// fitsBeaconWindow is fitsSlowWindow for a leaf's writes to beacons, which are due within one round. So it grows to what the link has
// certainly carried in a second. A connection whose peer has crashed would hold the window for longer than a round, so it leaves out
// the paths that the others have overtaken.
func (a *Access) fitsBeaconWindow(now time.Duration) bool {
	bytes := a.inFlightOn(func(p *Path) bool { return p.isAwaited(timing.LongestSilence, now) && !p.IsOvertaken(now) })
	return bytes < SlowWindow || a.carriesWithin(bytes, queueTarget, now)
}

// IsOvertaken reports whether a busy path has had no answer for a while, although the link has carried a whole window of later
// requests, or has been empty since. Its bytes then wait for the peer, and not for the link. Silence alone does not show that, nor does
// a small answer that was requested along with them, since the connections take turns. IsSilent would allow time for the bytes
// ahead of the path, which have passed already.
func (p *Path) IsOvertaken(now time.Duration) bool {
	const leastSilence = timing.QuorumRound / 2 // outlasts a retransmission timeout, and leaves the other half for the writes
	if len(p.pending) == 0 {
		return false
	}
	oldest := &p.pending[0]
	silentSince := max(oldest.sentAt, p.passedAt)
	later := p.access.delivered - oldest.delivered - int64(max(oldest.ahead, oldest.sharedAhead))
	wasEmpty := p.access.promptSince >= silentSince+timing.Retry
	return now >= silentSince+leastSilence && (later >= SlowWindow || wasEmpty)
}

// IsBlocked reports whether the shared window is full, and an answer should have come by now. The link is then slow or down. A closed
// connection still sends what it has been given, so anything more would hold the link up long after the node has noticed.
func (a *Access) IsBlocked(now time.Duration) bool {
	w := &a.window
	isFull := w.sent-w.confirmed >= int64(w.proven())
	return isFull && w.requestedAt != 0 && now >= w.requestedAt+w.least+PromptDelay
}

// add takes sent bytes. It forgets the earlier ones if even the slowest link has carried them by now, and an old reason to shrink.
func (w *sharedWindow) add(bytes int, now time.Duration) {
	if w.requestedAt == 0 && now >= w.since+transferTime(int(w.sent-w.confirmed), 2*MinRate) {
		w.confirmed, w.covered, w.since = w.sent, w.sent, now
	}
	if w.size < initialWindow && now >= w.shrunkAt+2*timing.LongestWait {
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
	assert(r.mark.end <= w.covered && w.covered <= w.sent, "an answer confirms only bytes that a request covers")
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

// fitToRoundTrip allows twice the bytes that have passed during a round trip without a queue, as a path's own window does.
//
// A rate cannot open the window for a distant peer. SlowWindow in a round trip of seconds looks like the slowest link, and the node
// sends no more until it has seen a higher rate. The distance must be proven, or a standing queue would double itself.
func (w *sharedWindow) fitToRoundTrip(passed int64, x answer) {
	if x.knowsDistance && x.excess < PromptDelay {
		w.size = max(w.limit(), int(min(2*passed, maxWindow)))
	}
}
