package resources

import (
	"maps"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	neighbourClass    = 8
	evictionsPerCycle = 8 // in each space: twice the node's own limit
)

// offer is the range of protocols in a peer's handshake.
type offer struct {
	step     sim.Key // that received it
	min, max int64
}

// checkProtocol checks the protocol on which a host has just settled with a peer.
func (b *Bounds) checkProtocol(e *sim.Event, h *usage, n *step.Note) {
	if h.offer.step != e.Key {
		return
	}
	b.props.commonProtocol.Check()
	if peer := sim.HostOf(n.Peer); n.N < h.offer.min || n.N > h.offer.max {
		b.props.commonProtocol.Fail(report.On(e, e.Host, peer).Want("%d to %d", h.offer.min, h.offer.max).Got("%d", n.N),
			"host %d kept a connection to host %d with a protocol that the peer does not support", e.Host, peer)
	}
}

// checkEviction checks the rate at which a host drops neighbours for peers that ask for a slot. It allows a burst of two
// views in each space.
func (b *Bounds) checkEviction(e *sim.Event, h *usage, n *step.Note) {
	if n.N >= 0 || h.asked != e.Key || sim.HostOf(n.Peer) == e.Key.Src {
		return
	}
	at, views := e.Key.At, &b.truth.Views
	each := views.Cycle / evictionsPerCycle
	h.evictions = max(h.evictions, at) + each/time.Duration(max(1, len(b.truth.Host(e.Host).Spaces)))
	b.props.evictionRate.Check()
	if h.evictions > at+2*time.Duration(views.Active)*each {
		b.props.evictionRate.Fail(report.On(e, e.Host, e.Key.Src),
			"host %d evicted more than %d neighbours a cycle and space at the request of peers, last of host %d",
			e.Host, evictionsPerCycle, e.Key.Src)
	}
}

// retainWalks remembers how much of its rate of walks the peer of a closed connection has used, since reconnecting must
// not renew it. That does not hold while more peers have left than half of those that a node remembers.
func (h *usage) retainWalks(l *pipe, at, cycle time.Duration) {
	maps.DeleteFunc(h.walksUsed, func(_ sim.HostID, until time.Duration) bool { return until <= at })
	if l.walks > at {
		h.walksUsed[l.rates.peer] = max(h.walksUsed[l.rates.peer], l.walks)
	}
	if len(h.walksUsed) > truth.LimitOf(h.limits, truth.RetainedBudgets)/2 {
		h.crowded = at + 2*cycle
	}
}
