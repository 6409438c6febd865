package flow

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
)

// Request is a request that has been sent on a path. The zero value stands for none.
type Request struct {
	path   *Path
	key    Key
	sentAt time.Duration
	bytes  int

	firstSentAt time.Duration // of the pushed bytes that it covers, or sentAt

	end, sharedEnd     int64         // its position in the queues of the path and of the access link
	ahead, sharedAhead int           // the bytes in flight there when it was sent, with its own
	aheadSince         time.Duration // when the first of those on its path was sent
	delivered          int64         // Access.delivered at that time
	mark               windowMark
}

// SentAt returns when the request was sent.
func (r *Request) SentAt() time.Duration { return r.sentAt }

// IsOpen reports whether the request's connection is open.
func (r *Request) IsOpen() bool { return r.path != nil && !r.path.closed }

// IsCarried reports whether an open connection may still carry the request or its answer. Repeating it there would be in vain.
func (r *Request) IsCarried() bool { return r.IsOpen() && r.path.passed < r.end }

// IsInDoubt reports whether only an answer that is in doubt says that the request has passed.
func (r *Request) IsInDoubt() bool { return r.IsOpen() && !r.IsCarried() && r.path.proven < r.end }

// ReachedAt returns the latest time at which the process that got the request is known to have run.
func (r *Request) ReachedAt() time.Duration { return r.path.reachedAt }

// pathRate returns the least rate at which the path has carried the request and those before it, given that it is answered now.
func (r *Request) pathRate(now time.Duration) int64 {
	return rateOf(int64(r.ahead), max(now-r.aheadSince, time.Microsecond))
}

// bytesAhead returns the bytes that were under way on all connections when the request was sent, with its own.
func (r *Request) bytesAhead() int { return max(r.sharedAhead, r.mark.bytes) }

// IsOverdue reports whether the caller should turn to another peer. On a link that is fast or not measured, that is after base.
func (r *Request) IsOverdue(base, now time.Duration) bool {
	if !r.IsOpen() {
		return true
	}
	a := r.path.access
	timeout := a.timeout(base, max(r.bytes, min(r.sharedAhead, SlowWindow)), now) // the frame that is due may be another request's
	progressAt := r.sentAt
	if r.path.passed < r.end {
		progressAt = max(progressAt, r.path.passedAt)
	}
	if a.passed < r.sharedEnd {
		progressAt = max(progressAt, a.passedAt)
	}
	ahead := max(r.ahead, r.sharedAhead)
	due := min(progressAt, r.sentAt+transferTime(ahead-r.bytes, MinRate)) + timeout
	if a.knowsRate(now) { // the requests before it may be answered after later ones
		due = max(due, r.sentAt+2*transferTime(ahead, a.rate))
	}
	return now >= min(due, r.sentAt+max(base, timing.LongestWait))
}

// Stream is the wait for a peer that owes a series of frames, such as the response to a pull.
type Stream struct {
	access   *Access
	base     time.Duration
	lastAt   time.Duration // of the last frame, or of the start
	deadline time.Duration
}

// Expect begins a wait for frames that pass the link.
func (a *Access) Expect(base, now time.Duration) Stream {
	return Stream{access: a, base: base, lastAt: now, deadline: now + a.timeout(base, usualFrame, now)}
}

// Advance takes a frame with some useful bytes, however late.
func (s *Stream) Advance(bytes int, now time.Duration) {
	if now > s.lastAt && bytes >= bulkBytes {
		s.access.measureRate(int64(bytes), now-s.lastAt, now)
	}
	if a := s.access; bytes >= a.largest || now >= a.largestAt+rateMemory {
		a.largest, a.largestAt = bytes, now
	}
	s.lastAt = now
	s.Extend(bytes, now)
}

// Pace is Advance for a sender, which sees only the requests for frames. It cannot know their rate, so it waits for as long as
// they take at MinRate.
func (s *Stream) Pace(bytes int, now time.Duration) {
	s.deadline = min(max(s.deadline, now)+transferTime(bytes, MinRate), now+max(s.base, timing.LongestSilence))
}

// Extend moves the deadline by the time that some bytes take at MinRate. It is never more than one timeout ahead, so a peer
// cannot save up time.
func (s *Stream) Extend(bytes int, now time.Duration) {
	if bytes == 0 {
		return
	}
	earned := max(s.deadline, now) + transferTime(bytes, MinRate)
	s.deadline = max(s.deadline, min(earned, now+s.access.timeout(s.base, bytes, now)))
}

// Deadline returns when the peer is overdue, unless it makes progress.
func (s *Stream) Deadline() time.Duration { return s.deadline }
