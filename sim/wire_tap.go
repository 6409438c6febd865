package sim

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// tapWireDeparture is tapDeparture for a packet of an association.
func (w *World) tapWireDeparture(from, to HostID, p *wirePacket, a *netsim.Arrival) {
	if enteredUplink(a) {
		occupied := w.net.UplinkTime(from, p.size()+w.net.BareHeader())
		w.tapWirePassage(LinkPassage{From: from, To: to, End: max(w.now, w.net.UplinkFree(from)), Occupied: occupied}, p)
	}
	if a.Lost != netsim.Kept {
		w.tapWireLoss(PacketLoss{From: from, To: to, Cause: lossCauseOf(a), Fault: int(a.Cause)}, p)
	}
}

// tapWirePassage reports a packet as one passage for each of its parts. whole has the hosts, the link and the packet's times.
func (w *World) tapWirePassage(whole LinkPassage, p *wirePacket) {
	total := p.size() + w.net.BareHeader()
	whole.At, whole.Part = w.now, true
	begin, reported := whole.End-whole.Occupied, 0
	timeOf := func(bytes int) time.Duration { return whole.Occupied * time.Duration(bytes) / time.Duration(total) }
	shared := p.header + w.net.BareHeader() // counts for the first chunk
	report := func(part LinkPassage) {
		before := timeOf(reported)
		reported += part.Size + part.Header
		part.End, part.Occupied = begin+timeOf(reported), timeOf(reported)-before
		w.tap.observer.Passed(part)
	}
	for _, x := range p.chunks {
		part := whole
		part.Serial, part.Size, part.Header = x.message.body.serial, x.bytes, chunkHeader+shared
		part.Again = x.again && (x.duplicate || !whole.Downlink)
		shared = 0
		report(part)
	}
	if reported < total {
		whole.Ack, whole.Check, whole.Header = p.controlBytes() > 0, p.stun != noSTUN, total-reported
		report(whole)
	}
}

// tapWireLoss reports the loss of each chunk of a packet, or of a packet without chunks.
func (w *World) tapWireLoss(l PacketLoss, p *wirePacket) {
	l.At, l.Part = w.now, true
	for _, x := range p.chunks {
		l.Serial = x.message.body.serial
		w.tap.observer.Lost(l)
	}
	if len(p.chunks) == 0 {
		l.Ack, l.Check = p.controlBytes() > 0, p.stun != noSTUN
		w.tap.observer.Lost(l)
	}
}

func (w *World) tapReassembly(id HostID, c *conn, m *wireMessage) {
	if o, ok := w.tap.observer.(ReassemblyObserver); ok {
		channel := step.Reliable
		if m.isUnreliable() {
			channel = step.Unreliable
		}
		o.Reassembled(LinkMessage{At: w.now, From: c.peer, To: id, Serial: m.body.serial, Conn: c.own, Channel: channel, Bytes: m.body.bytes})
	}
}

// tapUnacknowledged reports the messages that an association has sent, but can no longer retransmit.
func (w *World) tapUnacknowledged(id HostID, c *conn) {
	for _, x := range c.out.association.sender.outstanding {
		if x.last && x.message.kind == evSegment {
			w.tap.observer.Lost(PacketLoss{At: w.now, From: id, To: c.peer, Serial: x.message.body.serial, Cause: LostInSendBuffer, Fault: w.cause, Part: true})
		}
	}
}
