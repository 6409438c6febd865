package sim

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
)

// SCTP's parameters (RFC 4960, sections 6.2, 7.2 and 15), with WebRTC's MTU.
const (
	mtu           = 1200
	initialWindow = 4380
	leastWindow   = 4 * mtu // after a fast retransmit or idling
	receiveWindow = 1 << 20 // pion's
	ackDelay      = int64(200 * time.Millisecond)

	// WindowRTO is the least retransmission timeout under netsim.Config.Congestion. Only a tab's is shorter.
	WindowRTO = time.Second
)

// The parameters in which dcSCTP, the SCTP of Chromium's tabs, differs.
const (
	tabInitialWindow = 10 * mtu                // with a smaller window, a tab asks for each acknowledgement at once (RFC 7053)
	tabBurst         = 4 * netsim.SegmentBytes // the most that one message, acknowledgement or timeout releases
	tabLossReports   = 3                       // later segments that must arrive before a fast retransmit
	tabLeastRTO      = int64(400 * time.Millisecond)
	tabRTOMargin     = int64(110 * time.Millisecond) // the least allowance for the variance of round trips
)

const notDue = math.MaxInt64

// window is the sender's side of SCTP's congestion control, for one direction of a connection.
//
// The network decides a segment's fate when it departs, so the sender knows at once when it will be acknowledged or found
// missing, and the receiver takes no part. The acknowledgements of a burst are all handled when the first is due. That
// changes little, since the uplink spaces out what they release just as they would have. So a transfer takes one event
// for each round trip and each loss, and a message that fits the window, and a tab's burst, takes none.
//
// Acknowledgements follow every second segment, or after ackDelay. Below the threshold, each grows a tab's window by one
// segment, and a server's by what it acknowledges. Above it, the window grows by one segment per round trip. A server's
// timeout doubles from 1 to 4 s.
type window struct {
	size      int  // cwnd, in bytes of data; mtu <= size <= receiveWindow
	threshold int  // ssthresh
	acked     int  // bytes acknowledged towards the next growth above the threshold
	inFlight  int  // bytes of acks, and of the holes that are not yet known to be lost
	keep      bool // it does not shrink while idle
	tab       bool // it follows dcSCTP
	burst     int  // bytes that a tab may still send for the message, acknowledgement or timeout that it is handling

	back, rtt int64 // base latency of an acknowledgement, and of a round trip
	rto       int64 // the current retransmission timeout, with its backoff
	maxRTO    int64 // the limit of the backoff

	acks  []ack  // on their way, ordered by due time
	holes []hole // in the order of their first transmission

	lastSent    int64  // when a segment was last sent
	lastArrival int64  // of any segment; a later one never arrives earlier
	lastAck     int64  // true time of the latest acknowledgement that is not delayed
	burstDue    int64  // due time of the current burst's acknowledgements; 0 starts a new burst
	segments    uint64 // number of first transmissions
	recoverAt   uint64 // the loss of an earlier segment than this does not shrink the window again
}

// ack is an acknowledgement of one or two segments.
type ack struct {
	due     int64
	bytes   int32
	delayed bool // the receiver waits for a second segment
	gap     bool // it reports a hole, so the window does not grow
}

// hole is a lost segment.
type hole struct {
	due     int64 // when the sender finds out; notDue once it has
	segment uint64
	message uint64
	bytes   int
	state   holeState
	reports uint8 // later segments that have arrived while it was at the tail

	unreliable bool // it is abandoned rather than retransmitted, and holds up no message
}

type holeState uint8

const (
	holeAtTail   holeState = iota // too little has arrived after it, so it waits for a tail loss probe, or in a tab for the timeout
	holeReported                  // the acknowledgement of a later segment reveals it
	holeRepeated                  // its retransmission was lost too, so it waits for the timeout
	holeUrgent                    // it is retransmitted at once
	holeQueued                    // it is retransmitted when the window has room
)

func newWindow(there, back time.Duration, rules netsim.Congestion, tabTimeout time.Duration) window {
	x := window{size: initialWindow, threshold: receiveWindow, keep: rules != netsim.SCTP, back: int64(back), rtt: int64(there + back)}
	x.maxRTO = maxRTO
	if rules == netsim.DCSCTP {
		x.maxRTO = cmp.Or(int64(tabTimeout), maxRTO)
		x.tab = true
		x.size = tabInitialWindow
	}
	x.rto = x.baseRTO()
	return x
}

func (x *window) baseRTO() int64 {
	if x.tab { // its samples of the round trip include delayed acknowledgements
		return max(tabLeastRTO, x.rtt+ackDelay+tabRTOMargin)
	}
	return max(int64(WindowRTO), 2*x.rtt)
}

// fits reports whether the window, and a tab's burst, have room for a segment.
func (x *window) fits(bytes int) bool {
	return x.inFlight+bytes <= x.size && (!x.tab || bytes <= x.burst)
}

// wantsPromptAck reports whether the receiver acknowledges the next segment without waiting for another.
func (x *window) wantsPromptAck() bool {
	return x.tab && (x.segments == 0 || x.size < tabInitialWindow)
}

// restartIfIdle halves the window for each timeout in which nothing was sent or in flight.
func (x *window) restartIfIdle(now int64) {
	if x.keep || x.size <= leastWindow || x.inFlight > 0 {
		return
	}
	if timeouts := (now - max(x.lastSent, x.lastAck)) / x.baseRTO(); timeouts > 0 {
		x.size = max(x.size>>min(timeouts, 30), leastWindow)
	}
}

