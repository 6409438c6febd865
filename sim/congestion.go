package sim

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
)

// stream is the state of a connection's sender under netsim.Config.Congestion. Its messages are those of the outbox's list.
// Each stays there until all its segments, and all earlier ones, are sure to arrive. Then its arrival is scheduled.
type stream struct {
	window
	first  uint64 // number of the list's first message
	sent   int    // messages of the list whose segments have all been sent once; sent <= len(list)
	offset int    // bytes of the next message that have been sent
	wakeAt int64  // of the pending retry timer; 0 if there is none

	began []time.Duration // for each message of the list that has been begun, when its first segment reached the downlink or was lost

	datagram     datagramProgress
	there        int64 // base latency of a segment
	downlinkFree int64 // when all segments would have passed a downlink that carries nothing else, without jitter
}

// isWaiting reports whether a message of either channel waits for the window.
func (s *stream) isWaiting(o *outbox) bool { return s.sent < len(o.list) || len(o.datagrams.list) > 0 }

// isDatagramNext reports whether the next new segment is unreliable.
func (s *stream) isDatagramNext(o *outbox) bool {
	return s.datagram.offset > 0 || s.offset == 0 && o.datagrams.isNext(o.list[s.sent:])
}

func (w *World) ensureStream(id HostID, c *conn) *stream {
	o := c.ensureOutbox()
	if o.stream == nil {
		there, back := w.pathLatency(id, c)
		o.stream = &stream{window: newWindow(there, back, w.net.CongestionOf(id), w.net.TabTimeout()), there: int64(there)}
	}
	return o.stream
}

// pathLatency returns the base latency of a connection in each direction.
func (w *World) pathLatency(id HostID, c *conn) (there, back time.Duration) {
	if r := c.relayed(); r != nil {
		return w.net.Latency(id, r.Host) + w.net.Latency(r.Host, c.peer), w.net.Latency(c.peer, r.Host) + w.net.Latency(r.Host, id)
	}
	return w.net.Latency(id, c.peer), w.net.Latency(c.peer, id)
}

// sendInWindow queues a message on an open connection, and sends as much as the window allows. It takes ownership of the
// payload reference.
func (w *World) sendInWindow(id HostID, h *host, c *conn, p segment) {
	s, o := w.ensureStream(id, c), c.out
	if !s.isWaiting(o) && (s.tab || len(o.list) == 0) { // no timer has been taking the acknowledgements
		for s.nextAck() <= int64(w.now) {
			s.takeAck(false)
		}
		s.restartIfIdle(int64(w.now))
	}
	o.add(p, len(w.payloads.list[p.ref].bytes))
	s.burst = tabBurst
	w.advanceStream(id, h, c)
}

// retryStream handles a stream's timer, and reports whether the endpoint has timed out.
func (w *World) retryStream(id HostID, h *host, c *conn) (gaveUp bool) {
	o := c.out
	o.stream.wakeAt = 0
	o.stream.burst = 0
	if o.stream.firstReliableHole() >= 0 && int64(w.now)-o.since >= sendTimeout {
		return true
	}
	w.advanceStream(id, h, c)
	if c.state == connClosing && len(o.list) == 0 {
		w.freeEndpoint(h, c)
	}
	return false
}

// advanceStream handles the losses and acknowledgements that are due, sends what they allow, and sets the timer.
func (w *World) advanceStream(id HostID, h *host, c *conn) {
	s, o, now := w.ensureStream(id, c), c.out, int64(w.now)
	s.burstDue = 0
	s.detect(now)
	w.fillWindow(id, h, c)
	for s.nextAck() <= now {
		s.takeAck(s.isWaiting(o))
		w.fillWindow(id, h, c)
	}
	if len(o.list) == 0 && !s.isWaiting(o) { // the loss of an unreliable segment matters only to the next message
		return
	}
	at, queued := s.nextLoss()
	if queued || s.isWaiting(o) {
		at = min(at, s.nextAck())
	}
	if s.firstReliableHole() >= 0 {
		at = min(at, max(o.since+sendTimeout, now+1))
	}
	if s.wakeAt == 0 || at < s.wakeAt {
		s.wakeAt = at
		o.retryGen++
		w.schedule(id, id, h.life, entry{at: at, kind: evRetry, arg: uint32(c.own), ref: o.retryGen % retryDial})
	}
}

// fillWindow sends retransmissions and then new segments, while the window has room.
func (w *World) fillWindow(id HostID, h *host, c *conn) {
	o, s, now := c.out, c.out.stream, int64(w.now)
	if !w.retransmit(id, h, c) {
		return
	}
	for s.isWaiting(o) {
		if s.isDatagramNext(o) {
			if !w.sendDatagramSegment(id, h, c) {
				return
			}
			continue
		}
		p := o.list[s.sent]
		size := len(w.payloads.list[p.ref].bytes)
		bytes := segmentAt(size, s.offset)
		if !s.fits(bytes) {
			return
		}
		at, kept := w.departSegment(id, h, c, p, bytes, false)
		if s.offset == 0 {
			s.began = append(s.began, w.buf[0].At)
		}
		if kept {
			s.arrived(now, at, bytes, false)
		} else {
			if s.firstReliableHole() < 0 {
				o.since = now
			}
			s.lost(now, at, hole{message: s.first + uint64(s.sent), bytes: bytes})
		}
		s.segments++
		s.offset += bytes
		o.bytes -= bytes
		w.creditSent(id, h, c, bytes)
		if s.offset == size {
			s.sent++
			s.offset = 0
			o.datagrams.hasTurn = true
			w.scheduleComplete(id, h, c)
		}
	}
}

