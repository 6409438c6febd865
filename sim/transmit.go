package sim

import "github.com/lifegraph-os/lgos-sim/netsim"

// transmitPlain is the fast path of transmit for the common case: an unreliable packet that is subject only to loss and
// latency.
func (w *World) transmitPlain(id HostID, h *host, c *conn, ref uint32, tag uint8) {
	at, lost, plain := w.net.DepartPlain(w.now, id, c.peer, c.n)
	if !plain || c.relayed() != nil || w.tap != nil {
		w.transmit(id, h, c, entry{kind: evPacket, arg: uint32(c.peerConn), life: c.peerLife, ref: ref, tag: tag}, false)
		return
	}
	c.n++
	body := &w.payloads.list[ref]
	class := &w.ledger.Classes[body.class]
	class.Sent.add(len(body.bytes))
	if lost {
		class.Lost[netsim.Loss].add(len(body.bytes))
		w.payloads.release(ref)
		return
	}
	if w.shard.isRemote(uint32(c.peer)) {
		w.schedule(id, c.peer, uint32(c.peerLife), entry{at: int64(at), kind: evPacket, arg: uint32(c.peerConn), ref: ref, tag: tag})
		return
	}
	w.queue.pushPacket(int64(at), uint32(id), h.n, uint32(c.peer), uint32(c.peerConn), ref, c.peerLife, tag)
	h.n++
}

// transmit passes a packet to the network and schedules its arrivals. It takes ownership of the payload reference, and
// reports whether any copy will arrive.
func (w *World) transmit(id HostID, h *host, c *conn, e entry, reliable bool) bool {
	body := w.payloads.of(&e)
	size := len(body.bytes)
	if w.congestion == netsim.NoCongestion {
		w.buf = w.depart(h, c, netsim.Packet{From: id, To: c.peer, N: c.n, Size: size, Reliable: reliable})
		if w.tap != nil {
			w.tapDeparture(id, c.peer, body.serial, size, false, &w.buf[0])
		}
	} else {
		w.buf = w.departDatagram(id, h, c, body)
	}
	return w.scheduleArrivals(id, h, c, e, reliable)
}

// scheduleArrivals is the part of transmit that follows the departure, whose outcome is in w.buf.
func (w *World) scheduleArrivals(id HostID, h *host, c *conn, e entry, reliable bool) bool {
	body := w.payloads.of(&e)
	size := len(body.bytes)
	class := &w.ledger.Classes[body.class]
	if len(w.buf) > 0 {
		class.Sent.add(size)
	}
	c.n++
	e.src, e.to = uint32(id), uint32(c.peer)
	arrives := false
	for i := range w.buf {
		a := &w.buf[i]
		if a.Extra > 0 {
			class.Doubled.add(size)
		}
		if a.Bent != 0 || a.Cause != 0 {
			w.countRuleEffects(a)
		}
		if a.Lost != netsim.Kept {
			class.Lost[a.Lost].add(size)
			continue
		}
		e.at = int64(a.At)
		if reliable {
			e.at = max(e.at, c.lastAt)
			c.lastAt = e.at
		}
		e.n = h.n
		h.n++
		arrives = true
		if e.kind > evSegment {
			w.enqueue(&e)
			continue
		}
		ref := e.ref
		if a.Bit >= 0 {
			e.ref = w.payloads.corrupt(ref, a.Bit)
		} else {
			w.payloads.list[ref].refs++
		}
		w.enqueue(&e)
		e.ref = ref
	}
	w.payloads.drop(&e)
	return arrives
}

// countRuleEffects attributes a network rule's effect on a packet to the rule's cause.
func (w *World) countRuleEffects(a *netsim.Arrival) {
	if a.Bent&netsim.Held != 0 {
		w.ledger.causes[a.HeldBy].held.add(int(a.Size))
	}
	c := &w.ledger.causes[a.Cause]
	if a.Lost != netsim.Kept {
		c.lost[a.Lost]++
	}
	for i := range c.effects {
		if a.Bent&(1<<i) != 0 {
			c.effects[i]++
		}
	}
}
