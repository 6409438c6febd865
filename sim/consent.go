package sim

import "time"

// consentRules says how an endpoint checks that its peer is still there (RFC 7675).
type consentRules uint8

const (
	noConsent consentRules = iota // a WebSocket
	chromiumConsent
	pionConsent
)

// Chromium's parameters, from libwebrtc's p2p/base/p2p_constants.h.
const (
	stableCheckInterval     = int64(2500 * time.Millisecond)
	doubtfulCheckInterval   = int64(900 * time.Millisecond)
	unwritableCheckInterval = int64(48 * time.Millisecond)
	receivingTimeout        = int64(2500 * time.Millisecond)
	unwritableTimeout       = int64(5 * time.Second)
	unwritableChecks        = 5
	consentTimeout          = int64(15 * time.Second)
)

// A beacon's parameters, which internal/live/native gives to pion.
const (
	serverCheckInterval = int64(2 * time.Second)
	serverSilence       = int64(deadPeerTimeout)
)

// consent is the state of an endpoint's checks. They and their answers wait in the same queues as data.
//
// A tab needs answers: data from the peer does not count. It checks faster once an answer is overdue. After 5 s and five
// checks without one, the connection is unwritable: the tab sends no SCTP packet, but twenty checks a second. On a slow link
// those are more than the link carries, so a queue of a few seconds grows until the connection ends, 15 s after the first
// unanswered check. Any answer, however old, restores it.
//
// A server checks at a fixed interval, and is content with any packet.
type consent struct {
	rules      consentRules
	rtt        int64 // smoothed, of the checks
	heardAt    int64 // when any packet last arrived
	checkedAt  int64 // when the latest check was sent
	unanswered int   // checks since the latest answer
	firstAt    int64 // when the first of those was sent
	fifthAt    int64 // and the one with the number unwritableChecks
	unwritable bool
}

// newConsent returns the state after the set-up, whose own checks have measured the round trip.
func newConsent(rules consentRules, now, rtt int64) consent {
	return consent{rules: rules, rtt: rtt, heardAt: now, checkedAt: now}
}

func (c *consent) allowsData() bool { return !c.unwritable }

func (c *consent) answered(now, checkedAt int64) {
	c.rtt += (now - checkedAt - c.rtt) / 4
	c.unanswered, c.unwritable = 0, false
}

// wake brings the state up to date, and reports whether a check is to be sent.
func (c *consent) wake(now int64) bool {
	c.unwritable = c.unwritable || c.unwritableAt() <= now
	if now < c.nextCheck() {
		return false
	}
	c.checkedAt = now
	c.unanswered++
	switch c.unanswered {
	case 1:
		c.firstAt = now
	case unwritableChecks:
		c.fifthAt = now
	}
	return true
}

func (c *consent) nextCheck() int64 {
	switch {
	case c.rules == noConsent:
		return notDue
	case c.rules == pionConsent:
		return c.checkedAt + serverCheckInterval
	case c.unwritable:
		return c.checkedAt + unwritableCheckInterval
	}
	doubtfulAt := c.heardAt + receivingTimeout
	if c.unanswered > 0 {
		doubtfulAt = min(doubtfulAt, c.firstAt+2*c.rtt)
	}
	return min(c.checkedAt+stableCheckInterval, max(doubtfulAt, c.checkedAt+doubtfulCheckInterval))
}

// unwritableAt returns when the connection becomes unwritable, unless an answer comes first.
func (c *consent) unwritableAt() int64 {
	if c.rules != chromiumConsent || c.unwritable || c.unanswered < unwritableChecks {
		return notDue
	}
	return max(c.firstAt+unwritableTimeout, c.fifthAt+2*c.rtt)
}

// expiresAt returns when the connection ends, unless an answer comes first.
func (c *consent) expiresAt() int64 {
	switch {
	case c.rules == pionConsent:
		return c.heardAt + serverSilence
	case c.unwritable:
		return c.firstAt + consentTimeout
	}
	return notDue
}

func (c *consent) nextEvent() int64 { return min(c.nextCheck(), c.unwritableAt(), c.expiresAt()) }
