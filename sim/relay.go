package sim

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Relay is a host that, while it is up, forwards the packets of those who find no direct path (TURN, RFC 8656; NET-3). As in a
// browser, processes do not see it. Its caps are those of libp2p's circuit relay v2; 0 is none. A connection that meets one is Closed.
type Relay struct {
	Host     HostID        `yaml:"-"`
	Circuits int           `yaml:"circuits,omitempty"` // connections at once
	Time     time.Duration `yaml:"time,omitempty"`     // of one
	Bytes    int           `yaml:"bytes,omitempty"`    // of one, in each direction
}

// circuit is a place at a relay, named by the dialer's end. That of a dialer who crashed is held until its time is up.
type circuit struct {
	host  HostID
	conn  uint32
	life  uint16
	since time.Duration
}

// names tells whether an entry comes from the circuit's end.
func (e *entry) names(c circuit) bool {
	return c.host == HostID(e.src) && c.conn == e.arg && c.life == e.life
}

// relay finds the relay on a host, or nil.
func (c *WebRTC) relay(h HostID) *Relay {
	if i := slices.IndexFunc(c.Relays, func(r Relay) bool { return r.Host == h }); i >= 0 {
		return &c.Relays[i]
	}
	return nil
}

// relayed is the relay that carries an end's packets, or nil.
func (c *conn) relayed() *Relay {
	if c.ice == nil {
		return nil
	}
	return c.ice.via
}

// allocate asks the next relay for a circuit. When each was asked twice, the dial fails as checks do that nobody answers.
func (w *World) allocate(id HostID, h *host, c *conn) {
	w.vacate(h, c)
	relays, s := w.cfg.WebRTC.Relays, c.ice
	if int(c.credit) == 2*len(relays) {
		s.until = max(int64(w.now), s.until-int64(SetupMax-Undetected))
		w.recheckAfter(id, h, c, int64(Undetected))
		return
	}
	s.asked = &relays[(uint32(id)+uint32(c.own)+c.credit)%uint32(len(relays))]
	c.credit++
	link := conn{peer: s.asked.Host, n: uint32(w.now) + uint32(c.own)}
	w.transmit(id, h, &link, entry{kind: evAllocate, arg: uint32(c.own), life: uint16(h.life)}, false)
	w.recheckAfter(id, h, c, w.firstRTO(id, &link))
}

// vacate gives back the circuit that an end asked for, if any.
func (w *World) vacate(h *host, c *conn) {
	if s := c.ice; s.asked != nil {
		w.schedule(s.dialer, s.asked.Host, h.life, entry{at: int64(w.now + w.net.Latency(s.dialer, s.asked.Host)), kind: evVacate, arg: uint32(c.own)})
		s.asked = nil
	}
}

// grant tells whether a relay has a circuit for who asks.
func (w *World) grant(id HostID, h *host, e *entry) bool {
	r, x := w.cfg.WebRTC.relay(id), h.more()
	if slices.ContainsFunc(x.circuits, e.names) {
		return true
	}
	if r.Circuits > 0 && len(x.circuits) >= r.Circuits {
		w.count(0, "circuits refused", 1)
		return false
	}
	x.circuits = append(x.circuits, circuit{HostID(e.src), e.arg, e.life, w.now})
	if r.Time > 0 {
		w.schedule(id, id, h.life, entry{at: later(w.now, r.Time), kind: evLapse})
	}
	return true
}

// revoke ends those circuits of a relay that have lasted so long, and counts them.
func (w *World) revoke(id HostID, x *extra, age time.Duration, reason step.DownReason) (n int64) {
	for ; len(x.circuits) > 0 && w.now-x.circuits[0].since >= age; x.circuits = x.circuits[1:] {
		c := x.circuits[0]
		w.schedule(id, c.host, uint32(c.life), entry{at: int64(w.now + w.net.Latency(id, c.host)), kind: evRevoked, arg: c.conn, tag: uint8(reason)})
		n++
	}
	return n
}

// circuitEnds takes what ends a circuit, at the relay or at an end.
func (w *World) circuitEnds(id HostID, h *host, e *entry) {
	switch x := h.more(); {
	case e.kind == evVacate:
		x.circuits = slices.DeleteFunc(x.circuits, e.names)
	case e.kind == evLapse:
		w.count(0, "circuits out of time", w.revoke(id, x, w.cfg.WebRTC.relay(id).Time, step.Closed))
	case uint16(h.life) == e.life:
		reason, after := step.DownReason(e.tag), time.Duration(0)
		if reason == step.TimedOut {
			after = Undetected
		}
		if c := h.end(step.Conn(e.arg)); c != nil && w.sever(id, h, c, reason, after) && HostID(e.src) == id {
			w.count(0, "circuits out of bytes", 1)
		}
	}
}

// depart decides what becomes of an end's packet, on the path that it has.
func (w *World) depart(h *host, c *conn, p netsim.Packet) []netsim.Arrival {
	r := c.relayed()
	if r == nil {
		return w.net.Depart(w.now, p, w.buf[:0])
	}
	if c.ice.carried += p.Size; r.Bytes == 0 || c.ice.carried <= r.Bytes {
		return w.net.DepartVia(w.now, p, r.Host, w.buf[:0])
	}
	at := max(int64(w.now), c.lastAt) // what is on its way arrives
	w.schedule(p.From, p.From, h.life, entry{at: at, kind: evRevoked, arg: uint32(c.own), tag: uint8(step.Closed)})
	return append(w.buf[:0], netsim.Arrival{Lost: netsim.Down})
}
