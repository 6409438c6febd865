package sim

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// datagramQueue holds an endpoint's unreliable messages under netsim.Config.SharedWindow.
//
// Both data channels of a connection are streams of one SCTP association, and so have one congestion window. "Unreliable"
// means only that a lost message is abandoned rather than sent again (RFC 3758). Until it is sent it waits like any other,
// however stale it gets, and a tab takes its loss for congestion. Chromium does not interleave messages (RFC 8260), so while
// both channels wait they take turns by whole messages: a frame of voice gets one turn for each message of a file. pion
// also finishes the message that it has begun, but then sends all the unreliable ones first.
type datagramQueue struct {
	list    []segment
	hasTurn bool // they go first if both channels wait
}

// isNext reports whether the next message to begin is unreliable, given the reliable ones that have not been begun. A close
// comes last, because the drivers drain both channels first.
func (q *datagramQueue) isNext(reliable []segment) bool {
	if len(q.list) == 0 {
		return false
	}
	return q.hasTurn || len(reliable) == 0 || reliable[0].kind == evClose
}

// sendDatagram queues an unreliable message, and sends as much as the window allows. It takes ownership of the payload
// reference.
func (w *World) sendDatagram(id HostID, h *host, c *conn, p segment) {
	if !w.net.Packets() {
		w.sendInWindow(id, h, c, p)
		return
	}
	c.ensureOutbox().add(p, len(w.payloads.list[p.ref].bytes))
	w.advanceAssociation(id, h, c)
}

// finishDatagram removes the first unreliable message. If some bytes of it are unsent, they leave the send buffer too.
func (w *World) finishDatagram(id HostID, h *host, c *conn, unsent int) {
	q := &c.out.datagrams
	if unsent > 0 {
		c.out.bytes -= unsent
		w.creditSent(id, h, c, unsent)
		if w.tap != nil {
			w.tapLoss(id, c.peer, w.payloads.list[q.list[0].ref].serial, LostAbandoned, 0)
		}
	}
	w.releaseSegment(q.list[0])
	q.list = popFront(q.list)
	q.hasTurn = w.net.CongestionOf(id) != netsim.DCSCTP
}

// datagramProgress is what a stream knows of the unreliable message that it is sending.
type datagramProgress struct {
	number  uint64 // of the message
	offset  int    // bytes of it that have been sent
	damaged bool   // one of its segments is lost
}

// sendDatagramSegment sends the next segment of a stream's first unreliable message, and reports whether the window had room.
// The message arrives only if all its segments do. The last one decides whether it is duplicated or corrupted.
func (w *World) sendDatagramSegment(id HostID, h *host, c *conn) bool {
	o, s, now := c.out, c.out.stream, int64(w.now)
	d, p := &s.datagram, o.datagrams.list[0]
	body := &w.payloads.list[p.ref]
	size := len(body.bytes)
	bytes := segmentAt(size, d.offset)
	if !s.fits(bytes) {
		return false
	}
	d.offset += bytes
	var at int64
	var kept bool
	if d.offset == size && !d.damaged {
		at, kept = w.departLastSegment(id, h, c, p, bytes)
	} else {
		at, kept = w.departSegment(id, h, c, p, bytes, false)
	}
	if kept {
		s.arrived(now, at, bytes, false)
	} else {
		d.damaged = true
		s.lost(now, at, hole{message: d.number, bytes: bytes, unreliable: true})
	}
	s.segments++
	o.bytes -= bytes
	w.creditSent(id, h, c, bytes)
	if d.offset == size {
		*d = datagramProgress{number: d.number + 1}
		w.finishDatagram(id, h, c, 0)
	}
	return true
}

// departLastSegment is departSegment for the segment that completes an unreliable message, whose arrivals it schedules. Jitter
// may reorder such messages, but none overtakes the segments that wait on the receiver's downlink.
func (w *World) departLastSegment(id HostID, h *host, c *conn, p segment, bytes int) (at int64, kept bool) {
	s, body := c.out.stream, &w.payloads.list[p.ref]
	w.buf = w.depart(h, c, netsim.Packet{From: id, To: c.peer, N: c.n, Size: bytes})
	if w.tap != nil {
		w.tapDeparture(id, c.peer, body.serial, bytes, false, &w.buf[0])
	}
	at, kept = w.noteDeparture(id, c, &w.buf[0], bytes)
	for i := range w.buf {
		w.buf[i].At = max(w.buf[i].At+w.net.DownlinkTime(c.peer, bytes), time.Duration(s.downlinkFree))
	}
	if kept && len(body.bytes) > bytes { // an earlier segment may be later
		w.buf[0].At = time.Duration(at)
	}
	body.refs++
	w.scheduleArrivals(id, h, c, entry{kind: evPacket, arg: uint32(c.peerConn), life: c.peerLife, ref: p.ref, tag: p.tag}, false)
	return at, kept
}

// abandonDatagram discards the rest of an unreliable message of which a stream has found a segment to be lost.
func (w *World) abandonDatagram(id HostID, h *host, c *conn, number uint64) {
	d := &c.out.stream.datagram
	if d.number != number {
		return
	}
	unsent := len(w.payloads.list[c.out.datagrams.list[0].ref].bytes) - d.offset
	*d = datagramProgress{number: number + 1}
	w.finishDatagram(id, h, c, unsent)
}

// sharesAck notes the arrival of a short unreliable message at a stream's other end, and reports whether the acknowledgement
// of the previous one covers it too. One acknowledgement follows every second packet, unless ackDelay passes first.
func (w *World) sharesAck(h *host, e *entry) bool {
	c := h.endpoint(step.Conn(e.arg))
	if c == nil || c.state != connOpen || len(w.payloads.of(e).bytes) > netsim.SegmentBytes {
		return false
	}
	o := c.ensureOutbox()
	if int64(w.now) < o.ackAt {
		o.ackAt = 0
		return true
	}
	o.ackAt = int64(w.now) + ackDelay
	return false
}
