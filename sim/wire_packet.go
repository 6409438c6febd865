package sim

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Sizes in bytes, above UDP.
const (
	serverHeader = 37 + 12 // a record of DTLS 1.2 with AES-GCM, and SCTP's common header
	tabHeader    = 22 + 12 // the same with DTLS 1.3, which two tabs agree on
	chunkHeader  = 16      // of a DATA chunk, and of a SACK without gaps
	gapBytes     = 4
	forwardBytes = 8                                 // a FORWARD TSN chunk
	packetRoom   = chunkHeader + netsim.SegmentBytes // for the chunks of one packet

	checkBytes  = 96 // a STUN request with ICE's attributes, an HMAC and a checksum
	answerBytes = 64
)

// wirePacket is a UDP packet of an association. It and its messages never change once sent, so shards can share them.
type wirePacket struct {
	header int // serverHeader or tabHeader
	chunks []dataChunk
	sack   *sack
	prompt bool // it asks for an acknowledgement without delay (RFC 7053)

	forward uint64 // if not 0, the receiver is to wait for no earlier chunk than this (RFC 3758)

	stun      stunKind // if set, it has nothing of the above
	checkedAt int64    // when the check was sent, which stands for its transaction id
}

type stunKind uint8

const (
	noSTUN stunKind = iota
	stunCheck
	stunAnswer
)

// wireMessage is a message of either channel, or the confirmation or close on the reliable one.
type wireMessage struct {
	body payload
	kind entryKind
	tag  uint8
	n    uint32 // from the sender's event counter, for the key of the delivery

	firstTSN uint64 // its chunks have consecutive numbers
	order    uint64 // number of reliable messages before it
}

func (m *wireMessage) isUnreliable() bool { return m.kind == evPacket }

// dataChunk is a part of a message.
type dataChunk struct {
	message   *wireMessage
	tsn       uint64 // its number in the association, from 0
	bytes     int
	last      bool // of its message
	again     bool // it is a retransmission
	duplicate bool // for observers only: an earlier copy has got as far as the receiver's downlink
}

func (x dataChunk) isWholeDatagram() bool {
	return x.message.isUnreliable() && x.bytes == len(x.message.body.bytes)
}

// sack reports which chunks have arrived.
type sack struct {
	next   uint64     // all earlier chunks have arrived
	blocks []tsnRange // later ones that have, ascending
}

type tsnRange struct{ begin, end uint64 }

func (s *sack) size() int {
	if s == nil {
		return 0
	}
	return chunkHeader + gapBytes*len(s.blocks)
}

// controlBytes returns the size of the chunks that are not data.
func (p *wirePacket) controlBytes() int {
	if p.forward != 0 {
		return p.sack.size() + forwardBytes
	}
	return p.sack.size()
}

func (p *wirePacket) size() int {
	switch p.stun {
	case stunCheck:
		return checkBytes
	case stunAnswer:
		return answerBytes
	}
	size := p.header + p.controlBytes()
	for i := range p.chunks {
		size += chunkHeader + p.chunks[i].bytes
	}
	return size
}

// wireTable holds the packets to which queue entries refer.
type wireTable struct {
	list []*wirePacket
	free []uint32
}

func (t *wireTable) put(p *wirePacket) (ref uint32) {
	if n := len(t.free); n > 0 {
		ref, t.free = t.free[n-1], t.free[:n-1]
		t.list[ref] = p
		return ref
	}
	t.list = append(t.list, p)
	return uint32(len(t.list) - 1)
}

func (t *wireTable) take(ref uint32) *wirePacket {
	p := t.list[ref]
	t.list[ref] = nil
	t.free = append(t.free, ref)
	return p
}

// departWire passes a packet to the network, and reports whether it will reach the receiver's downlink.
func (w *World) departWire(id HostID, h *host, c *conn, p *wirePacket) bool {
	mayBeDoubled := slices.ContainsFunc(p.chunks, dataChunk.isWholeDatagram)
	w.buf = w.depart(h, c, netsim.Packet{From: id, To: c.peer, N: c.n, Size: p.size(), Reliable: !mayBeDoubled, Bare: true})
	c.n++
	a := &w.buf[0]
	if mayBeDoubled && a.Lost == netsim.Kept && a.Bit >= 0 {
		a.Lost = netsim.Corrupted
	}
	if w.tap != nil {
		w.tapWireDeparture(id, c.peer, p, a)
	}
	if a.Bent != 0 || a.Cause != 0 {
		w.countRuleEffects(a)
	}
	if a.Lost != netsim.Kept {
		w.countWireLost(p, a.Lost)
		return false
	}
	at := int64(a.At)
	if p.stun == noSTUN { // jitter is sampled for each packet, and would reorder every burst, which real paths do not
		at = max(at, c.lastAt)
		c.lastAt = at
	}
	w.schedule(id, c.peer, uint32(c.peerLife), entry{at: at, kind: evWire, arg: uint32(c.peerConn), ref: w.wire.put(p)})
	for i := 1; i < len(w.buf); i++ {
		w.doubleDatagrams(id, c, p, &w.buf[i])
	}
	return true
}

