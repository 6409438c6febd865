package sim

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// WebRTC has connections set up as browsers do it (NET-3, NET-4). A dial waits until both processes have described the session
// (step.Describe). Where their NATs allow no direct path a relay must then grant a circuit. Flights go to and fro, each repeated
// until it is answered, and the plain handshake ends it.
type WebRTC struct {
	Servers netsim.HostSet // listen at a public address: they are dialled plainly, and have no Limit
	Relays  []Relay
	Limit   int // of a browser's peer connections, those being set up included; 0 is Chromium's 500
}

const (
	// SetupTrips is how many round trips lie between the answer and the dialer's ConnUp: of ICE's checks, DTLS 1.2, SCTP and
	// the opening of the channel. Package scenarios/realism holds it to a real stack.
	SetupTrips = 7
	// SetupMax is for how long they are tried. The answer is waited for as long as that to a plain dial.
	SetupMax = 20 * time.Second
	// Undetected is for how long a broken path goes unnoticed: ICE's time to "disconnected" in pion.
	Undetected = 5 * time.Second
)

// session is what an end that was set up by signaling has beyond others.
type session struct {
	dialer  HostID // 0 at the other end
	trips   uint8  // round trips still to make; 0 before the answer
	timer   uint32 // counts settings of the retry timer
	until   int64  // when the dial is given up
	asked   *Relay // by this end, for a circuit
	via     *Relay // which carries its packets
	carried int    // bytes that this end sent through it
}