// arrived records a segment that passes the receiver's downlink at the given time.
func (x *window) arrived(now, at int64, bytes int, retransmitted bool) {
	x.inFlight += bytes
	x.lastSent = now
	x.lastArrival = at
	x.rto = x.baseRTO()
	a := ack{due: at + x.back, bytes: int32(bytes), gap: len(x.holes) > 0}
	switch last := len(x.acks) - 1; {
	case last >= 0 && x.acks[last].delayed && x.acks[last].due >= a.due:
		a.bytes += x.acks[last].bytes
		x.acks = x.acks[:last]
	case !a.gap && !retransmitted && !x.wantsPromptAck():
		a.due += ackDelay
		a.delayed = true
		x.acks = append(x.acks, a)
		return
	}
	if !x.tab || !retransmitted { // dcSCTP counts only segments with a higher number
		x.reportHoles(a.due)
	}
	if x.burstDue == 0 || a.due-x.lastAck > x.rtt {
		x.burstDue = a.due
	}
	x.lastAck = a.due
	a.due = x.burstDue
	x.acks = append(x.acks, a)
}

// reportHoles records that an acknowledgement, due at the given time, shows the holes at the tail.
func (x *window) reportHoles(due int64) {
	for i := len(x.holes) - 1; i >= 0 && x.holes[i].state == holeAtTail; i-- {
		h := &x.holes[i]
		h.reports++
		if x.tab && h.reports < tabLossReports {
			continue
		}
		h.state = holeReported
		h.due = min(h.due, due)
	}
}

// lost records the loss of a segment's first transmission, which left the host at the given time. If nothing follows it, a
// probe finds it after two round trips (RFC 8985), and after the delay of an acknowledgement if it was alone. A tab sends no
// probe: it waits for the timeout, which the acknowledgements of earlier segments restart.
func (x *window) lost(now, left int64, h hole) {
	due := left + 2*x.rtt
	switch {
	case x.tab:
		due = max(left, x.lastAck) + x.rto
	case x.inFlight == 0:
		due += ackDelay
	}
	h.due, h.segment = due, x.segments
	x.holes = append(x.holes, h)
	x.inFlight += h.bytes
	x.lastSent = now
	x.burstDue = 0
}

// lostAgain records the loss of a hole's retransmission.
func (x *window) lostAgain(now, left int64, h *hole) {
	h.state = holeRepeated
	h.due = left + x.rto
	x.inFlight += h.bytes
	x.lastSent = now
	x.burstDue = 0
}

// takeAck handles the first acknowledgement. The window grows only while data is waiting for it, or in a tab
// while it is full.
func (x *window) takeAck(waiting bool) {
	a := x.acks[0]
	x.acks = popFront(x.acks)
	grows, growth := waiting, int(a.bytes)
	if x.tab {
		grows = x.inFlight+mtu >= x.size
		growth = min(growth, mtu)
	}
	x.inFlight -= int(a.bytes)
	x.burst = tabBurst
	switch {
	case a.gap || !grows:
	case x.size <= x.threshold:
		x.size += growth
	case x.acked+int(a.bytes) < x.size:
		x.acked += int(a.bytes)
	default:
		x.acked += int(a.bytes) - x.size
		x.size += mtu
	}
	x.size = min(x.size, receiveWindow)
}

// detect handles the losses that the sender has noticed by now. A reported one halves the window, once for each window of
// data, but a server takes no notice of an unreliable one. A timeout starts afresh with one segment.
func (x *window) detect(now int64) {
	if slices.ContainsFunc(x.holes, func(h hole) bool { return x.awaitsTimeout(h) && h.due <= now }) {
		x.burst = tabBurst
		x.shrink()
		x.size = mtu
		x.rto = min(2*x.rto, max(x.maxRTO, x.baseRTO()))
		for i := range x.holes {
			x.markLost(&x.holes[i], holeQueued)
		}
		return
	}
	for i := range x.holes {
		h := &x.holes[i]
		if h.due > now {
			continue
		}
		isCongestion := h.state == holeReported && (x.tab || !h.unreliable)
		if isCongestion && h.segment >= x.recoverAt {
			x.shrink()
			x.size = x.threshold
		}
		x.markLost(h, holeUrgent)
	}
}

func (x *window) awaitsTimeout(h hole) bool {
	return h.state == holeRepeated || x.tab && h.state == holeAtTail
}

func (x *window) shrink() {
	x.threshold = max(x.size/2, leastWindow)
	x.acked = 0
	x.recoverAt = x.segments
}

func (x *window) markLost(h *hole, state holeState) {
	if h.due != notDue {
		x.inFlight -= h.bytes
	}
	h.state = state
	h.due = notDue
}

// firstReliableHole returns the index of the hole that holds up the reliable channel, or -1.
func (x *window) firstReliableHole() int {
	return slices.IndexFunc(x.holes, func(h hole) bool { return !h.unreliable })
}

// nextAck returns when the first acknowledgement is due.
func (x *window) nextAck() int64 {
	if len(x.acks) == 0 {
		return notDue
	}
	return x.acks[0].due
}

// nextLoss returns when the sender next notices a loss, and whether a known one is waiting for room.
func (x *window) nextLoss() (due int64, queued bool) {
	due = notDue
	for i := range x.holes {
		due = min(due, x.holes[i].due)
		queued = queued || x.holes[i].state == holeQueued
	}
	return due, queued
}

// segmentAt returns the length of a message's segment that begins at an offset.
func segmentAt(size, offset int) int { return min(size-offset, netsim.SegmentBytes) }
