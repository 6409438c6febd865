package sim

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Relay is a host that, while it is up, forwards packets between hosts that have no direct path (TURN, RFC 8656;
// NET-3). As in a browser, it is invisible to processes. Its limits are modelled on libp2p's circuit relay v2, and 0
// means no limit. A connection that reaches its time or byte limit ends as Closed.
type Relay struct {
	Host     HostID        `yaml:"-"`
	Circuits int           `yaml:"circuits,omitempty"`           // limit on concurrent connections; 0 means no limit
	Time     time.Duration `yaml:"time,omitempty"`               // limit on the duration of a connection; 0 means no limit
	Bytes    int           `yaml:"bytes,omitempty" unit:"bytes"` // limit on the bytes of a connection in each direction; 0 means no limit
}

// circuit is an allocation on a relay, identified by the dialer's endpoint. If the dialer crashes, the circuit is held
// until it expires.
type circuit struct {
	host  HostID
	conn  uint32
	life  uint16
	since time.Duration
}

// isFrom reports whether the entry comes from the endpoint that owns the circuit.
func (e *entry) isFrom(c circuit) bool {
	return c.host == HostID(e.src) && c.conn == e.arg && c.life == e.life
}

// relay returns the relay on a host, or nil.
func (c *WebRTC) relay(h HostID) *Relay {
	if i := slices.IndexFunc(c.Relays, func(r Relay) bool { return r.Host == h }); i >= 0 {
		return &c.Relays[i]
	}
	return nil
}

// relayed returns the relay that carries the endpoint's packets, or nil.
func (c *conn) relayed() *Relay {
	if c.ice == nil {
		return nil
	}
	return c.ice.via
}

// requestCircuit asks the next relay for a circuit. After each relay has been asked twice, the dial fails in the same
// way as unanswered connectivity checks.
func (w *World) requestCircuit(id HostID, h *host, c *conn) {
	w.releaseCircuit(h, c)
	relays, s := w.cfg.WebRTC.Relays, c.ice
	if int(c.credit) == 2*len(relays) {
		s.deadline = max(int64(w.now), s.deadline-int64(SetupMax-Undetected))
		w.scheduleSetupRetry(id, h, c, int64(Undetected))
		return
	}
	s.requested = &relays[(uint32(id)+uint32(c.own)+c.credit)%uint32(len(relays))]
	c.credit++
	link := conn{peer: s.requested.Host, n: uint32(w.now) + uint32(c.own)}
	w.transmit(id, h, &link, entry{kind: evAllocate, arg: uint32(c.own), life: uint16(h.life)}, false)
	w.scheduleSetupRetry(id, h, c, w.initialRTO(id, &link))
}

// releaseCircuit releases the circuit that an endpoint has requested, if any.
func (w *World) releaseCircuit(h *host, c *conn) {
	if s := c.ice; s.requested != nil {
		w.schedule(s.dialer, s.requested.Host, h.life, entry{at: int64(w.now + w.net.Latency(s.dialer, s.requested.Host)), kind: evReleaseCircuit, arg: uint32(c.own)})
		s.requested = nil
	}
}

// grantCircuit handles a circuit request at a relay, and reports whether it is granted.
func (w *World) grantCircuit(id HostID, h *host, e *entry) bool {
	r, x := w.cfg.WebRTC.relay(id), h.ensureExtra()
	if slices.ContainsFunc(x.circuits, e.isFrom) {
		return true
	}
	if r.Circuits > 0 && len(x.circuits) >= r.Circuits {
		w.count(0, "circuits refused", 1)
		return false
	}
	x.circuits = append(x.circuits, circuit{HostID(e.src), e.arg, e.life, w.now})
	if r.Time > 0 {
		w.schedule(id, id, h.life, entry{at: saturatingAdd(w.now, r.Time), kind: evCircuitExpiry})
	}
	return true
}

// revokeCircuits ends a relay's circuits that are at least age old, and returns their number.
func (w *World) revokeCircuits(id HostID, x *hostExtra, age time.Duration, reason step.DownReason) (n int64) {
	for ; len(x.circuits) > 0 && w.now-x.circuits[0].since >= age; x.circuits = x.circuits[1:] {
		c := x.circuits[0]
		w.schedule(id, c.host, uint32(c.life), entry{at: int64(w.now + w.net.Latency(id, c.host)), kind: evRevoked, arg: c.conn, tag: uint8(reason)})
		n++
	}
	return n
}

// onCircuitEnd handles the release or expiry of a circuit at the relay, or its revocation at an endpoint.
func (w *World) onCircuitEnd(id HostID, h *host, e *entry) {
	switch x := h.ensureExtra(); {
	case e.kind == evReleaseCircuit:
		x.circuits = slices.DeleteFunc(x.circuits, e.isFrom)
	case e.kind == evCircuitExpiry:
		w.count(0, "circuits out of time", w.revokeCircuits(id, x, w.cfg.WebRTC.relay(id).Time, step.Closed))
	case uint16(h.life) == e.life:
		reason, after := step.DownReason(e.tag), time.Duration(0)
		if reason == step.TimedOut {
			after = Undetected
		}
		c := h.endpoint(step.Conn(e.arg))
		if c != nil && w.sever(id, h, c, reason, after, c.circuitCause(e)) && HostID(e.src) == id {
			w.count(0, "circuits out of bytes", 1)
		}
	}
}

// depart passes an endpoint's packet to the network, directly or through its relay, and returns the arrivals.
func (w *World) depart(h *host, c *conn, p netsim.Packet) []netsim.Arrival {
	r := c.relayed()
	if r == nil {
		return w.net.Depart(w.now, p, w.buf[:0])
	}
	if c.ice.relayedBytes += p.Size; r.Bytes == 0 || c.ice.relayedBytes <= r.Bytes {
		return w.net.DepartVia(w.now, p, r.Host, w.buf[:0])
	}
	at := max(int64(w.now), c.lastAt) // let packets already in flight arrive first
	w.schedule(p.From, p.From, h.life, entry{at: at, kind: evRevoked, arg: uint32(c.own), tag: uint8(step.Closed)})
	return append(w.buf[:0], netsim.Arrival{Lost: netsim.Down})
}
