package sim

import (
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The keys of Ledger.Counts under netsim.Config.Packets.
const (
	CountChecks        = "consent checks sent"
	CountConsentLost   = "connections ended by unanswered checks"
	CountTimeouts      = "retransmission timeouts"
	CountDuplicates    = "bytes retransmitted needlessly"
	CountDownlinkDrops = "packets dropped by a full downlink"
)

// tabBurstPackets is the most that one message, acknowledgement or timeout releases in a tab.
const tabBurstPackets = 4

// association is an endpoint's transport under netsim.Config.Packets, where each segment, acknowledgement and consent check
// is a packet with an event of its own.
//
// A stream computes its acknowledgements when it sends, so it cannot know what else waits on the receiver's downlink or
// uplink. An association knows only what has come back. A queue that outlasts its timeout therefore looks like a loss, and
// the retransmissions lengthen that queue. Both directions matter, and other connections too.
//
// It runs while its process is busy or frozen, as a browser's network thread does. Messages wait in the outbox until
// their last chunk has been sent once.
type association struct {
	sender   sctpSender
	receiver sctpReceiver
	consent  consent
	header   int // of its SCTP packets

	current *wireMessage // the first message of one of the outbox's channels, once it has been begun
	ordered uint64       // number of reliable messages before it
	offset  int          // bytes of it that have been sent
	wakeAt  int64        // of the pending timer, or notDue
}

func (w *World) ensureAssociation(id HostID, c *conn) *association {
	o := c.ensureOutbox()
	if o.association == nil {
		there, back := w.pathLatency(id, c)
		isTab := w.net.CongestionOf(id) == netsim.DCSCTP
		o.association = &association{
			sender:   newSender(isTab, w.net.TabTimeout()),
			receiver: sctpReceiver{ackAt: notDue},
			consent:  newConsent(w.consentRules(id, c, isTab), int64(w.now), int64(there+back)),
			header:   serverHeader,
			wakeAt:   notDue,
		}
		if isTab && w.net.CongestionOf(c.peer) == netsim.DCSCTP {
			o.association.header = tabHeader
		}
	}
	return o.association
}

func (w *World) consentRules(id HostID, c *conn, isTab bool) consentRules {
	switch rtc := w.cfg.WebRTC; {
	case rtc != nil && c.ice == nil && (rtc.Signaling.Has(id) || rtc.Signaling.Has(c.peer)):
		return noConsent
	case isTab:
		return chromiumConsent
	}
	return pionConsent
}

// advanceAssociation sends what the window allows and an acknowledgement that is due, and sets the timer.
func (w *World) advanceAssociation(id HostID, h *host, c *conn) {
	w.sendChunks(id, h, c)
	w.settleAssociation(id, h, c)
}

// sendChunks sends one burst. A tab's begins with any acknowledgement that it was delaying, even if no chunk follows.
func (w *World) sendChunks(id HostID, h *host, c *conn) {
	a := w.ensureAssociation(id, c)
	s := &a.sender
	for n := 0; n < tabBurstPackets || !s.tab; n++ {
		chunks := s.fastRetransmissions(int64(w.now))
		p := wirePacket{header: a.header}
		if chunks == nil {
			if s.tab && a.receiver.ackAt != notDue {
				p.sack = a.receiver.sack()
			}
			p.forward = s.takeForward(int64(w.now))
			chunks = w.fillPacket(id, h, c, packetRoom-p.controlBytes())
		}
		if chunks == nil && p.controlBytes() == 0 {
			return
		}
		if p.sack != nil {
			a.receiver.ackAt = notDue
		}
		if !a.consent.allowsData() { // SCTP is not told, and takes it for a loss
			return
		}
		p.chunks, p.prompt = chunks, s.wantsPromptAck()
		if w.departWire(id, h, c, new(p)) {
			s.markDeparted(chunks)
		}
	}
}

// fillPacket returns the retransmissions, and then the new chunks, that fit a packet and the window.
func (w *World) fillPacket(id HostID, h *host, c *conn, room int) []dataChunk {
	o, a := c.out, c.out.association
	if a.current != nil && a.sender.hasAbandoned(a.current) {
		w.finishMessage(id, h, c)
	}
	chunks, room := a.sender.retransmissions(int64(w.now), room, false)
	for o.hasUnsent() {
		next := a.nextMessage(o)
		body := &w.payloads.list[next.ref]
		rest := len(body.bytes) - a.offset
		bytes, fits := a.sender.nextChunk(rest, room)
		if !fits {
			break
		}
		if a.current == nil {
			a.current = &wireMessage{body: *body, kind: next.kind, tag: next.tag, n: h.n, firstTSN: a.sender.nextTSN(), order: a.ordered}
			h.n++
		}
		chunks = append(chunks, a.sender.add(int64(w.now), dataChunk{message: a.current, bytes: bytes, last: bytes == rest}))
		room -= chunkHeader + bytes
		a.offset += bytes
		o.bytes -= bytes
		w.creditSent(id, h, c, bytes)
		if bytes == rest {
			w.finishMessage(id, h, c)
		}
	}
	return chunks
}

// nextMessage returns the message to which the next new chunk belongs. The outbox must have one.
func (a *association) nextMessage(o *outbox) segment {
	isUnreliable := o.datagrams.isNext(o.list)
	if a.current != nil {
		isUnreliable = a.current.isUnreliable()
	}
	if isUnreliable {
		return o.datagrams.list[0]
	}
	return o.list[0]
}

// finishMessage removes an association's current message from the outbox.
func (w *World) finishMessage(id HostID, h *host, c *conn) {
	o, a := c.out, c.out.association
	if a.current.isUnreliable() {
		w.finishDatagram(id, h, c, len(a.current.body.bytes)-a.offset)
	} else {
		w.releaseSegment(o.list[0])
		o.list = popFront(o.list)
		o.datagrams.hasTurn = true
		a.ordered++
	}
	a.current, a.offset = nil, 0
}

// settleAssociation ends each event of an association. It sends an acknowledgement that is due, and sets the timer.
func (w *World) settleAssociation(id HostID, h *host, c *conn) {
	a, now := c.out.association, int64(w.now)
	if a.receiver.ackAt <= now {
		a.receiver.ackAt = notDue
		if a.consent.allowsData() {
			w.departWire(id, h, c, &wirePacket{header: a.header, sack: a.receiver.sack()})
		}
	}
	at := max(now, min(a.sender.timeoutAt, a.sender.probeAt, a.receiver.ackAt, a.consent.nextEvent(), a.givesUpAt()))
	if at < a.wakeAt {
		a.wakeAt = at
		w.schedule(id, id, h.life, entry{at: at, kind: evAssociation, arg: uint32(c.own)})
	}
}

// givesUpAt returns when retransmissions without progress end the connection. Under ICE they never do.
func (a *association) givesUpAt() int64 {
	if a.consent.rules != noConsent || len(a.sender.outstanding) == 0 {
		return notDue
	}
	return a.sender.progressAt + sendTimeout
}

// receiveWire handles a packet for an endpoint.
func (w *World) receiveWire(id HostID, h *host, c *conn, p *wirePacket) {
	a, now := w.ensureAssociation(id, c), int64(w.now)
	a.consent.heardAt = now
	switch p.stun {
	case stunCheck:
		w.departWire(id, h, c, &wirePacket{stun: stunAnswer, checkedAt: p.checkedAt})
	case stunAnswer:
		a.consent.answered(now, p.checkedAt)
	}
	if p.sack != nil { // it precedes the packet's chunks
		a.sender.takeSack(now, p.sack, c.out.hasUnsent())
		w.sendChunks(id, h, c)
	}
	complete, duplicates := a.receiver.receive(now, p)
	if duplicates > 0 {
		w.count(0, CountDuplicates, int64(duplicates))
	}
	for _, m := range complete {
		w.queueMessage(id, h, c, m)
	}
	w.settleAssociation(id, h, c)
	if c.state == connClosing && c.out.isFinished() {
		w.freeEndpoint(h, c)
	}
}

// queueMessage makes a complete message the host's next event. It has a key of its own, since a packet may complete several.
func (w *World) queueMessage(id HostID, h *host, c *conn, m *wireMessage) {
	e := entry{at: int64(w.now), src: uint32(c.peer), n: m.n, to: uint32(id), arg: uint32(c.own), life: uint16(h.life), kind: m.kind | pastDownlink, tag: m.tag}
	if m.kind <= evSegment {
		e.ref = w.payloads.adopt(m.body)
		if w.tap != nil {
			w.tapReassembly(id, c, m)
		}
	}
	w.ledger.Classes[m.body.class].Sent.add(len(m.body.bytes))
	w.queue.push(&e)
}

// wakeAssociation handles an association's timer.
func (w *World) wakeAssociation(id HostID, h *host, e *entry) {
	c, now := h.endpoint(step.Conn(e.arg)), int64(w.now)
	if c == nil || c.out == nil || c.out.association == nil || c.out.association.wakeAt != now {
		return
	}
	a := c.out.association
	a.wakeAt = notDue
	switch {
	case a.consent.expiresAt() <= now:
		if c.state == connOpen && !c.peerDead() {
			w.count(0, CountConsentLost, 1)
		}
		w.timeOut(id, h, c, e, EndChecksUnanswered)
		return
	case a.givesUpAt() <= now:
		w.timeOut(id, h, c, e, EndUnacknowledged)
		return
	}
	if a.consent.wake(now) {
		w.count(0, CountChecks, 1)
		w.departWire(id, h, c, &wirePacket{stun: stunCheck, checkedAt: now})
	}
	switch {
	case a.sender.timeoutAt <= now:
		w.count(0, CountTimeouts, 1)
		a.sender.timeOut(now)
		w.sendChunks(id, h, c)
	case a.sender.probeAt <= now:
		a.sender.probe()
		w.sendChunks(id, h, c)
	}
	w.settleAssociation(id, h, c)
}

// hasUnsent reports whether a message waits in the outbox of an association.
func (o *outbox) hasUnsent() bool { return len(o.list) > 0 || len(o.datagrams.list) > 0 }

// isFinished reports whether an outbox has nothing left to send or to retransmit.
func (o *outbox) isFinished() bool {
	return o == nil || len(o.list) == 0 && (o.association == nil || len(o.association.sender.outstanding) == 0)
}
