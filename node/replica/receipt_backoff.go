package replica

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A neighbour whose disk is full or stalled can give no receipt for hours, and each repeated request carries a whole
// operation. So after stalledAttempts periods without a receipt, it gets one request a period as a probe. The others are
// repeated only every stalledAttempts periods, in case it declines just the probe. Its next receipt ends the backoff.

// linkSpace names one space on one connection.
type linkSpace struct {
	conn  step.Conn
	space op.SpaceID
}

// unanswered holds the times of the first and the last request since a neighbour's latest receipt.
type unanswered struct{ first, last time.Duration }

// noteUnanswered records the current attempt's request on a link.
func (r *Replica) noteUnanswered(p *pendingWrite, l *overlay.Link) {
	key := linkSpace{l.Conn, p.space}
	requests, exists := r.unanswered[key]
	if !exists {
		requests.first = p.askedAt
	}
	requests.last = p.askedAt
	r.unanswered[key] = requests
}

// backsOff reports whether the current attempt must not repeat its request on a link.
func (r *Replica) backsOff(p *pendingWrite, l *overlay.Link) bool {
	backoff := stalledAttempts * r.cfg.Retry
	sent := p.sentOn(l.Conn)
	if sent == nil || p.askedAt >= sent.last+backoff {
		return false
	}
	requests, exists := r.unanswered[linkSpace{l.Conn, p.space}]
	isSilent := exists && p.askedAt >= max(requests.first, sent.first)+backoff
	return isSilent && p.askedAt < requests.last+r.cfg.Retry
}
