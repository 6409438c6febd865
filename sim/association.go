package sim

import (
	"slices"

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
// It runs while its process is busy or frozen, as a browser's network thread does. Messages wait in the outbox's list until
// their last chunk has been sent once.
type association struct {
	sender   sctpSender
	receiver sctpReceiver
	consent  consent
	header   int // of its SCTP packets

	current *wireMessage // the outbox's first message, once it has been begun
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
		var bundled *sack
		if chunks == nil {
			if s.tab && a.receiver.ackAt != notDue {
				bundled = a.receiver.sack()
			}
			chunks = w.fillPacket(id, h, c, packetRoom-bundled.size())
		}
		if chunks == nil && bundled == nil {
			return
		}
		if bundled != nil {
			a.receiver.ackAt = notDue
		}
		if !a.consent.allowsData() { // SCTP is not told, and takes it for a loss
			return
		}
		if w.departWire(id, h, c, &wirePacket{header: a.header, chunks: chunks, sack: bundled, prompt: s.wantsPromptAck()}) {
			s.markDeparted(chunks)
		}
	}
}

// fillPacket returns the retransmissions, and then the new chunks, that fit a packet and the window.
func (w *World) fillPacket(id HostID, h *host, c *conn, room int) []dataChunk {
	o, a := c.out, c.out.association
	chunks, room := a.sender.retransmissions(int64(w.now), room, false)
	for len(o.list) > 0 {
		first := o.list[0]
		body := &w.payloads.list[first.ref]
		rest := len(body.bytes) - a.offset
		bytes, fits := a.sender.nextChunk(rest, room)
		if !fits {
			break
		}
		if a.current == nil {
			a.current = &wireMessage{body: *body, kind: first.kind, tag: first.tag, n: h.n}
			h.n++
		}
		chunks = append(chunks, a.sender.add(int64(w.now), dataChunk{message: a.current, bytes: bytes, last: bytes == rest}))
		room -= chunkHeader + bytes
		a.offset += bytes
		o.bytes -= bytes
		w.creditSent(id, h, c, bytes)
		if bytes == rest {
			a.current, a.offset = nil, 0
			o.list = popFront(o.list)
			w.releaseSegment(first)
		}
	}
	return chunks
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
		a.sender.takeSack(now, p.sack, len(c.out.list) > 0)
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
	if m.kind == evSegment {
		e.ref = w.payloads.alloc()
		w.payloads.list[e.ref] = m.body
		w.payloads.list[e.ref].refs = 1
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

// isFinished reports whether an outbox has nothing left to send or to retransmit.
func (o *outbox) isFinished() bool {
	return o == nil || len(o.list) == 0 && (o.association == nil || len(o.association.sender.outstanding) == 0)
}

// sctpReceiver puts chunks in order, and decides when to acknowledge them (RFC 9260, section 6.2).
type sctpReceiver struct {
	next  uint64      // the first chunk that is missing
	held  []dataChunk // later ones, ascending
	ackAt int64       // notDue if all are acknowledged

	hasData bool // more than the confirmation has arrived
}

// receive takes a packet's chunks. It returns the messages that they complete, and the bytes that had arrived before.
func (r *sctpReceiver) receive(now int64, p *wirePacket) (complete []*wireMessage, duplicates int) {
	if len(p.chunks) == 0 {
		return nil, 0
	}
	isFirst, isSecond, hadGap := !r.hasData, r.ackAt != notDue, len(r.held) > 0
	r.hasData = r.hasData || p.chunks[len(p.chunks)-1].message.kind != evConfirm
	urgent := p.prompt || isFirst || isSecond || hadGap
	for _, x := range p.chunks {
		i, isHeld := slices.BinarySearchFunc(r.held, x.tsn, func(h dataChunk, tsn uint64) int { return int(int64(h.tsn - tsn)) })
		if x.tsn < r.next || isHeld {
			duplicates += x.bytes
			urgent = true
			continue
		}
		r.held = slices.Insert(r.held, i, x)
	}
	for ; len(r.held) > 0 && r.held[0].tsn == r.next; r.next++ {
		if x := r.held[0]; x.last {
			complete = append(complete, x.message)
			urgent = urgent || x.message.kind == evClose // it ends the association, so no timer could send the acknowledgement
		}
		r.held = popFront(r.held)
	}
	r.ackAt = now + ackDelay
	if urgent || len(r.held) > 0 {
		r.ackAt = now
	}
	return complete, duplicates
}

// maxGapBlocks is the most that dcSCTP reports in one acknowledgement.
const maxGapBlocks = 20

func (r *sctpReceiver) sack() *sack {
	s := &sack{next: r.next}
	for _, x := range r.held {
		switch n := len(s.blocks); {
		case n > 0 && s.blocks[n-1].end == x.tsn:
			s.blocks[n-1].end++
		case n == maxGapBlocks:
			return s
		default:
			s.blocks = append(s.blocks, tsnRange{x.tsn, x.tsn + 1})
		}
	}
	return s
}
