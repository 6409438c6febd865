package sim

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// linkTap is the state with which a World reports to Config.Links. Without an observer World.tap is nil, and the callers of
// the methods below test that first wherever they run for each packet.
type linkTap struct {
	observer LinkObserver
	work     WorkObserver // the same, or nil
	ids      map[*host]HostID
	sends    []uint32                // by host
	causes   map[endpointID]endCause // of the endpoints that are ending
}

type endpointID struct {
	host HostID
	life uint16
	conn step.Conn
}

type endCause struct {
	cause  EndCause
	origin HostID
	fault  int
}

// initTap attaches Config.Links, if there is one.
func (w *World) initTap() {
	if w.cfg.Links == nil {
		return
	}
	w.tap = &linkTap{observer: w.cfg.Links, ids: map[*host]HostID{}, sends: make([]uint32, len(w.hosts)), causes: map[endpointID]endCause{}}
	w.tap.work, _ = w.cfg.Links.(WorkObserver)
	for id := range w.hosts {
		w.tap.ids[&w.hosts[id]] = HostID(id)
	}
	w.downlinks = true // so that each arrival passes its downlink, which takes no time without a rate
	w.cfg.Links.Start(&w.cfg)
}

// tapSend reports a Send effect. It exchanges the payload reference for one that belongs to this message alone.
func (w *World) tapSend(id HostID, c *conn, s *step.Send, ref uint32) uint32 {
	w.tap.sends[id]++
	m := LinkMessage{At: w.now, From: id, Serial: w.tap.sends[id], Conn: s.Conn, Channel: s.Channel, Bytes: s.Bytes}
	if c != nil {
		m.To = c.peer
	}
	w.tap.observer.Sent(m)
	ref = w.payloads.withBeginning(ref, 0)
	w.payloads.list[ref].serial = m.Serial
	return ref
}

// tapDeparture reports a packet that depart has just passed to the network, and its loss.
func (w *World) tapDeparture(from, to HostID, serial uint32, size int, again bool, a *netsim.Arrival) {
	if enteredUplink(a) {
		w.tapUplink(LinkPassage{From: from, To: to, Serial: serial, Again: again, Size: size, Header: w.net.HeaderBytes(size)})
	}
	if a.Lost != netsim.Kept {
		w.tapLoss(from, to, serial, lossCauseOf(a), int(a.Cause))
	}
}

func enteredUplink(a *netsim.Arrival) bool {
	return a.Lost != netsim.QueueFull && a.Lost != netsim.Down
}

func lossCauseOf(a *netsim.Arrival) LossCause {
	causes := [...]LossCause{
		netsim.Loss: LostAtRandom, netsim.Cut: LostInCut, netsim.Corrupted: LostToCorruption, netsim.QueueFull: LostInFullQueue, netsim.Down: LostAtRelay,
	}
	return causes[a.Lost]
}

// tapUplink reports the packet that has joined an uplink's queue last.
func (w *World) tapUplink(p LinkPassage) {
	p.At, p.End = w.now, max(w.now, w.net.UplinkFree(p.From))
	p.Occupied = w.net.UplinkTime(p.From, p.Size+p.Header)
	w.tap.observer.Passed(p)
}

// tapDownlink is passDownlink with a report of the message and of its acknowledgements.
func (w *World) tapDownlink(id HostID, h *host, e *entry) time.Duration {
	uplinkFree := w.net.UplinkFree(id)
	end := w.passDownlink(id, h, e)
	body := w.payloads.of(e)
	size := len(body.bytes)
	p := LinkPassage{
		From: HostID(e.src), To: id, Serial: body.serial, Downlink: true, Size: size, Header: w.net.HeaderBytes(size),
		At: w.now, End: max(w.now, end), Occupied: w.net.SegmentsTime(id, size), Conn: step.Conn(e.arg), Channel: step.Reliable, Bytes: body.bytes,
	}
	if w.congestion == netsim.NoCongestion {
		p.Occupied = w.net.DownlinkTime(id, size)
	}
	if e.kind == evPacket {
		p.Channel = step.Unreliable
	}
	w.tap.observer.Passed(p)
	if w.net.UplinkFree(id) != uplinkFree {
		w.tapUplink(LinkPassage{From: id, To: p.From, Ack: true, Header: w.net.AckBytes(size)})
	}
	return end
}

