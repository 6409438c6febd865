package sim

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// conn is one endpoint of a connection, owned by its host. Endpoints identify each other by (host, boot number,
// connection number). The handshake has three packets: the dialer's open, the acceptor's answer, which brings the
// dialer's endpoint up, and the dialer's confirmation, which brings the acceptor's up after 1.5 round trips. The
// confirmation and the close travel on the reliable channel, in order with its data.
type conn struct {
	lastAt   int64 // arrival time of the last reliable packet, to keep order; while dialing, the start time
	out      *outbox
	ice      *iceSession // nil if the plain handshake was used
	own      step.Conn
	peer     HostID
	peerConn step.Conn
	n        uint32 // packet sequence number, from a per-connection start; in a free entry, the next free entry
	credit   uint32 // bytes sent since the last Drained; while dialing, the number of open packets sent
	peerLife uint16
	state    connState
	draining uint8 // pending Drained inputs; each represents SendCredit bytes still queued in the uplink
}

type connState uint8

const (
	connFree    connState = iota
	connDialing           // sending open packets
	connHalf              // answered, but not yet confirmed
	connOpen
	connEnded   // terminated, but the process has not yet been notified
	connClosing // closed by the process; earlier data is still being retransmitted
)

// An element of host.slot holds these flags and an index into host.conns.
const (
	slotOpen    = 1 << 31 // the endpoint accepts packets
	slotVisible = 1 << 30 // the process may receive inputs for it: it is open or ended
	slotIndex   = slotVisible - 1
)

// outbox is an endpoint's retransmission queue: a lost packet, and those queued behind it. With a stream, it holds the
// messages that wait for the window too, and bytes counts only what has never been sent.
type outbox struct {
	list     []segment
	bytes    int
	since    int64 // when retransmission began or last made progress
	rto      int64
	retryGen uint32  // generation of the retry timer; a stale timer is ignored
	peerDead bool    // the peer has crashed, which only a timeout will reveal
	early    []entry // unreliable packets that arrived before the confirmation
	stream   *stream // nil without congestion control

	association *association // replaces stream under netsim.Config.Packets

	datagrams datagramQueue // their unsent bytes count in bytes
	ackAt     int64         // see sharesAck
}

// segment is a packet of the reliable channel, or an unreliable message that waits for the window.
type segment struct {
	ref  uint32
	kind entryKind
	tag  uint8
}

const (
	minRTO      = int64(200 * time.Millisecond)
	maxRTO      = int64(4 * time.Second)
	retryDial   = 1 << 31 // marks the generation of an evRetry as belonging to a dial; the others are smaller
	dialTimeout = int64(10 * time.Second)
	sendTimeout = int64(30 * time.Second)
)

// endpoint returns the endpoint with the given number, or nil if it no longer exists.
func (h *host) endpoint(c step.Conn) *conn {
	if i := uint32(c) - 1; i < uint32(len(h.conns)) && h.conns[i].own == c && h.conns[i].state != connFree {
		return &h.conns[i] // fast path: this is its index unless entries have been reused
	}
	if uint64(c) >= uint64(len(h.slot)) {
		return nil
	}
	if index := h.slot[c] & slotIndex; index != 0 {
		return &h.conns[index-1]
	}
	return nil
}

// isOpen reports whether a connection is open. In the common case that no connection has ever closed, it needs no
// lookup.
func (h *host) isOpen(c uint32) bool {
	return c < uint32(h.nextConn) && h.opens == uint32(h.nextConn)-1 && c != 0 || int(c) < len(h.slot) && h.slot[c]&slotOpen != 0
}

// newEndpoint allocates an endpoint.
func (h *host) newEndpoint(own step.Conn, peer HostID, state connState) *conn {
	if int(own) >= len(h.slot) {
		if h.slot == nil {
			h.slot = make([]uint32, 0, 10)
		}
		for len(h.slot) <= int(own) {
			h.slot = append(h.slot, 0)
		}
	}
	index := h.free
	if index != 0 {
		h.free = h.conns[index-1].n
	} else {
		if h.conns == nil {
			h.conns = make([]conn, 0, 8)
		}
		h.conns = append(h.conns, conn{})
		index = uint32(len(h.conns))
	}
	h.slot[own] = index
	c := &h.conns[index-1]
	*c = conn{own: own, peer: peer, state: state, n: h.initialSeq(peer)}
	return c
}

// initialSeq returns the first packet sequence number for a new connection to a peer. Sequence numbers seed the
// network's random decisions, so reusing them would make a lost dial be lost again forever. Overlap between two ranges
// is unlikely and harmless.
func (h *host) initialSeq(peer HostID) uint32 {
	const spread = 0x9e3779b1 // 2^32 divided by the golden ratio
	for i := range h.links {
		if h.links[i].peer == peer {
			h.links[i].opened++
			return h.links[i].opened * spread
		}
	}
	if h.links == nil {
		h.links = make([]link, 0, 8)
	}
	h.links = append(h.links, link{peer: peer})
	return 0
}

