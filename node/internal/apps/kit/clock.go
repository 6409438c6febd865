package kit

import "time"

// StayInCall is the kind of operation with which a node renews its user's presence in a call.
const StayInCall = "stay_in_call"

// maxClockWait bounds the wait for a deadline, in case the wall clock jumps past it.
const maxClockWait = 30 * time.Second

// deadlines are the times, in Unix milliseconds, between which the memos that have read the clock stay valid.
type deadlines struct {
	passed, pending int64 // passed <= the clock < pending; 0 for none
}

// NowMS returns the time on the clock that the node shares with its neighbours, in Unix milliseconds. Views use Passed.
func (s *Space) NowMS() int64 { return s.host.SharedWall().Milliseconds() }

// Passed reports whether that clock has reached a time. A subscription that has asked is rendered again when it does.
func (s *Space) Passed(unixMS int64) bool {
	passed := s.NowMS() >= unixMS
	c := s.scope
	if c == nil {
		return passed
	}
	s.cache.read(&c.clock)
	switch {
	case passed:
		c.deadlines.passed = max(c.deadlines.passed, unixMS)
	case c.deadlines.pending == 0 || unixMS < c.deadlines.pending:
		c.deadlines.pending = unixMS
	}
	return passed
}

// updateClock invalidates the memos that have read the clock, if it has crossed one of their deadlines.
func (c *scope) updateClock(s *Space) {
	if c.deadlines == (deadlines{}) {
		return
	}
	now := s.NowMS()
	if now < c.deadlines.passed || c.deadlines.pending != 0 && now >= c.deadlines.pending {
		c.deadlines = deadlines{}
		c.clock.invalidate()
	}
}

// awaitDeadline has the subscriptions rendered again at the next deadline that they have asked about.
func (c *scope) awaitDeadline(s *Space) {
	if c.deadlines.pending != 0 {
		left := min(c.deadlines.pending-s.NowMS(), maxClockWait.Milliseconds())
		s.host.RefreshWithin(time.Duration(left) * time.Millisecond)
	}
}
