package flow

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
)

// A peer with a slow downlink gets pushes from all its neighbours, and one that is cut off gets them when it returns. Each neighbour
// therefore stops early, long before the connection runs out of credit, and leaves the link to the peer's pulls.

const (
	lagBytes     = 8 << 10                 // may always be unconfirmed
	lagDelay     = 1200 * time.Millisecond // beyond the fastest answer
	steadyPeriod = 5 * time.Second         // even the slowest link carries lagBytes from each neighbour in this time
	longestQuiet = 8 * time.Second
	longLag      = 3 * time.Second // one answer that is so late stops the pushes until the next
	narrowRate   = 2 * MinRate     // of the slowest link
	lagMemory    = 2 * timing.LongestWait
)

// lag follows how far a peer is behind with the bytes that were pushed to it.
type lag struct {
	pushedEnd, confirmed int64 // positions in those bytes: of the last, and of the last that an answer has followed

	unprobed int // bytes since the last request; they are forgotten when the period ends
	periodAt time.Duration

	lateAt      time.Duration // of the last answer to a probe, if that was late
	quietUntil  time.Duration
	laggedUntil time.Duration // see HasLagged
	keepsUp     bool          // the peer has taken a burst promptly, and has not had a standing queue since
}

// addPushed takes pushed bytes, and reports whether they come at a pace that a slow peer may not keep.
func (l *lag) addPushed(bytes int, now time.Duration) (isSteady bool) {
	if l.unprobed == 0 || now >= l.periodAt+steadyPeriod {
		l.unprobed, l.periodAt = 0, now
	}
	l.unprobed += bytes
	return l.unprobed >= lagBytes
}

// cover returns the position of a request that follows the bytes pushed so far.
func (l *lag) cover(now time.Duration) int64 {
	l.pushedEnd += int64(l.recent(now))
	l.unprobed = 0
	return l.pushedEnd
}

func (l *lag) recent(now time.Duration) int {
	if now >= l.periodAt+steadyPeriod {
		return 0
	}
	return l.unprobed
}

func (l *lag) unconfirmed(now time.Duration) int { return int(l.pushedEnd-l.confirmed) + l.recent(now) }

// confirm takes an answer. One late probe may have met an outage, but two in a row show a standing queue.
func (l *lag) confirm(r *Request, excess, now time.Duration) {
	l.confirmed = r.pushedEnd
	isNarrow := excess >= transferTime(r.ahead, narrowRate) // a large frame is late on any new or lossy connection
	switch {
	case excess < lagDelay:
		l.lateAt, l.quietUntil = 0, 0
		l.keepsUp = l.keepsUp || r.ahead >= lagBytes && now-r.sentAt < lagDelay
	case r.key.Kind != Probe:
	case l.lateAt == 0:
		l.lateAt = now
		if excess >= longLag && isNarrow {
			l.quietUntil = now + min(excess, longestQuiet)
		}
	case r.sentAt >= l.lateAt:
		l.quietUntil = now + min(2*excess, longestQuiet)
		if isNarrow {
			l.laggedUntil = now + lagMemory
		}
		l.keepsUp = false
	}
}

// IsLate reports whether a probe is waiting in a queue, or the last ones have.
func (p *Path) IsLate(now time.Duration) bool {
	i := slices.IndexFunc(p.pending, func(r Request) bool { return r.key.Kind == Probe })
	return now < p.quietUntil || i >= 0 && now >= p.pending[i].sentAt+p.leastDelay+p.rampTime(&p.pending[i])+lagDelay
}

// IsLagging reports whether the peer is so far behind that it should be pushed nothing more.
func (p *Path) IsLagging(now time.Duration) bool {
	return now < p.quietUntil || p.unconfirmed(now) >= lagBytes && p.IsLate(now)
}

// HasLagged reports whether the peer has recently had a standing queue. The copies of all its neighbours would only fill it again.
func (p *Path) HasLagged(now time.Duration) bool { return now < p.laggedUntil }

// PushRoom returns the bytes that may be pushed before the next answer. Requested ones always keep to the window. A burst
// of others does so until the peer has shown that it keeps up.
func (p *Path) PushRoom(isRequested bool, now time.Duration) int {
	if p.keepsUp && !isRequested {
		return maxWindow
	}
	return max(p.window, 2*lagBytes) - p.unconfirmed(now)
}