// setState changes an endpoint's state, and updates the flags that packet delivery reads.
func (h *host) setState(c *conn, s connState) {
	if c.state == connOpen {
		h.opens--
	}
	if s == connOpen {
		h.opens++
	}
	c.state = s
	flags := uint32(0)
	switch s {
	case connOpen:
		flags = slotOpen | slotVisible
	case connEnded:
		flags = slotVisible
	}
	h.slot[c.own] = h.slot[c.own]&slotIndex | flags
}

// dropOutbox discards an endpoint's retransmission queue and the packets that were waiting for it to open.
func (w *World) dropOutbox(h *host, c *conn) {
	if c.out == nil {
		return
	}
	if w.tap != nil {
		w.tapUnsent(w.tap.ids[h], c)
	}
	for _, p := range c.out.list {
		w.releaseSegment(p)
	}
	for _, p := range c.out.datagrams.list {
		w.releaseSegment(p)
	}
	for i := range c.out.early {
		w.countLost(&c.out.early[i], netsim.Down, 0)
	}
	c.out = nil
}

// freeEndpoint removes an endpoint and puts its entry on the free list.
func (w *World) freeEndpoint(h *host, c *conn) {
	if c.ice != nil {
		w.releaseCircuit(h, c)
		h.ensureExtra().closedAt = append(h.ensureExtra().closedAt, w.now)
	}
	w.dropOutbox(h, c)
	if c.state == connOpen {
		h.opens--
	}
	index := h.slot[c.own] & slotIndex
	h.slot[c.own] = 0
	c.state, c.n = connFree, h.free
	h.free = index
}

func (c *conn) ensureOutbox() *outbox {
	if c.out == nil {
		c.out = &outbox{}
	}
	return c.out
}

// send executes a Send effect. It takes ownership of ref.
func (w *World) send(id HostID, h *host, s *step.Send, ref uint32, tag uint8) {
	c := h.endpoint(s.Conn)
	if w.tap != nil {
		ref = w.tapSend(id, c, s, ref)
	}
	if c == nil || c.state != connOpen && c.state != connDialing || c.state == connDialing && s.Channel == step.Unreliable {
		w.tapRefusal(id, c, ref, LostNoConn)
		w.payloads.release(ref) // no usable connection: drop the packet
		return
	}
	waiting := int(c.draining) * step.SendCredit
	if c.out != nil {
		waiting += c.out.bytes
	}
	if len(s.Bytes) > w.maxMessage() || waiting > 0 && waiting+len(s.Bytes) > step.SendLimit {
		w.tapRefusal(id, c, ref, LostToOverflow)
		w.payloads.release(ref)
		w.overflow(id, h, c)
		return
	}
	if s.Channel == step.Reliable {
		w.sendReliable(id, h, c, segment{ref, evSegment, tag})
		return
	}
	switch {
	case w.congestion == netsim.NoCongestion:
		w.transmitPlain(id, h, c, ref, tag)
	case w.net.SharedWindow():
		w.sendDatagram(id, h, c, segment{ref, evPacket, tag})
		return
	default:
		w.transmit(id, h, c, entry{kind: evPacket, arg: uint32(c.peerConn), life: c.peerLife, ref: ref, tag: tag}, false)
	}
	w.creditSent(id, h, c, len(s.Bytes))
}

// maxMessage returns the size above which a message breaks its connection. Under WebRTC it is Chromium's limit.
func (w *World) maxMessage() int {
	if w.cfg.WebRTC != nil {
		return 256 << 10
	}
	return step.SendLimit
}

// overflow terminates an endpoint whose send buffer is full, or that was given too large a message.
func (w *World) overflow(id HostID, h *host, c *conn) {
	w.blame(id, h, c, endCause{cause: EndOverflow, origin: id})
	if c.state == connOpen {
		w.notifyPeer(id, h, c, step.Closed)
	}
	w.schedule(id, id, h.life, entry{at: int64(w.now), kind: evDown, arg: uint32(c.own), tag: uint8(step.Overflow)})
	w.markEnded(h, c)
}

// markEnded terminates an endpoint. The caller notifies the process.
func (w *World) markEnded(h *host, c *conn) {
	w.dropOutbox(h, c)
	h.setState(c, connEnded)
}

// notifyPeer informs the other endpoint that the connection has ended. The notice takes the link's latency, but crosses
// any partition, because the peer's own keep-alive would detect the failure.
func (w *World) notifyPeer(id HostID, h *host, c *conn, reason step.DownReason) {
	w.schedule(id, c.peer, uint32(c.peerLife), entry{at: int64(w.now + w.net.Latency(id, c.peer)), kind: evGone, arg: uint32(c.peerConn), tag: uint8(reason)})
}

// closeConn executes a Close effect.
func (w *World) closeConn(id HostID, h *host, own step.Conn) {
	c := h.endpoint(own)
	if c == nil || c.state == connClosing {
		return
	}
	switch c.state {
	case connOpen:
		h.setState(c, connClosing)
		w.sendReliable(id, h, c, segment{0, evClose, 0})
		if c.out.isFinished() {
			w.freeEndpoint(h, c)
		}
	default: // if dialing, the acceptor gets no confirmation; if ended, the process gets no ConnDown
		w.freeEndpoint(h, c)
	}
}
