package sim

import (
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// scheduleRetry sets an endpoint's retransmission timer, with exponential backoff but no later than its send timeout.
func (w *World) scheduleRetry(id HostID, h *host, c *conn) {
	o := c.ensureOutbox()
	if o.rto == 0 {
		o.rto = w.initialRTO(id, c)
	} else {
		o.rto = min(2*o.rto, maxRTO)
	}
	o.retryGen++
	w.schedule(id, id, h.life, entry{at: min(int64(w.now)+o.rto, max(o.since+sendTimeout, int64(w.now)+1)), kind: evRetry, arg: uint32(c.own), ref: o.retryGen % retryDial})
}

// retry handles the retransmission timer, and reports whether the endpoint has timed out.
func (w *World) retry(id HostID, h *host, e *entry) (gaveUp bool) {
	c := h.endpoint(step.Conn(e.arg))
	if c == nil {
		return false
	}
	o := c.out
	switch c.state {
	case connDialing:
		if c.ice != nil {
			return w.retrySetup(id, h, c, e)
		}
		if int64(w.now)-c.lastAt >= dialTimeout {
			return true
		}
		w.sendOpen(id, h, c)
	case connHalf: // the confirmation never arrived, and the process never saw this endpoint
		w.freeEndpoint(h, c)
	case connOpen, connClosing:
		if o == nil || o.retryGen%retryDial != e.ref {
			return false
		}
		if o.stream != nil {
			return w.retryStream(id, h, c)
		}
		if int64(w.now)-o.since >= sendTimeout {
			return true
		}
		w.flush(id, h, c)
	}
	return false
}

// flush retransmits queued segments in order, until one is lost again.
func (w *World) flush(id HostID, h *host, c *conn) {
	o := c.out
	sent := 0
	for sent < len(o.list) {
		p := o.list[sent]
		if !w.trySend(id, h, c, p) {
			break
		}
		o.bytes -= len(w.payloads.list[p.ref].bytes)
		w.releaseSegment(p)
		if p.kind == evClose {
			o.list = o.list[sent+1:]
			w.freeEndpoint(h, c)
			return
		}
		sent++
	}
	if sent > 0 {
		n := copy(o.list, o.list[sent:])
		o.list = o.list[:n]
		o.since, o.rto = int64(w.now), 0
	}
	if len(o.list) > 0 {
		w.scheduleRetry(id, h, c)
		return
	}
	if c.state == connOpen {
		o.retryGen++ // the queue is empty: cancel the timer
	}
}

func (w *World) releaseSegment(p segment) {
	if p.kind <= evSegment {
		w.payloads.release(p.ref)
	}
}

// trySend transmits a segment once and reports whether it will arrive.
func (w *World) trySend(id HostID, h *host, c *conn, p segment) bool {
	if p.kind == evSegment {
		w.payloads.list[p.ref].refs++
	}
	ok := w.transmit(id, h, c, entry{kind: p.kind, arg: uint32(c.peerConn), life: c.peerLife, ref: p.ref, tag: p.tag}, true)
	if ok && p.kind == evSegment {
		w.creditSent(id, h, c, len(w.payloads.list[p.ref].bytes))
	}
	return ok
}

// sendReliable sends a segment on the reliable channel, or queues it. It takes ownership of the payload reference.
func (w *World) sendReliable(id HostID, h *host, c *conn, p segment) {
	o := c.out
	if c.state == connDialing {
		o = c.ensureOutbox()
	} else if w.net.Packets() {
		o = c.ensureOutbox()
		o.add(p, len(w.payloads.list[p.ref].bytes))
		w.advanceAssociation(id, h, c)
		return
	} else if w.congestion != netsim.NoCongestion {
		w.sendInWindow(id, h, c, p)
		return
	} else if o == nil || len(o.list) == 0 {
		if w.trySend(id, h, c, p) {
			w.releaseSegment(p)
			return
		}
		o = c.ensureOutbox()
		o.since, o.rto = int64(w.now), 0
		w.scheduleRetry(id, h, c)
	}
	o.add(p, len(w.payloads.list[p.ref].bytes))
}

func (o *outbox) add(p segment, bytes int) {
	o.bytes += bytes
	if p.kind == evPacket {
		o.datagrams.list = append(o.datagrams.list, p)
	} else {
		o.list = append(o.list, p)
	}
}

// creditSent accounts for n bytes handed to the uplink. For every SendCredit bytes, it schedules a Drained input for
// when the uplink has sent them. A dead peer acknowledges nothing, so its connection gets no credit.
func (w *World) creditSent(id HostID, h *host, c *conn, n int) {
	c.credit += uint32(n)
	for c.credit >= step.SendCredit && !c.peerDead() {
		c.credit -= step.SendCredit
		c.draining++
		w.schedule(id, id, h.life, entry{at: int64(max(w.now, w.net.PathFree(id, c.peer))), kind: evDrained, arg: uint32(c.own)})
	}
}