// consent is an offer that the process has described.
type consent struct {
	peer  HostID
	conn  step.Conn
	until time.Duration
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

// browser tells whether a host is reached by signaling only.
func (c *WebRTC) browser(h HostID) bool { return c != nil && !c.Servers.Has(h) }

// full tells whether a browser has all the peer connections that it may have.
func (w *World) full(id HostID, h *host) bool {
	x := h.more()
	x.consents = slices.DeleteFunc(x.consents, func(c consent) bool { return c.until < w.now })
	if !w.cfg.WebRTC.browser(id) {
		return false
	}
	n := len(x.consents)
	for i := range h.conns {
		if c := &h.conns[i]; c.state != connFree && c.ice != nil {
			n++
		}
	}
	if n < cmp.Or(w.cfg.WebRTC.Limit, 500) {
		return false
	}
	w.count(0, "connections over a browser's limit", 1)
	return true
}

// propose makes a new end wait for the answer to its offer.
func (w *World) propose(id HostID, h *host, c *conn) {
	if w.full(id, h) {
		w.sever(id, h, c, step.Refused, 0)
		return
	}
	c.ice = &session{dialer: id, until: int64(w.now) + dialPatient}
	w.recheckAfter(id, h, c, dialPatient)
}

// describe carries out a Describe. One that comes twice or too late does nothing.
func (w *World) describe(id HostID, h *host, d *step.Describe) {
	peer := HostOf(d.Peer)
	if d.Type == step.Offer {
		if i := h.consent(peer, d.Session); i >= 0 {
			h.extra.consents[i].until = w.now + SetupMax
		} else if !w.full(id, h) {
			h.extra.consents = append(h.extra.consents, consent{peer, d.Session, w.now + SetupMax})
		}
		return
	}
	c := h.end(d.Session)
	switch {
	case c == nil || c.ice == nil || c.state != connDialing || c.peer != peer || c.ice.trips > 0:
	case d.Type == step.Answer:
		c.ice.trips, c.ice.until = SetupTrips, int64(w.now+SetupMax)
		w.fly(id, h, c)
	default:
		w.sever(id, h, c, step.TimedOut, 0)
	}
}

// consent finds the consent to a peer's dial, or gives -1.
func (h *host) consent(peer HostID, conn step.Conn) int {
	return slices.IndexFunc(h.more().consents, func(c consent) bool { return c.peer == peer && c.conn == conn })
}

// fly sends what the set-up waits to have answered, and sets the timer to send it again.
func (w *World) fly(id HostID, h *host, c *conn) {
	s := c.ice
	if s.via == nil && !netsim.Direct(w.net.NAT(id), w.net.NAT(c.peer)) {
		w.allocate(id, h, c)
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
	w.recheckAfter(id, h, c, min(w.firstRTO(id, c)<<min(c.credit, 6), maxRTO))
	c.credit++
}

func (w *World) recheckAfter(id HostID, h *host, c *conn, wait int64) {
	c.ice.timer++
	w.schedule(id, id, h.life, entry{at: min(int64(w.now)+wait, c.ice.until), kind: evRetry, arg: uint32(c.own), ref: retryDial | c.ice.timer})
}

// recheck is the retry timer of a set-up. It tells whether that is given up.
func (w *World) recheck(id HostID, h *host, c *conn, e *entry) (gaveUp bool) {
	switch s := c.ice; {
	case e.ref != retryDial|s.timer:
		return false
	case int64(w.now) < s.until:
		w.fly(id, h, c)
		return false
	case s.trips == 0:
		w.count(0, "offers unanswered", 1)
	default:
		w.count(0, "dials that found no path", 1)
	}
	return true
}

// flight takes a packet of a set-up, at either end or at the relay.
func (w *World) flight(id HostID, h *host, e *entry) {
	if !h.up {
		w.lose(e, netsim.Down, w.downBy(h))
		return
	}
	w.got(e)
	src := HostID(e.src)
	back := conn{peer: src, n: uint32(e.at)} // there is no end yet to count packets
	echo := entry{kind: evEcho, arg: e.arg, life: e.life, tag: e.tag}
	switch {
	case e.kind == evAllocate && w.grant(id, h, e):
		w.transmit(id, h, &back, echo, false)
	case e.kind == evFlight && h.consent(src, step.Conn(e.arg)) >= 0:
		back.ice = &session{via: w.cfg.WebRTC.relay(HostID(e.ref))}
		w.transmit(id, h, &back, echo, false)
	case e.kind == evEcho && uint16(h.life) == e.life:
		if c := h.end(step.Conn(e.arg)); c != nil && c.state == connDialing && c.ice.advance(src, e.tag) {
			c.credit = 0
			w.fly(id, h, c)
		}
	}
}

// advance takes an echo, and tells whether it was waited for.
func (s *session) advance(from HostID, trips uint8) bool {
	switch {
	case trips == s.trips:
		s.trips--
	case trips == 0 && s.via == nil && s.asked != nil && s.asked.Host == from:
		s.via = s.asked
	default:
		return false
	}
	return true
}

// admit uses up the consent to an opening packet, where one is needed, and gives the new end's session.
func (w *World) admit(id HostID, h *host, e *entry) (s *session, ok bool) {
	if !w.cfg.WebRTC.browser(id) {
		return nil, true
	}
	i := h.consent(HostID(e.src), step.Conn(e.arg))
	if i < 0 {
		return nil, false
	}
	h.extra.consents = slices.Delete(h.extra.consents, i, i+1)
	if e.ref == 0 {
		w.count(0, "connections direct", 1)
	} else {
		w.count(0, "connections relayed", 1)
	}
	return &session{via: w.cfg.WebRTC.relay(HostID(e.ref))}, true
}

// sever lets nothing more pass an end; both processes hear of it after a time. It tells whether the end was in use.
func (w *World) sever(id HostID, h *host, c *conn, reason step.DownReason, after time.Duration) bool {
	if c.state != connOpen && c.state != connDialing {
		return false
	}
	at := w.now + after
	if c.state == connOpen {
		w.schedule(id, c.peer, uint32(c.peerLife), entry{at: int64(at + w.net.Latency(id, c.peer)), kind: evGone, arg: uint32(c.peerConn), tag: uint8(reason)})
	}
	w.schedule(id, id, h.life, entry{at: int64(at), kind: evDown, arg: uint32(c.own), tag: uint8(reason)})
	w.over(h, c)
	return true
}

// Rebind has a host's NAT forget its mappings: its connections carry nothing more, and time out after Undetected. An open host
// has none to lose.
func (w *World) Rebind(id HostID) {
	h := &w.hosts[id]
	for i := range h.conns {
		if w.net.NAT(id) != netsim.Open && w.at(id).sever(id, h, &h.conns[i], step.TimedOut, Undetected) {
			w.Count("connections lost", 1)
		}
	}
}
