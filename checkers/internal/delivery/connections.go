package delivery

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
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
	ends     []endpoint
	hasViews bool      // it runs release 3, so the overlay and bounds checkers cover its connections
	peak     int       // the most connections that it had at once in the liveness phase
	lastConn step.Conn // carried the last packet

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

// endpoint is one connection as its host sees it.
type endpoint struct {
	conn     step.Conn
	peer     sim.HostID
	dialed   bool // by this host
	up       bool
	opened   sim.Key       // the step in which it came up
	greeted  bool          // the handshake is complete
	views    int           // the number of active views that it is in
	received bool          // a packet has arrived on it
	since    time.Duration // the last change among the connections to this peer
	packets  int           // received since then, in the liveness phase
	spent    int           // bytes sent, less the credit that Drained returned
}

// find returns the index of a connection in ends, or -1.
func (c *connSet) find(conn step.Conn) int {
	return slices.IndexFunc(c.ends, func(x endpoint) bool { return x.conn == conn })
}

// restartCount restarts the count of packets from a peer, after a change among the connections to it.
func (c *connSet) restartCount(peer sim.HostID, at time.Duration) {
	for i := range c.ends {
		if x := &c.ends[i]; x.peer == peer {
			x.since, x.packets = at, 0
		}
	}
}

// onViewChange records that a connection entered or left an active view.
func (c *connSet) onViewChange(n *step.Note, at time.Duration) {
	if i := c.find(step.Conn(max(n.N, -n.N))); i >= 0 {
		c.ends[i].views += cmp.Compare(n.N, 0)
		c.restartCount(c.ends[i].peer, at)
	}
}

// onPacket records a packet, and counts it in the liveness phase.
func (c *connSet) onPacket(conn step.Conn, livenessPhase bool) {
	c.lastConn = conn
	if i := c.find(conn); i >= 0 {
		c.ends[i].received = true
		if livenessPhase {
			c.ends[i].packets++
		}
	}
}

// spend uses up n bytes of a connection's send credit, or returns them if n is negative.
func (c *connSet) spend(conn step.Conn, n int) {
	if i := c.find(conn); i >= 0 {
		c.ends[i].spent += n
	}
}

// hasCredit reports whether the host may send frames that are not urgent on a connection.
func (c *connSet) hasCredit(conn step.Conn) bool {
	i := c.find(conn)
	return i >= 0 && c.ends[i].up && c.ends[i].spent < step.SendCredit
}

// onConnEvent records an event that changes a host's connections or its back-off.
func (d *Checker) onConnEvent(e *sim.Event) {
	c, at := &d.conns.hosts[e.Host], e.Key.At
	d.restartRoundRobins(e.Host)
	d.checkConnLimits(e.Host, e.Key)
	switch e.Kind {
	case sim.OnBoot, sim.OnCrash:
		d.checkRedial(e.Host, at, skipHostDown)
		*c = connSet{hasViews: truth.Speaks(d.Truth.Host(e.Host), 3, e.Life)}
		c.roundsKnown = d.dialsPredictably(e.Host)
		d.catchUps.forget(e.Host)
		d.excuseObligations(e.Host, skipHostDown) // the crash may have torn the step
	case sim.OnDial:
		out := e.Effect.(*step.Dial)
		if c.lastRound != e.Key {
			d.checkRedial(e.Host, at, "")
			c.rounds, c.lastRound, c.dialDue, c.nextRound = c.rounds+1, e.Key, 0, 0
		}
		c.ends = append(c.ends, endpoint{conn: out.Conn, peer: sim.HostOf(out.Peer), dialed: true, since: at})
	case sim.OnConnUp:
		in := e.Input.(*step.ConnUp)
		i := c.find(in.Conn)
		if i < 0 {
			i = len(c.ends)
			c.ends = append(c.ends, endpoint{conn: in.Conn, peer: sim.HostOf(in.Peer)})
			if c.dialDue > 0 && c.lostPeer == sim.HostOf(in.Peer) {
				d.checkRedial(e.Host, at, skipPeerConnected)
				c.dialDue, c.roundsKnown = 0, false // the host may now be connected to every peer that it knows
			}
			if !c.hasViews && d.honest(e.Host) {
				d.props.acceptsConnections.Check() // checkRefusal reports a violation
			}
		}
		c.ends[i].up, c.ends[i].opened = true, e.Key
		c.restartCount(c.ends[i].peer, at)
	case sim.OnConnDown:
		d.onConnEnded(e, c, e.Input.(*step.ConnDown).Conn)
	case sim.OnClose:
		d.onConnEnded(e, c, e.Effect.(*step.Close).Conn)
	case sim.OnNote: // a handshake is complete
		if i := c.find(c.lastConn); i >= 0 {
			c.ends[i].greeted = true
		}
		if c.rounds = 0; !c.needsDial(d.Truth.Node.Dials) {
			c.roundsKnown = d.dialsPredictably(e.Host)
		}
	}
	if at >= d.Truth.Calm {
		c.peak = max(c.peak, len(c.ends))
	}
}

// onConnEnded records a connection that was lost or closed.
func (d *Checker) onConnEnded(e *sim.Event, c *connSet, conn step.Conn) {
	i := c.find(conn)
	if i < 0 {
		return
	}
	if c.dialDue == 0 && c.needsDial(d.Truth.Node.Dials) {
		c.roundsKnown = false // the last round found too few peers to dial, so more rounds follow unseen
	}
	ended := c.ends[i]
	c.ends = slices.Delete(c.ends, i, i+1)
	if e.Kind == sim.OnClose && !c.hasViews {
		d.checkClose(e, &ended)
		d.checkRefusal(e, c, &ended)
	}
	c.restartCount(ended.peer, e.Key.At)
	d.expectRedial(e, c, &ended)
}