// doubleDatagrams delivers the short unreliable messages of a packet again, which the network has duplicated. SCTP would discard
// the copy, but step.Unreliable allows it, and a fault that duplicates packets is meant to test that.
func (w *World) doubleDatagrams(id HostID, c *conn, p *wirePacket, a *netsim.Arrival) {
	if a.Bent != 0 || a.Cause != 0 {
		w.countRuleEffects(a)
	}
	for _, x := range p.chunks {
		if m := x.message; x.isWholeDatagram() && a.Lost == netsim.Kept {
			w.ledger.Classes[m.body.class].Doubled.add(x.bytes)
			w.schedule(id, c.peer, uint32(c.peerLife), entry{at: int64(a.At), kind: evPacket, arg: uint32(c.peerConn), ref: w.payloads.adopt(m.body), tag: m.tag})
		}
	}
}

// arriveWire handles a packet that reaches its host's downlink, and again when it has passed.
func (w *World) arriveWire(id HostID, h *host, e *entry) {
	if w.downlinks && e.kind&pastDownlink == 0 && !w.passWire(id, e) {
		return
	}
	p := w.wire.take(e.ref)
	if !h.up || uint16(h.life) != e.life {
		if len(p.chunks) > 0 {
			w.schedulePeerDown(id, HostID(e.src), e.arg, e.life)
		}
		w.ledger.causes[w.crashCause(h)].lost[netsim.Down]++
		w.discardWire(e, p, netsim.Down, LostHostDown, w.crashCause(h))
		return
	}
	c := h.endpoint(step.Conn(e.arg))
	if c != nil && c.state != connEnded {
		w.receiveWire(id, h, c, p)
		return
	}
	if c == nil && len(p.chunks) > 0 && p.chunks[0].message.kind == evConfirm {
		w.resetHandshake(id, e)
	}
	w.discardWire(e, p, netsim.Down, LostConnClosed, 0)
}

// passWire queues a packet on a downlink, and reports whether it has passed already.
func (w *World) passWire(id HostID, e *entry) bool {
	p := w.wire.list[e.ref]
	end, fits := w.net.ArriveBare(w.now, id, p.size())
	if !fits {
		w.count(0, CountDownlinkDrops, 1)
		w.discardWire(e, w.wire.take(e.ref), netsim.QueueFull, LostInFullDownlink, 0)
		return false
	}
	if w.tap != nil {
		w.tapWirePassage(LinkPassage{From: HostID(e.src), To: id, Downlink: true, End: end, Occupied: w.net.BareTime(id, p.size())}, p)
	}
	if end > w.now {
		e.at, e.kind = int64(end), e.kind|pastDownlink
		w.queue.push(e)
	}
	return end <= w.now
}

// discardWire accounts for a packet that has reached its host in vain.
func (w *World) discardWire(e *entry, p *wirePacket, why netsim.Reason, cause LossCause, fault int) {
	w.countWireLost(p, why)
	if w.tap != nil {
		w.tapWireLoss(PacketLoss{From: HostID(e.src), To: HostID(e.to), Cause: cause, Fault: fault}, p)
	}
}

// countWireLost counts each chunk of a lost packet in the class of its message, or a packet without chunks as a control packet.
// Of the packets that arrive, the classes count only the messages.
func (w *World) countWireLost(p *wirePacket, why netsim.Reason) {
	lose := func(class uint8, bytes int) {
		w.ledger.Classes[class].Sent.add(bytes)
		w.ledger.Classes[class].Lost[why].add(bytes)
	}
	for _, x := range p.chunks {
		lose(x.message.body.class, x.bytes)
	}
	if len(p.chunks) == 0 {
		lose(w.controlClass, 0)
	}
}

// dropAtFullDownlink discards a packet from outside the associations if the downlink has no room, and reports whether it did.
func (w *World) dropAtFullDownlink(id HostID, e *entry) bool {
	body := w.payloads.of(e)
	if !w.net.DownlinkIsFull(w.now, id, len(body.bytes)+w.net.HeaderBytes(len(body.bytes))) {
		return false
	}
	if w.tap != nil {
		w.tapLoss(HostID(e.src), id, body.serial, LostInFullDownlink, 0)
	}
	w.count(0, CountDownlinkDrops, 1)
	w.ledger.Classes[body.class].Lost[netsim.QueueFull].add(len(body.bytes))
	w.payloads.drop(e)
	return true
}
