package sim

import (
	"cmp"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// entryKind is the type of a queue entry. The comments below give the meaning of the entry's fields for each kind.
type entryKind uint8

const (
	// Packets. By default, arg is the receiver's connection and ref is the payload.
	evPacket   entryKind = iota // unreliable data
	evSegment                   // reliable data
	evOpen                      // arg, life: the dialer's connection and boot number
	evAnswer                    // arg, tag: the dialer's connection and boot number (mod 2^8); ref, life: the acceptor's
	evConfirm                   //
	evClose                     //
	evFlight                    // WebRTC set-up; arg, life: as for evOpen; tag: round trips left; ref (also in evOpen): the relay
	evAllocate                  // requests a relay circuit; arg, life: as for evOpen
	evEcho                      // reply to evFlight or evAllocate

	// Internal events of a host: its own timers, and failure detection. By default, arg is the connection.
	evReset          // arg, ref: a connection and boot number of src, which gave up waiting for the confirmation
	evPeerDown       // arg, ref: a connection and boot number of src, whose process has crashed
	evGone           // the connection has ended; tag: the reason
	evRetry          // ref: the timer generation
	evStepDone       // a busy host has finished its step
	evWake           // arg: the client
	evTick           // a background tab's throttled timers fire; ref: the generation
	evReleaseCircuit // arg, life: an endpoint of src that releases its circuit
	evCircuitExpiry  // a circuit may have reached its time limit
	evRevoked        // the connection's circuit has ended; tag: the reason

	// Inputs to processes.
	evBoot
	evUp        // arg: the connection; tag: 1 if dialed
	evDown      // arg: the connection; tag: the reason
	evDrained   // arg: the connection
	evTimer     // arg: index into the host's timers; ref: the generation
	evRequest   // ref: the attachment
	evCommitted // ref: the generation of the disk's stall
	evLoaded    // ref: the attachment
	evJobDone   // ref: the attachment
	evDescribed // arg: the session; tag: the type; ref: the attachment

	// Global events, which belong to no host.
	evSecond
	evSample
	evFaultBegin
	evFaultEnd
	evRing // arg: the fault window; ref: the attachment
	evQuiesce
	evEnd
	evPerturb
	evProbeState
	evBackup // arg: the fault window

	// Of associations. arg is the connection.
	evWire        // a packet; ref: its index in World.wire
	evAssociation // the timer

	pastDownlink = 0x80 // flag: the packet has already passed through the downlink
)

// dispatch handles one queue entry.
func (w *World) dispatch(e *entry) {
	w.watchdog.beat()
	if e.kind&^pastDownlink <= evEcho {
		w.arrive(e)
		return
	}
	if e.to == 0 {
		w.handleGlobal(e)
		return
	}
	id := HostID(e.to)
	h := &w.hosts[id]
	switch e.kind {
	case evWire, evWire | pastDownlink:
		w.arriveWire(id, h, e)
		return
	case evBoot:
		w.boot(id, h)
		return
	case evWake:
		p := w.clients[e.arg]
		p.client.Wake(w.clientNow(h), p)
		w.watchdog.beat()
		return
	case evReleaseCircuit, evCircuitExpiry, evRevoked:
		w.onCircuitEnd(id, h, e)
		return
	case evReset:
		if c := h.endpointTo(HostID(e.src), step.Conn(e.arg), uint16(e.ref)); c != nil && h.up {
			w.blame(id, h, c, endCause{cause: EndHandshakeReset, origin: c.peer})
			w.connLost(id, h, c, e, step.Reset)
		}
		return
	case evPeerDown:
		if c := h.endpointTo(HostID(e.src), step.Conn(e.arg), uint16(e.ref)); c != nil && h.up {
			w.peerDown(id, h, c)
		}
		return
	}
	if !h.up || uint16(h.life) != e.life {
		w.discard(e, 0)
		return
	}
	if h.hasSlept && w.postponeForSleep(id, h, e) {
		return
	}
	switch e.kind {
	case evGone:
		if c := h.endpoint(step.Conn(e.arg)); c != nil {
			w.connLost(id, h, c, e, step.DownReason(e.tag))
		}
	case evRetry:
		if w.retry(id, h, e) {
			c := h.endpoint(step.Conn(e.arg))
			w.timeOut(id, h, c, e, c.timeoutCause())
		}
	case evAssociation:
		w.wakeAssociation(id, h, e)
	case evStepDone:
		w.resume(id, h)
	case evTick:
		w.tick(id, h, e)
	case evTimer:
		if !w.throttleTimer(id, h, e) {
			w.offer(id, h, e)
		}
	case evCommitted:
		x := h.ensureExtra()
		if e.ref != x.disk.stall.gen {
			return
		}
		x.committed = append(x.committed, w.completeCommit(&x.disk))
		w.offer(id, h, e)
	default:
		w.offer(id, h, e)
	}
}

// timeOut ends a connection or a dial whose endpoint has given up at the timer e.
func (w *World) timeOut(id HostID, h *host, c *conn, e *entry, cause EndCause) {
	w.blame(id, h, c, endCause{cause: cause, origin: id})
	if c.state != connDialing {
		w.notifyPeer(id, h, c, step.TimedOut)
	}
	w.connLost(id, h, c, e, step.TimedOut)
}

// arrive handles a packet that reaches its destination host.
func (w *World) arrive(e *entry) {
	id := HostID(e.to)
	h := &w.hosts[id]
	if w.downlinks && e.kind&pastDownlink == 0 {
		if w.net.Packets() && w.dropAtFullDownlink(id, e) {
			return
		}
		var at time.Duration
		if w.tap == nil {
			at = w.passDownlink(id, h, e)
		} else {
			at = w.tapDownlink(id, h, e)
		}
		if at > w.now {
			e.at, e.kind = int64(at), e.kind|pastDownlink
			w.queue.push(e)
			return
		}
	}
	e.kind &^= pastDownlink
	if e.kind == evOpen {
		w.onOpen(id, h, e)
		return
	}
	if e.kind >= evFlight {
		w.onFlight(id, h, e)
		return
	}
	if e.kind == evAnswer {
		w.onAnswer(id, h, e)
		return
	}
	if !h.up || uint16(h.life) != e.life {
		w.rejectStale(id, h, e)
		return
	}
	if e.kind <= evSegment && h.isOpen(e.arg) {
		if h.busy || h.busyUntil > w.now || h.opening {
			w.offer(id, h, e)
			return
		}
		w.deliverPacket(id, h, e)
		return
	}
	c := h.endpoint(step.Conn(e.arg))
	if c == nil {
		if e.kind == evConfirm {
			w.resetHandshake(id, e)
		}
		w.countLost(e, netsim.Down, 0)
		return
	}
	switch {
	case e.kind == evConfirm && c.state == connHalf:
		w.countDelivered(e)
		h.setState(c, connOpen)
		if box := c.out; box != nil {
			for i := range box.early {
				box.early[i].at = int64(w.now)
				w.queue.push(&box.early[i])
			}
			box.early = nil
			if box.association == nil {
				c.out = nil
			}
		}
		e.kind, e.tag = evUp, 0
		w.offer(id, h, e)
	case e.kind == evPacket && c.state == connHalf:
		e.kind |= pastDownlink
		c.ensureOutbox().early = append(c.ensureOutbox().early, *e)
	case e.kind == evClose:
		w.countDelivered(e)
		w.blameEndpoint(endpointID{id, uint16(h.life), c.own}, endCause{cause: EndClosed, origin: c.peer})
		w.connLost(id, h, c, e, step.Closed)
	case e.kind <= evSegment:
		w.countLost(e, netsim.Down, 0)
	default:
		w.countDelivered(e)
	}
}

// passDownlink queues a message on a host's downlink, and returns when it has passed.
func (w *World) passDownlink(id HostID, h *host, e *entry) time.Duration {
	p := w.payloads.of(e)
	switch began := cmp.Or(p.began, w.now); {
	case w.congestion == netsim.NoCongestion:
		return w.net.Arrive(w.now, id, netsim.Arrival{At: w.now, Size: int32(len(p.bytes))})
	case e.kind <= evSegment && h.endpoint(step.Conn(e.arg)) == nil:
		return w.net.ArriveUnacknowledged(began, w.now, id, len(p.bytes))
	case e.kind == evPacket && w.net.SharedWindow() && w.sharesAck(h, e):
		return w.net.ArriveUnacknowledged(began, w.now, id, len(p.bytes))
	default:
		return w.net.ArriveSince(began, w.now, id, len(p.bytes))
	}
}

// endpointTo returns the local endpoint that is connected to the given remote one, or nil.
func (h *host) endpointTo(peer HostID, conn step.Conn, life uint16) *conn {
	for i := range h.conns {
		c := &h.conns[i]
		if c.state != connFree && c.peer == peer && c.peerConn == conn && c.peerLife == life && conn != 0 {
			return c
		}
	}
	return nil
}

// connLost handles a connection that was ended from outside. The process gets a ConnDown, unless it never saw the
// connection or has already closed it.
func (w *World) connLost(id HostID, h *host, c *conn, e *entry, reason step.DownReason) {
	switch c.state {
	case connHalf, connClosing:
		w.freeEndpoint(h, c)
	case connDialing, connOpen:
		w.markEnded(h, c)
		e.kind, e.arg, e.tag = evDown, uint32(c.own), uint8(reason)
		w.offer(id, h, e)
	}
}

func (w *World) crashCause(h *host) int {
	if h.extra == nil {
		return 0
	}
	return h.extra.crashCause
}

// countDelivered counts a packet as delivered and releases its payload.
func (w *World) countDelivered(e *entry) {
	p := w.payloads.of(e)
	w.ledger.Classes[p.class].Delivered.add(len(p.bytes))
	w.payloads.drop(e)
}

// countLost counts a packet that reached its host but could not be delivered, and releases its payload.
func (w *World) countLost(e *entry, why netsim.Reason, cause int) {
	if w.tap != nil {
		w.tapUndelivered(e, cause)
	}
	p := w.payloads.of(e)
	w.ledger.Classes[p.class].Lost[why].add(len(p.bytes))
	w.ledger.causes[cause].lost[why]++
	w.payloads.drop(e)
}

// discard drops an entry addressed to a process that has crashed.
func (w *World) discard(e *entry, cause int) {
	switch e.kind &^ pastDownlink {
	case evPacket, evSegment:
		w.countLost(e, netsim.Down, cause)
	case evRequest:
		x := w.takeAttachment(e.ref)
		w.recordUnissued(HostID(e.to), x.id, x.body)
	case evLoaded, evJobDone, evDescribed:
		w.takeAttachment(e.ref)
	}
}

// clientNow returns the time as seen by a host's clients. Unlike nowAt, it also works while the host is down.
func (w *World) clientNow(h *host) step.Now {
	if !h.up {
		return step.Now{Wall: w.cfg.Wall0 + w.now + h.skew}
	}
	return w.nowAt(h)
}
