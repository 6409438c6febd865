package flow

import "time"

// An answer that takes seconds has come from afar, or has waited in a queue. A busy node may never send a request with nothing before
// it, which would tell the two apart. But a queue grows with the bytes ahead, and distance does not. If half as many bytes again add
// at most PromptDelay/2, then the queue is at most PromptDelay, whatever the link's rate.

// distance holds the loads under which a path has given its fastest answers.
type distance struct {
	delay    time.Duration // of those answers, give or take the tolerance; 0 if there is none
	lightest int           // the fewest bytes ahead of one, on all connections
	heaviest int           // the most on its own, since it may have overtaken those of the others
}

// measure takes the delay of an answer. A much faster one shows that the earlier ones have waited, so they no longer count.
func (d *distance) measure(r *Request, delay time.Duration) {
	const tolerance = PromptDelay / 4
	load := max(r.ahead, r.bytesAhead())
	switch {
	case d.delay == 0 || delay < d.delay-tolerance:
		*d = distance{delay: delay, lightest: load, heaviest: r.ahead}
	case delay <= d.delay+tolerance:
		d.lightest = min(d.lightest, load)
		d.heaviest = max(d.heaviest, r.ahead)
	}
}

// isProven reports whether the path's fastest answers have met no queue, however long they took.
func (d *distance) isProven() bool { return d.heaviest-d.lightest >= max(d.lightest/2, bulkBytes) }
