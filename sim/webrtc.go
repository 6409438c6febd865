package sim

import (
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// WebRTC makes connections go through a browser's set-up procedure (NET-3, NET-4). A dial waits until both processes
// have described the session (step.Describe). If their NATs allow no direct path, a relay must then grant a circuit.
// The hosts exchange set-up flights, each retransmitted until it is answered, and finish with the plain handshake.
//
// Each end of a connection has its own fingerprint, which a process learns from step.Described. The handshake succeeds only
// if each end was given the other's. An end that was given no SDP, as in release 3, accepts any.
type WebRTC struct {
	Servers netsim.HostSet // have a public address: they are dialled with the plain handshake, and Limit does not apply
	Relays  []Relay

	Signaling netsim.HostSet // the servers that are reached by WebSocket, which has no consent checks

	// Limit is the maximum number of peer connections per browser; 0 means Chromium's 500. It counts those in set-up, and
	// closed ones until the garbage collector takes them after CollectAfter; 0 means 5 minutes.
	Limit        int
	CollectAfter time.Duration
}

const (
	// SetupTrips is the number of round trips between the answer and the dialer's ConnUp: for ICE checks, DTLS 1.2,
	// SCTP and opening the data channel. Package scenarios/realism validates it against a real stack.
	SetupTrips = 7
	// SetupMax is the timeout for those round trips. The wait for the answer has the timeout of a plain dial.
	SetupMax = 20 * time.Second
	// Undetected is how long a broken path goes unnoticed: pion's ICE timeout for the state "disconnected".
	Undetected = 5 * time.Second
)

// iceSession is the extra state of an endpoint that was set up through signaling.
type iceSession struct {
	dialer       HostID // 0 at the acceptor
	trips        uint8  // remaining round trips; 0 before the answer
	retryGen     uint32 // generation of the retry timer
	deadline     int64  // when the dial times out
	requested    *Relay // the relay from which this endpoint requested a circuit
	via          *Relay // the relay that carries its packets
	relayedBytes int    // bytes that this endpoint has sent through the relay

	remote   fingerprint // the peer's, according to the description that this end was given
	verifies bool        // at the dialer: the answer had SDP
}

func (c *WebRTC) check(hosts int) error {
	if c == nil {
		return nil
	}
	for i, r := range c.Relays {
		if r.Host == 0 || int(r.Host) > hosts {
			return fmt.Errorf("sim: WebRTC.Relays[%d]: there is no host %d", i, r.Host)
		}
	}
	return nil
}

// isBrowser reports whether a host can be reached only through signaling.
func (c *WebRTC) isBrowser(h HostID) bool { return c != nil && !c.Servers.Has(h) }

// awaitAnswer makes a new endpoint wait for the answer to its offer. A process that does not negotiate is of a release
// that has no reason AtLimit.
func (w *World) awaitAnswer(id HostID, h *host, c *conn, negotiate bool) {
	if w.atConnLimit(id, h) {
		reason := step.Refused
		if negotiate {
			reason = step.AtLimit
		}
		w.sever(id, h, c, reason, 0, endCause{cause: EndConnLimit, origin: id})
		return
	}
	c.ice = &iceSession{dialer: id, deadline: int64(w.now) + dialTimeout}
	w.scheduleSetupRetry(id, h, c, dialTimeout)
	if negotiate {
		offer := step.Described{Type: step.Offer, Peer: AddrOf(c.peer), Session: c.own}
		w.reportDescription(id, h, offer, w.dialerFingerprint(id, uint16(h.life), c.own), w.now+OfferTime)
	}
}

// describe executes a Describe effect. A repeated or late answer is ignored.
func (w *World) describe(id HostID, h *host, d *step.Describe) {
	if w.cfg.WebRTC == nil {
		return
	}
	if d.Type == step.Offer {
		w.acceptOffer(id, h, d)
		return
	}
	c := h.endpoint(d.Session)
	switch {
	case c == nil || c.ice == nil || c.state != connDialing || c.peer != HostOf(d.Peer) || c.ice.trips > 0:
	case d.Type == step.Answer && int(c.peer) < len(w.hosts):
		c.ice.trips, c.ice.deadline = SetupTrips, int64(w.now+SetupMax)
		c.ice.verifies, c.ice.remote = d.SDP != "", fingerprintIn(d.SDP)
		w.sendFlight(id, h, c)
	default:
		w.sever(id, h, c, step.TimedOut, 0, endCause{cause: EndBadDescription, origin: id})
	}
}

// sendFlight sends the current set-up packet and sets its retransmission timer.
func (w *World) sendFlight(id HostID, h *host, c *conn) {
	s := c.ice
	if s.via == nil && !netsim.Direct(w.net.NAT(id), w.net.NAT(c.peer)) {
		w.requestCircuit(id, h, c)
		return
	}
	e := entry{kind: evFlight, arg: uint32(c.own), life: uint16(h.life), tag: s.trips}
	if s.trips == 1 {
		e.kind = evOpen
	}
	if s.via != nil {
		e.ref = uint32(s.via.Host)
	}
	w.transmit(id, h, c, e, false)
	w.scheduleSetupRetry(id, h, c, min(w.initialRTO(id, c)<<min(c.credit, 6), maxRTO))
	c.credit++
}

func (w *World) scheduleSetupRetry(id HostID, h *host, c *conn, wait int64) {
	c.ice.retryGen++
	w.schedule(id, id, h.life, entry{at: min(int64(w.now)+wait, c.ice.deadline), kind: evRetry, arg: uint32(c.own), ref: retryDial | c.ice.retryGen})
}

// retrySetup handles the retransmission timer of a set-up, and reports whether the dial has timed out.
func (w *World) retrySetup(id HostID, h *host, c *conn, e *entry) (gaveUp bool) {
	switch s := c.ice; {
	case e.ref != retryDial|s.retryGen:
		return false
	case int64(w.now) < s.deadline:
		w.sendFlight(id, h, c)
		return false
	case s.trips == 0:
		w.count(0, "offers unanswered", 1)
	default:
		w.count(0, "dials that found no path", 1)
	}
	return true
}

// onFlight handles a set-up packet, at either endpoint or at the relay.
func (w *World) onFlight(id HostID, h *host, e *entry) {
	if !h.up {
		w.countLost(e, netsim.Down, w.crashCause(h))
		return
	}
	w.countDelivered(e)
	src := HostID(e.src)
	back := conn{peer: src, n: uint32(e.at)} // there is no endpoint yet to supply a sequence number
	echo := entry{kind: evEcho, arg: e.arg, life: e.life, tag: e.tag}
	switch {
	case e.kind == evAllocate && w.grantCircuit(id, h, e):
		w.transmit(id, h, &back, echo, false)
	case e.kind == evFlight && h.expectsDial(src, step.Conn(e.arg)):
		back.ice = &iceSession{via: w.cfg.WebRTC.relay(HostID(e.ref))}
		w.transmit(id, h, &back, echo, false)
	case e.kind == evEcho && uint16(h.life) == e.life:
		if c := h.endpoint(step.Conn(e.arg)); c != nil && c.state == connDialing && c.ice.advance(src, e.tag) {
			c.credit = 0
			w.sendFlight(id, h, c)
		}
	}
}

// advance handles an echo, and reports whether it was the expected one.
func (s *iceSession) advance(from HostID, trips uint8) bool {
	switch {
	case trips == s.trips:
		s.trips--
	case trips == 0 && s.via == nil && s.requested != nil && s.requested.Host == from:
		s.via = s.requested
	default:
		return false
	}
	return true
}

// sever breaks a connection immediately, and notifies both processes after a delay. It reports whether the endpoint was
// open or dialing.
func (w *World) sever(id HostID, h *host, c *conn, reason step.DownReason, after time.Duration, why endCause) bool {
	if c.state != connOpen && c.state != connDialing {
		return false
	}
	w.blame(id, h, c, why)
	at := w.now + after
	if c.state == connOpen {
		w.schedule(id, c.peer, uint32(c.peerLife), entry{at: int64(at + w.net.Latency(id, c.peer)), kind: evGone, arg: uint32(c.peerConn), tag: uint8(reason)})
	}
	w.schedule(id, id, h.life, entry{at: int64(at), kind: evDown, arg: uint32(c.own), tag: uint8(reason)})
	w.markEnded(h, c)
	return true
}

// Rebind makes a host's NAT drop its mappings. Its connections stop carrying packets, and time out after Undetected. A
// host without a NAT is unaffected.
func (w *World) Rebind(id HostID) {
	h := &w.hosts[id]
	for i := range h.conns {
		if w.net.NAT(id) != netsim.Open && w.worldOf(id).sever(id, h, &h.conns[i], step.TimedOut, Undetected, endCause{EndRebound, id, w.cause}) {
			w.Count("connections lost", 1)
		}
	}
}
