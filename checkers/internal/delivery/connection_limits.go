package delivery

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// handshakeSlack is how long after the handshake timeout a host may take to notice that nothing has arrived.
const handshakeSlack = 5 * time.Second

// checkClose checks that an honest host keeps an open connection to another honest replica: it may close it only once
// the handshake has timed out. Corrupted bytes may fail the handshake sooner.
func (d *Checker) checkClose(e *sim.Event, x *endpoint) {
	host, peer := d.History.Truth.Host(e.Host), d.History.Truth.Host(x.Peer)
	wasEstablished := x.Up && x.Opened != e.Key
	bothHonest := host.Honest && peer.Honest
	if !wasEstablished || !bothHonest || !replicatesAny(peer, host.Spaces) {
		return
	}
	d.conns.honestCloses++
	p, open, timeout := d.props.keepsConnections, e.Key.At-x.Opened.At, d.History.Truth.Node.Greet
	if open >= timeout {
		p.Check()
		return
	}
	isBelowMinimum := peer.Launched != nil && !truth.Speaks(host, peer.Launched(d.History.Lives[x.Peer]).Minimum, e.Life)
	excuse := cmp.Or(d.ifCorrupted(e), d.props.excuses.outsideCore.If(isBelowMinimum))
	p.FailUnless(excuse, report.On(e, e.Host, x.Peer).Want("at least %v", timeout).Got("%v", open),
		"host %d closed its connection to host %d before the handshake timeout", e.Host, x.Peer)
}

func replicatesAny(h *truth.Host, spaces [][32]byte) bool {
	return slices.ContainsFunc(spaces, func(id [32]byte) bool { return slices.Contains(h.Spaces, id) })
}

// checkRefusal checks that an honest host accepts an incoming connection while it has room. That includes one from a
// peer that it is dialling, or two hosts that dial each other at once would refuse each other forever. The host may
// reserve half of its slots for its own dials, and may leave free as many as its other spaces need.
func (d *Checker) checkRefusal(e *sim.Event, c *connSet, x *endpoint) {
	if x.Dialed || x.Opened != e.Key || !d.honest(e.Host) {
		return
	}
	incoming, fromPeer := 0, 0
	for _, y := range c.ends {
		if !y.Dialed {
			if incoming++; y.Peer == x.Peer {
				fromPeer++
			}
		}
	}
	n := &d.History.Truth.Node
	free := min(n.Degree/2, d.History.Truth.Receipts*(len(d.History.Truth.Host(e.Host).Spaces)-1))
	if len(c.ends) < n.Degree-free && incoming < n.Degree/2 && fromPeer < n.PerPeer {
		d.props.acceptsConnections.Fail(report.On(e, e.Host, x.Peer),
			"host %d refused a connection from host %d with %d of %d slots in use, %d of them incoming and %d from that peer",
			e.Host, x.Peer, len(c.ends), n.Degree, incoming, fromPeer)
	}
}

// checkConnLimits checks the connections that a host had before the current step against its limits, which keep a peer
// that dials it from taking the slots of others.
func (d *Checker) checkConnLimits(h sim.HostID, now sim.Key) {
	c, n := &d.conns.hosts[h], &d.History.Truth.Node
	if !d.honest(h) || n.Degree == 0 || c.hasViews {
		return
	}
	all, incoming, from := 0, 0, map[sim.HostID]int{}
	for _, x := range c.ends {
		if x.Opened == now && !x.Dialed {
			continue
		}
		if all++; !x.Dialed {
			incoming++
			from[x.Peer]++
		}
		if x.Up && x.Opened != now {
			d.checkHandshakeTimeout(h, x, now.At)
		}
		d.props.connectionsPerPeer.Check()
		if from[x.Peer] > n.PerPeer {
			d.props.connectionsPerPeer.Fail(report.At(now.At, h, x.Peer).Want("at most %d", n.PerPeer).Got("%d", from[x.Peer]),
				"host %d accepted too many connections from host %d", h, x.Peer)
		}
	}
	d.props.reservedDialSlots.Check()
	if reserved := min(n.Dials*len(d.History.Truth.Host(h).Spaces), n.Degree/2); incoming > n.Degree-reserved {
		d.props.reservedDialSlots.Fail(report.At(now.At, h).Want("at most %d", n.Degree-reserved).Got("%d", incoming),
			"host %d accepted incoming connections into the %d slots reserved for its own dials", h, reserved)
	}
	d.props.connectionLimit.Check()
	if all > n.Degree {
		d.props.connectionLimit.Fail(report.At(now.At, h).Want("at most %d", n.Degree).Got("%d", all),
			"host %d had too many connections", h)
	}
}

// checkHandshakeTimeout checks that an open connection has not been silent from its start for longer than the timeout.
func (d *Checker) checkHandshakeTimeout(h sim.HostID, x *endpoint, now time.Duration) {
	p, timeout := d.props.handshakeTimeout, d.History.Truth.Node.Greet
	if x.received || now <= x.Opened.At+timeout+handshakeSlack {
		p.Check()
		return
	}
	excuse := d.props.excuses.paused.If(now <= d.History.Truth.Clock(h, truth.Timers).Deadline(x.Opened.At, timeout+handshakeSlack))
	p.FailUnless(excuse, report.At(now, h, x.Peer).Want("closed after %v", timeout).Got("open after %v", now-x.Opened.At),
		"host %d kept a connection to host %d on which nothing had ever arrived", h, x.Peer)
}
