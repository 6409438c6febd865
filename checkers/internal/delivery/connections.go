package delivery

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// connTracker follows the connections of all hosts (VM-6, VM-9). Operations route around a missing neighbour, so the
// deadlines would show a fault in connection management only once too many are missing.
type connTracker struct {
	hosts        []connSet // by host
	linksChecked int       // directed links that had to carry a packet
	dialsDue     int
	honestCloses int // connections between honest hosts that one of them closed
	turnsChecked int // turns that neighbours had to be given
}

// connSet holds the connections of one host since its last boot.
type connSet struct {
	ends     []*endpoint // of Conns.All, as of the last event that the checker has handled
	hasViews bool        // it runs release 3, so the overlay and bounds checkers cover its connections
	peak     int         // the most connections that it had at once in the liveness phase
	lastConn step.Conn   // carried the last packet

	headsTurns roundRobin                 // the neighbours that were sent heads
	wantTurns  map[decode.Key]*roundRobin // by space: the neighbours that were asked for missing causal parents

	// A node with too few connections dials in rounds. The wait doubles with each round until a handshake completes.
	rounds      int           // of dials since the last handshake
	lastRound   sim.Key       // the step of the last round
	roundsKnown bool          // no round can have gone unseen for lack of a peer to dial
	nextRound   time.Duration // the latest time of the next round, whatever triggered it
	dialDue     time.Duration // when a dial is due; 0 if none is
	lostEvent   string        // the loss of a connection that made it due
	lostPeer    sim.HostID    // can be dialled, until another connection leads to it
}

// endpoint is what the checker keeps for a connection.
type endpoint struct {
	model.ConnState
	greeted  bool          // the handshake is complete
	protocol int64         // that it has agreed on
	views    []decode.Key  // the spaces in whose active views it is
	received bool          // a packet has arrived on it
	since    time.Duration // the last change among the connections to this peer
	packets  int           // received since then, in the liveness phase
	spent    int           // bytes sent, less the credit that Drained returned

	abandoned abandonedPulls
	copies    []carriedCopy // that it may still carry, oldest first
}

// endpoint returns the state of a connection or a dial of an event's host, or nil.
func (d *Checker) endpoint(e *sim.Event, conn step.Conn) *endpoint {
	return model.StateOf[endpoint](d.History.Conns.Get(e.Host, conn))
}

// restartCount restarts the count of packets from a peer, after a change among the connections to it.
func (c *connSet) restartCount(peer sim.HostID, at time.Duration) {
	for _, x := range c.ends {
		if x.Peer == peer {
			x.since, x.packets = at, 0
		}
	}
}

// onViewChange records that a connection entered or left an active view.
func (d *Checker) onViewChange(e *sim.Event, n *step.Note) {
	if x := d.endpoint(e, step.Conn(max(n.N, -n.N))); x != nil {
		x.views = slices.DeleteFunc(x.views, func(space decode.Key) bool { return space == n.Op })
		if n.N > 0 {
			x.views = append(x.views, n.Op)
		}
		d.conns.hosts[e.Host].restartCount(x.Peer, e.Key.At)
	}
}

// onPacket records a packet, and counts it in the liveness phase.
func (d *Checker) onPacket(e *sim.Event, conn step.Conn) {
	d.conns.hosts[e.Host].lastConn = conn
	if x := d.endpoint(e, conn); x != nil {
		x.received = true
		if e.Key.At >= d.History.Truth.Calm {
			x.packets++
		}
	}
}

// spend uses up n bytes of send credit, or returns them if n is negative. x may be nil.
func (x *endpoint) spend(n int) {
	if x != nil {
		x.spent += n
	}
}

// hasCredit reports whether the host may send frames that are not urgent. x may be nil.
func (x *endpoint) hasCredit() bool { return x != nil && x.Up && x.spent < step.SendCredit }

// onConnEvent records an event that changes a host's connections or its back-off.
func (d *Checker) onConnEvent(e *sim.Event) {
	c, at := &d.conns.hosts[e.Host], e.Key.At
	change := d.History.Conns.Record(e)
	d.restartRoundRobins(e.Host)
	d.checkConnLimits(e.Host, e.Key)
	neededDial := c.needsDial(d.History.Truth.Node.Dials)
	c.ends = model.StatesOf[endpoint](d.History.Conns.All(e.Host))
	switch e.Kind {
	case sim.OnBoot, sim.OnCrash:
		d.checkRedial(e.Host, at, skipHostDown)
		*c = connSet{hasViews: truth.Speaks(d.History.Truth.Host(e.Host), 3, e.Life)}
		c.roundsKnown = d.dialsPredictably(e.Host)
		d.catchUps.forget(e.Host)
		d.skipObligations(e.Host, skipHostDown) // the crash may have torn the step
	case sim.OnDial:
		if c.lastRound != e.Key {
			d.checkRedial(e.Host, at, "")
			c.rounds, c.lastRound, c.dialDue, c.nextRound = c.rounds+1, e.Key, 0, 0
		}
	case sim.OnConnUp:
		if !change.Opened.Dialed {
			if c.dialDue > 0 && c.lostPeer == change.Opened.Peer {
				d.checkRedial(e.Host, at, skipPeerConnected)
				c.dialDue, c.roundsKnown = 0, false // the host may now be connected to every peer that it knows
			}
			if !c.hasViews && d.honest(e.Host) {
				d.props.acceptsConnections.Check() // checkRefusal reports a violation
			}
		}
		c.restartCount(change.Opened.Peer, at)
	case sim.OnConnDown, sim.OnClose:
		for _, ended := range model.StatesOf[endpoint](change.Ended) {
			d.onConnEnded(e, c, ended, neededDial)
		}
	case sim.OnNote: // a handshake is complete
		if x := d.endpoint(e, c.lastConn); x != nil {
			x.greeted = true
		}
		if c.rounds = 0; !c.needsDial(d.History.Truth.Node.Dials) {
			c.roundsKnown = d.dialsPredictably(e.Host)
		}
	}
	if at >= d.History.Truth.Calm {
		c.peak = max(c.peak, len(c.ends))
	}
}

// onConnEnded records a connection that was lost or closed. neededDial says that the host had too few before.
func (d *Checker) onConnEnded(e *sim.Event, c *connSet, ended *endpoint, neededDial bool) {
	if c.dialDue == 0 && neededDial {
		c.roundsKnown = false // the last round found too few peers to dial, so more rounds follow unseen
	}
	if e.Kind == sim.OnClose && !c.hasViews {
		d.checkClose(e, ended)
		d.checkRefusal(e, c, ended)
	}
	c.restartCount(ended.Peer, e.Key.At)
	d.expectRedial(e, c, ended)
}
