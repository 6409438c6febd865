package sim

import (
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// dial executes a Dial effect.
func (w *World) dial(id HostID, h *host, d *step.Dial) {
	own, peer := d.Conn, HostOf(d.Peer)
	negotiate := d.Negotiate && w.cfg.WebRTC != nil // a browser makes an offer even for an address that nobody has
	if peer == 0 || int(peer) >= len(w.hosts) && !negotiate || peer == id {
		w.blameEndpoint(endpointID{id, uint16(h.life), own}, endCause{cause: EndNoSuchHost, origin: id})
		h.setState(h.newEndpoint(own, peer, connDialing), connEnded)
		w.schedule(id, id, h.life, entry{at: int64(w.now), kind: evDown, arg: uint32(own), tag: uint8(step.Refused)})
		return
	}
	c := h.newEndpoint(own, peer, connDialing)
	c.lastAt = int64(w.now)
	if negotiate || w.cfg.WebRTC.isBrowser(peer) {
		w.awaitAnswer(id, h, c, negotiate)
		return
	}
	w.sendOpen(id, h, c)
}

// sendOpen sends an open packet and sets the retransmission timer.
func (w *World) sendOpen(id HostID, h *host, c *conn) {
	w.transmit(id, h, c, entry{kind: evOpen, arg: uint32(c.own), life: uint16(h.life)}, false)
	wait := min(w.initialRTO(id, c)<<min(c.credit, 6), maxRTO)
	c.credit++
	w.schedule(id, id, h.life, entry{at: min(int64(w.now)+wait, c.lastAt+dialTimeout), kind: evRetry, arg: uint32(c.own), ref: retryDial})
}

func (w *World) initialRTO(id HostID, c *conn) int64 {
	if r := c.relayed(); r != nil {
		return max(minRTO, 4*int64(w.net.Latency(id, r.Host)+w.net.Latency(r.Host, c.peer)))
	}
	return max(minRTO, 2*int64(w.net.Latency(id, c.peer)+w.net.Latency(c.peer, id)))
}

// onAnswer handles the acceptor's answer at the dialer. An answer addressed to an earlier boot is dropped, and the
// acceptor's half-open endpoint then times out.
func (w *World) onAnswer(id HostID, h *host, e *entry) {
	c := h.endpoint(step.Conn(e.arg))
	if !h.up || uint8(h.life) != e.tag || c == nil || c.state != connDialing {
		w.countLost(e, netsim.Down, w.crashCause(h))
		return
	}
	c.peerConn, c.peerLife = step.Conn(e.ref), e.life
	w.countDelivered(e)
	if !w.presentsFingerprint(id, h, c, e) {
		w.sever(id, h, c, step.TimedOut, 0, endCause{cause: EndBadDescription, origin: id})
		return
	}
	w.confirm(id, h, c)
	e.kind, e.tag = evUp, 1
	w.offer(id, h, e)
}

// onOpen handles an open packet at the acceptor.
func (w *World) onOpen(id HostID, h *host, e *entry) {
	src, life := HostID(e.src), e.life
	if !h.up {
		w.blameEndpoint(endpointID{src, life, step.Conn(e.arg)}, endCause{EndHostDown, id, w.crashCause(h)})
		w.schedule(id, src, uint32(life), entry{at: int64(w.now + w.net.Latency(id, src)), kind: evGone, arg: e.arg, tag: uint8(step.Refused)})
		w.countLost(e, netsim.Down, w.crashCause(h))
		return
	}
	if x := h.extra; x != nil && x.tab.frozenUntil > w.now {
		w.countLost(e, netsim.Down, x.tab.freezeCause)
		return
	}
	w.countDelivered(e)
	c := h.endpointTo(src, step.Conn(e.arg), life)
	if c == nil {
		s, ok := w.admit(id, h, e)
		if !ok {
			return
		}
		c = h.newEndpoint(h.nextConn, src, connHalf)
		c.ice = s
		h.nextConn++
		c.peerConn, c.peerLife = step.Conn(e.arg), life
		w.schedule(id, id, h.life, entry{at: int64(w.now) + dialTimeout, kind: evRetry, arg: uint32(c.own), ref: retryDial})
	} else if c.state != connHalf {
		return
	}
	w.transmit(id, h, c, entry{kind: evAnswer, arg: e.arg, ref: uint32(c.own), life: uint16(h.life), tag: uint8(life)}, false)
}

// resetHandshake answers a confirmation for which the acceptor had already given up waiting.
func (w *World) resetHandshake(id HostID, e *entry) {
	src := HostID(e.src)
	w.schedule(id, src, 0, entry{at: int64(w.now + w.net.Latency(id, src)), kind: evReset, arg: e.arg, ref: uint32(e.life)})
}

// confirm opens the dialer's endpoint. It sends the confirmation first, and then the data queued while dialing.
func (w *World) confirm(id HostID, h *host, c *conn) {
	h.setState(c, connOpen)
	c.lastAt, c.credit = 0, 0
	first := segment{kind: evConfirm}
	o := c.out
	if o == nil {
		w.sendReliable(id, h, c, first)
		return
	}
	o.list = append([]segment{first}, o.list...)
	if w.net.Packets() {
		w.advanceAssociation(id, h, c)
		return
	}
	if w.congestion != netsim.NoCongestion {
		w.advanceStream(id, h, c)
		return
	}
	o.since = int64(w.now)
	w.flush(id, h, c)
}