// retransmit sends or abandons the segments that are known to be lost, and reports whether the window had room for all.
func (w *World) retransmit(id HostID, h *host, c *conn) bool {
	o, s, now := c.out, c.out.stream, int64(w.now)
	for i := 0; i < len(s.holes); {
		x := s.holes[i]
		if x.due != notDue {
			i++
			continue
		}
		if x.unreliable {
			s.holes = slices.Delete(s.holes, i, i+1)
			w.abandonDatagram(id, h, c, x.message)
			continue
		}
		if x.state == holeQueued && !s.fits(x.bytes) {
			return false
		}
		at, kept := w.departSegment(id, h, c, o.list[x.message-s.first], x.bytes, true)
		if !kept {
			s.lostAgain(now, at, &s.holes[i])
			continue
		}
		if i == s.firstReliableHole() {
			o.since = now
		}
		s.holes = slices.Delete(s.holes, i, i+1)
		s.arrived(now, at, x.bytes, true)
		w.scheduleComplete(id, h, c)
	}
	return true
}

// departSegment passes a segment of a message to the network. It returns when the segment has passed the receiver's
// downlink or, if it is lost, when it has left the host.
func (w *World) departSegment(id HostID, h *host, c *conn, of segment, bytes int, again bool) (at int64, kept bool) {
	return w.noteDeparture(id, c, w.departPart(id, h, c, &w.payloads.list[of.ref], bytes, again), bytes)
}

// noteDeparture records that a stream has passed a segment to the network, and returns what departSegment does.
func (w *World) noteDeparture(id HostID, c *conn, a *netsim.Arrival, bytes int) (at int64, kept bool) {
	s := c.out.stream
	s.burst -= bytes
	left := int64(max(w.now, w.net.PathFree(id, c.peer)))
	if a.Lost != netsim.Kept {
		return left, false
	}
	passage := int64(w.net.DownlinkTime(c.peer, bytes))
	s.downlinkFree = max(s.downlinkFree, left+s.there) + passage
	return max(int64(a.At), s.lastArrival) + passage, true
}

// departPart passes some bytes of a payload to the network, as a packet that is never duplicated or delivered corrupt. The
// ledger counts it only if it is lost, since a message that arrives counts as one packet.
func (w *World) departPart(id HostID, h *host, c *conn, body *payload, bytes int, again bool) *netsim.Arrival {
	w.buf = w.depart(h, c, netsim.Packet{From: id, To: c.peer, N: c.n, Size: bytes, Reliable: true})
	c.n++
	a := &w.buf[0]
	if w.tap != nil {
		w.tapDeparture(id, c.peer, body.serial, bytes, again, a)
	}
	if a.Bent != 0 || a.Cause != 0 {
		w.countRuleEffects(a)
	}
	if a.Lost != netsim.Kept {
		class := &w.ledger.Classes[body.class]
		class.Sent.add(bytes)
		class.Lost[a.Lost].add(bytes)
	}
	return a
}

// scheduleComplete schedules the arrival of the messages that no hole holds up.
func (w *World) scheduleComplete(id HostID, h *host, c *conn) {
	o, s := c.out, c.out.stream
	gap := s.firstReliableHole()
	for s.sent > 0 && (gap < 0 || s.holes[gap].message > s.first) {
		p := o.list[0]
		o.list = popFront(o.list)
		s.sent--
		s.first++
		body := &w.payloads.list[p.ref]
		w.ledger.Classes[body.class].Sent.add(len(body.bytes))
		c.lastAt = s.lastArrival
		if w.isSpreadOut(c, p, s.began[0]) {
			p.ref = w.payloads.withBeginning(p.ref, s.began[0])
		}
		s.began = popFront(s.began)
		e := entry{at: s.lastArrival, src: uint32(id), n: h.n, to: uint32(c.peer), arg: uint32(c.peerConn), ref: p.ref, life: c.peerLife, kind: p.kind, tag: p.tag}
		h.n++
		w.enqueue(&e)
	}
}

// isSpreadOut reports whether a complete message has taken longer to arrive than the receiver's downlink needs for it.
func (w *World) isSpreadOut(c *conn, p segment, began time.Duration) bool {
	needed := w.net.SegmentsTime(c.peer, len(w.payloads.list[p.ref].bytes))
	return p.kind == evSegment && needed > 0 && began+needed < time.Duration(c.lastAt)
}

// departDatagram is depart for a message that bypasses the window under netsim.Config.Congestion: a packet of the handshake,
// or an unreliable message without SharedWindow. It arrives only if all its segments do. It returns no arrival if one before
// the last is lost.
func (w *World) departDatagram(id HostID, h *host, c *conn, body *payload) []netsim.Arrival {
	size := len(body.bytes)
	offset, whole, earlier := 0, true, time.Duration(0)
	for ; size-offset > netsim.SegmentBytes; offset += netsim.SegmentBytes {
		a := w.departPart(id, h, c, body, netsim.SegmentBytes, false)
		whole = whole && a.Lost == netsim.Kept
		earlier = max(earlier, a.At) + w.net.DownlinkTime(c.peer, netsim.SegmentBytes)
	}
	if !whole {
		w.departPart(id, h, c, body, size-offset, false)
		return w.buf[:0]
	}
	arrivals := w.depart(h, c, netsim.Packet{From: id, To: c.peer, N: c.n, Size: size - offset})
	if w.tap != nil {
		w.tapDeparture(id, c.peer, body.serial, size-offset, false, &arrivals[0])
	}
	for i := range arrivals {
		a := &arrivals[i]
		a.At = max(a.At, earlier) + w.net.DownlinkTime(c.peer, size-offset)
	}
	return arrivals
}