func (w *World) tapLoss(from, to HostID, serial uint32, cause LossCause, fault int) {
	w.tap.observer.Lost(PacketLoss{At: w.now, From: from, To: to, Serial: serial, Cause: cause, Fault: fault})
}

// tapUndelivered reports a packet that has reached its host in vain.
func (w *World) tapUndelivered(e *entry, fault int) {
	h := &w.hosts[e.to]
	kind := e.kind &^ pastDownlink
	isForEarlierBoot := kind <= evSegment && uint16(h.life) != e.life
	cause := LostHostDown
	if h.up && !isForEarlierBoot && kind != evOpen { // a host that is up drops an open packet only while it is frozen
		cause, fault = LostConnClosed, 0
	}
	w.tapLoss(HostID(e.src), HostID(e.to), w.payloads.of(e).serial, cause, fault)
}

// tapUnsent reports the messages of an outbox that is being discarded.
func (w *World) tapUnsent(id HostID, c *conn) {
	if c.out.association != nil {
		w.tapUnacknowledged(id, c)
	}
	for _, p := range slices.Concat(c.out.list, c.out.datagrams.list) {
		if p.kind <= evSegment {
			w.tapLoss(id, c.peer, w.payloads.list[p.ref].serial, LostInSendBuffer, w.cause)
		}
	}
}

// tapRefusal reports a message that send does not accept.
func (w *World) tapRefusal(id HostID, c *conn, ref uint32, cause LossCause) {
	if w.tap == nil {
		return
	}
	var to HostID
	if c != nil {
		to = c.peer
	}
	w.tapLoss(id, to, w.payloads.list[ref].serial, cause, 0)
}

// blameEndpoint notes why an endpoint is going to end. The first cause stays, since later ones follow from it.
func (w *World) blameEndpoint(at endpointID, why endCause) {
	if w.tap == nil {
		return
	}
	if _, known := w.tap.causes[at]; !known {
		w.tap.causes[at] = why
	}
}

// blame is blameEndpoint for both ends of a connection.
func (w *World) blame(id HostID, h *host, c *conn, why endCause) {
	w.blameEndpoint(endpointID{id, uint16(h.life), c.own}, why)
	if c.peerConn != 0 {
		w.blameEndpoint(endpointID{c.peer, c.peerLife, c.peerConn}, why)
	}
}

// timeoutCause returns why an endpoint's retransmission timer has given up.
func (c *conn) timeoutCause() EndCause {
	switch {
	case c.state != connDialing:
		return EndUnacknowledged
	case c.ice != nil && c.ice.trips == 0:
		return EndOfferUnanswered
	}
	return EndDialUnanswered
}

// circuitCause returns the cause for an entry of the kind evRevoked, which the endpoint's own host sends at the limit of bytes.
func (c *conn) circuitCause(e *entry) endCause {
	if r := c.relayed(); r != nil {
		return endCause{cause: EndCircuit, origin: r.Host}
	}
	return endCause{cause: EndCircuit, origin: HostID(e.src)}
}

// tapEnd reports the cause of the ConnDown that a process is about to get.
func (w *World) tapEnd(id HostID, h *host, c *conn, reason step.DownReason) {
	at := endpointID{id, uint16(h.life), c.own}
	why := w.tap.causes[at]
	delete(w.tap.causes, at)
	w.tap.observer.Ended(ConnEnd{At: w.now, Host: id, Peer: c.peer, Conn: c.own, Reason: reason, Cause: why.cause, Origin: why.origin, Fault: why.fault})
}
