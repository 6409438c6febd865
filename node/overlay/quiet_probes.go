package overlay

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
)

// A late answer has come from afar, or has waited in a queue. A queue on the node's own link consists of the node's own traffic: what
// it has sent before the probe, and what arrives before the answer. If even the slowest link carries those bytes promptly, the
// delay is the peer's distance.

// traffic measures all that the node sends and receives by the time that the slowest supported link needs for it.
type traffic struct {
	sendsUntil time.Duration // when that link would have sent all packets
	received   time.Duration // how long it would have taken for all that have arrived
}

// trafficMark is the state of traffic when a probe was sent.
type trafficMark struct {
	probe            *flow.Request
	unsent, received time.Duration
}

// onSlowestLink returns how long a packet takes on the slowest supported link, which has twice flow.MinRate.
func onSlowestLink(bytes int) time.Duration { return flow.SlowestTransfer(bytes+packetOverhead) / 2 }

func (t *traffic) noteSent(bytes int, now time.Duration) {
	t.sendsUntil = max(t.sendsUntil, now) + onSlowestLink(bytes)
}

func (t *traffic) noteReceived(bytes int) { t.received += onSlowestLink(bytes) }

// wasQuietSince reports whether a probe whose answer has just arrived cannot have met a queue on the node's own link.
func (t *traffic) wasQuietSince(m trafficMark) bool {
	return m.unsent+t.received-m.received <= flow.PromptDelay
}

// markProbe marks the probe that is being sent on a link, unless a marked one is under way. On a long path, probes overlap.
func (o *Overlay) markProbe(l *Link) {
	if marked := l.paths.probeMark.probe; marked == nil || !marked.IsCarried() {
		l.paths.probeMark = trafficMark{probe: l.paths.probe, unsent: max(o.traffic.sendsUntil-o.now, 0), received: o.traffic.received}
	}
}

// noteIfQuiet takes the answer to a probe that was sent at some time.
func (o *Overlay) noteIfQuiet(l *Link, sentAt time.Duration) {
	m := l.paths.probeMark
	if m.probe != nil && m.probe.SentAt() == sentAt && o.traffic.wasQuietSince(m) {
		l.paths.hadQuietProbe = true
	}
}

// distance returns the part of a link's delay that is no queue.
//
// A quiet probe may have met an outage or a frozen tab, and that delay would hide a queue that forms later. So beyond longestPath,
// the handshake must have taken as long.
func (l *Link) distance() time.Duration {
	assumed := min(l.roundTrip(), longestPath)
	if !l.paths.hadQuietProbe {
		return assumed
	}
	return max(assumed, l.roundTripBound())
}
