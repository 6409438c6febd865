// Package flow is how a node waits for its peers, and how much it has under way meanwhile. Receipts, pulls, downloads, uploads
// and tasks all use it.
//
// A fixed timeout fails on a slow link: it expires while the request is still queued, the repeat joins the same queue, and soon
// the link carries only repeats. So every transfer registers its requests here, and reports their answers:
//
//   - A Request is overdue only after a silence, in which nothing that was sent before it has been answered. The timeout follows
//     the measured delay and rate, between the caller's base and a ceiling.
//   - An overdue request may go to another peer, and its late answer still counts. It is not repeated on the same connection
//     while that still carries it, which is until a later request has been answered there.
//   - A Path has a window, which keeps the queue before the slowest link at about a second. Pushes on all paths
//     also share one. Which of them holds back which traffic is decided in one place, the table in classes.go.
//
// Timeouts depend on what the node's own link has shown with all peers, and not on the one that is awaited. A peer that trickles
// earns time only at MinRate.
package flow

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
)

// MinRate is the slowest progress that keeps a wait alive, in bytes per second. It is half of the slowest supported link.
const MinRate = 4000

const (
	PromptDelay = 400 * time.Millisecond // an answer that takes less, or so much more than the fastest, has met no queue
	rateMemory  = 30 * time.Second       // for how long a measurement is believed

	smallBytes = 1 << 10 // the delay of no more than this is the network's latency
	bulkBytes  = 4 << 10 // that of at least this much measures a rate

	minFrame, usualFrame = 2 << 10, 4 << 10
)

// queue counts the bytes of requests in the order of their sending. An answer shows that all earlier ones have passed too.
type queue struct {
	sent, passed int64         // passed <= sent
	passedAt     time.Duration // when passed last grew
}

func (q *queue) inFlight() int { return int(min(q.sent-q.passed, maxWindow)) }

// add queues bytes, and returns the position of their end.
func (q *queue) add(bytes int, now time.Duration) int64 {
	if q.sent == q.passed {
		q.passedAt = now
	}
	q.sent += int64(bytes)
	return q.sent
}

// Access is one direction of the node's own link to the network, which all its connections share. The zero value is ready for use.
type Access struct {
	queue             // its order is only roughly that of the link, since the connections take turns
	delivered int64   // bytes of the requests that have passed their paths
	busy      []*Path // includes all with requests under way
	budget    linkBudget
	mode      Mode
	unstored  int // bytes; see AddUnstored

	delay, delayAt time.Duration // of small requests, and when that was measured
	rate           int64         // in bytes per second; 0 if it has not been measured
	rateAt         time.Duration

	largest   int // bytes of the largest recent frame of a Stream; the next may be as large
	largestAt time.Duration

	congestion
	forecast
	files    fileShare
	pushed   pushed
	window   sharedWindow
	opposite *Access // the other direction, which the requests or their answers must pass too; may be nil
}

// Pair makes two directions those of one link.
func Pair(up, down *Access) { up.opposite, down.opposite = down, up }

// inFlightOn returns the bytes under way on the open paths that count.
func (a *Access) inFlightOn(counts func(*Path) bool) (bytes int) {
	for _, p := range a.busy {
		if !p.closed && counts(p) {
			bytes += p.inFlight()
		}
	}
	return bytes
}

// awaited returns the bytes under way on the paths that are not silent.
func (a *Access) awaited(patience, now time.Duration) int {
	return a.inFlightOn(func(p *Path) bool { return p.isAwaited(patience, now) })
}

// markBusy lists a path that gets a request.
func (a *Access) markBusy(p *Path) {
	if p.IsIdle() {
		a.busy = append(slices.DeleteFunc(a.busy, func(q *Path) bool { return q.closed || q.IsIdle() }), p)
	}
}

// FrameBytes returns the size of a frame that leaves the link within a fraction of any timeout.
func (a *Access) FrameBytes(now time.Duration) int {
	if !a.knowsRate(now) {
		return usualFrame
	}
	return int(min(max(a.rate/4, minFrame), maxWindow))
}

func (a *Access) knowsRate(now time.Duration) bool { return a.rate > 0 && now < a.rateAt+rateMemory }

// timeout returns how long a peer may be silent while a frame of some size is due.
func (a *Access) timeout(base time.Duration, bytes int, now time.Duration) time.Duration {
	var expected time.Duration
	if now < a.delayAt+rateMemory {
		expected = a.delay
	}
	if now < a.largestAt+rateMemory {
		bytes = max(bytes, a.largest)
	}
	if a.knowsRate(now) {
		expected += transferTime(bytes, a.rate)
	}
	if a.opposite != nil && a.opposite.IsSlow(now) {
		expected += a.opposite.slowDelay
	}
	return max(base, min(2*expected, timing.LongestSilence))
}

// assert panics if an invariant is broken. Only a bug of this node can do that: a peer chooses which request it answers and when, but
// no position in a queue.
func assert(holds bool, invariant string) {
	if !holds {
		panic("flow: " + invariant)
	}
}

// SlowestTransfer returns how long some bytes take at MinRate.
func SlowestTransfer(bytes int) time.Duration { return transferTime(bytes, MinRate) }

func transferTime(bytes int, rate int64) time.Duration {
	return time.Duration(int64(bytes) * int64(time.Second) / rate)
}

// measureRate takes the time in which some bytes have passed the link.
func (a *Access) measureRate(bytes int64, took, now time.Duration) {
	a.rate, a.rateAt = max(rateOf(bytes, took), MinRate), now
}

func rateOf(bytes int64, took time.Duration) int64 { return bytes * int64(time.Second) / int64(took) }

// measure takes the delay of an answer. One that others have overtaken was held up elsewhere, and can only raise the rate. A shorter
// latency is believed at once, and a longer one gradually.
func (a *Access) measure(r *Request, delay, now time.Duration) {
	bytes, isOvertaken := a.delivered-r.delivered, r.sharedEnd <= a.passed
	switch {
	case bytes >= bulkBytes && (!isOvertaken || a.knowsRate(now) && rateOf(bytes, delay) > a.rate):
		a.measureRate(bytes, delay, now)
	case r.sharedAhead <= smallBytes && !isOvertaken:
		a.delay, a.delayAt = min(delay, a.delay+(delay-a.delay)/4), now
	}
}

// onAnswer takes the answer to a request.
func (a *Access) onAnswer(r *Request, x answer) {
	a.measure(r, x.delay, x.at)
	a.observeQueue(r, x)
	a.window.confirm(r, x)
	a.window.fitToRoundTrip(a.delivered-r.delivered, x)
	if r.sharedEnd > a.passed {
		a.passed, a.passedAt = r.sharedEnd, x.at
	}
	assert(a.passed <= a.sent && a.delivered <= a.sent, "a link passes no more than it was given")
	a.correctForecast(r, x)
}

// leastDelay returns the fastest answer of the paths that are in use.
func (a *Access) leastDelay() (least time.Duration) {
	for _, p := range a.busy {
		if p.leastDelay != 0 && (least == 0 || p.leastDelay < least) {
			least = p.leastDelay
		}
	}
	return least
}
