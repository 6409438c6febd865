package delivery

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	skipRoundsUnknown = "back-off unknown"
	skipPeerConnected = "lost peer is connected"
)

// needsDial reports whether a host of a single space has fewer outgoing connections than it should.
func (c *connSet) needsDial(want int) bool {
	n := 0
	for i := range c.ends {
		if c.ends[i].Dialed {
			n++
		}
	}
	return n < want
}

// dialsPredictably reports whether the checker can tell when a host dials. It knows which connections the host lacks
// only if the host replicates a single space.
func (d *Checker) dialsPredictably(h sim.HostID) bool {
	t := d.History.Truth.Host(h)
	return t.Honest && len(t.Spaces) == 1 && d.History.Truth.Node.Dials > 0 && !d.conns.hosts[h].hasViews
}

// expectRedial makes a dial due after the current back-off if the end of a connection leaves a host with too few
// outgoing ones. The host can dial at least the lost peer, unless another connection leads to it.
func (d *Checker) expectRedial(e *sim.Event, c *connSet, ended *endpoint) {
	n := &d.History.Truth.Node
	wait := max(n.Relink, min(n.BackoffMax, n.BackoffMin<<min(c.rounds, 16)))
	c.nextRound = max(c.nextRound, d.History.Truth.Clock(e.Host, truth.Timers).Deadline(e.Key.At, wait))
	switch {
	case !ended.Dialed || !c.needsDial(n.Dials):
	case !c.roundsKnown:
		if !c.hasViews && d.honest(e.Host) {
			d.props.redial.Skip(skipRoundsUnknown)
		}
	case slices.ContainsFunc(c.ends, func(x *endpoint) bool { return x.Peer == ended.Peer }):
		c.roundsKnown = false
		d.props.redial.Skip(skipPeerConnected)
	case c.dialDue == 0:
		c.dialDue, c.lostEvent, c.lostPeer = c.nextRound, e.ID(), ended.Peer
		d.conns.dialsDue++
	}
}

// checkRedial checks that no dial is overdue when a host's obligation to dial ends. The reason says why it ends, and is
// empty if the host dials now. A running step and queued inputs may delay the dial, so the host gets a grace period.
func (d *Checker) checkRedial(h sim.HostID, at time.Duration, reason string) {
	c, p := &d.conns.hosts[h], d.props.redial
	if c.dialDue <= 0 {
		return
	}
	grace := d.History.Truth.Node.BackoffMin
	if d.History.HasByzantine {
		grace = truth.TimerSlack
	}
	switch late := at > c.dialDue+grace; {
	case !c.roundsKnown:
		p.Skip(skipRoundsUnknown)
	case !late && reason != "":
		p.Skip(reason)
	case !late:
		p.Check()
	default:
		paused := d.props.excuses.paused.If(at <= d.History.Truth.Clock(h, truth.Timers).Deadline(c.dialDue, grace))
		p.FailUnless(paused, report.At(c.dialDue, h).Event(c.lostEvent).Want("a dial by %v", c.dialDue).Got("none before %v", at),
			"host %d lost a connection, had too few left and did not dial in time, %d rounds after its last handshake",
			h, c.rounds)
	}
}
