// Package packetmatch finds the send that belongs to a packet's arrival. A packet has no id, and a node often sends the same
// bytes again, so the match follows from the connection and the order of its channel.
package packetmatch

import (
	"hash/maphash"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Kinds are the events that Matcher.Track must see.
const Kinds = sim.OnBoot | sim.OnDial | sim.OnConnUp | sim.OnConnDown | sim.OnClose

const (
	maxUnreliable = 1024 // sends that a connection remembers, since nothing says that one was lost
	maxEnds       = 8    // from one host to another; beyond it, the oldest closed one is forgotten
)

// Matcher keeps a value for each send, and returns it at the arrival.
//
// The reliable channel delivers in order, so an arrival belongs to the oldest outstanding send of its bytes. On the unreliable
// channel it belongs to the latest. That is right for lost and duplicated packets, but not for one that an equal one follows
// while it is still on its way.
type Matcher[T any] struct {
	seed   maphash.Seed
	open   map[sim.HostID]map[step.Conn]*end[T]
	toward map[route][]*end[T] // open or closed, the oldest first
}

type route struct{ from, to sim.HostID }

// end is one host's end of a connection.
type end[T any] struct {
	peer           sim.HostID
	dialed, closed bool
	remote         *end[T] // known from the first arrival on
	heard          bool    // it is the remote of another end
	reliable       []send[T]
	unreliable     []send[T]
}

type send[T any] struct {
	hash  uint64
	value T
}

// New returns a matcher that has seen no event.
func New[T any]() *Matcher[T] {
	return &Matcher[T]{seed: maphash.MakeSeed(), open: map[sim.HostID]map[step.Conn]*end[T]{}, toward: map[route][]*end[T]{}}
}

// Track follows the hosts' connections. It ignores events that are not of Kinds.
func (m *Matcher[T]) Track(e *sim.Event) {
	switch e.Kind {
	case sim.OnBoot:
		for _, c := range m.open[e.Host] {
			c.closed = true
		}
		delete(m.open, e.Host)
	case sim.OnDial:
		dial := e.Effect.(*step.Dial)
		m.add(e.Host, dial.Conn, &end[T]{peer: sim.HostOf(dial.Peer), dialed: true})
	case sim.OnConnUp:
		up := e.Input.(*step.ConnUp)
		if m.open[e.Host][up.Conn] == nil {
			m.add(e.Host, up.Conn, &end[T]{peer: sim.HostOf(up.Peer), dialed: up.Dialed})
		}
	case sim.OnConnDown:
		m.close(e.Host, e.Input.(*step.ConnDown).Conn)
	case sim.OnClose:
		m.close(e.Host, e.Effect.(*step.Close).Conn)
	}
}

func (m *Matcher[T]) add(host sim.HostID, conn step.Conn, c *end[T]) {
	if m.open[host] == nil {
		m.open[host] = map[step.Conn]*end[T]{}
	}
	m.open[host][conn] = c
	r := route{host, c.peer}
	ends := m.toward[r]
	oldest := slices.IndexFunc(ends, func(c *end[T]) bool { return c.closed })
	if len(ends) >= maxEnds && oldest >= 0 {
		ends = slices.Delete(ends, oldest, oldest+1)
	}
	m.toward[r] = append(ends, c)
}

// close ends a host's side of a connection. What it has sent may still arrive, but it receives nothing more.
func (m *Matcher[T]) close(host sim.HostID, conn step.Conn) {
	c := m.open[host][conn]
	if c == nil {
		return
	}
	delete(m.open[host], conn)
	c.closed = true
	if c.remote != nil {
		c.remote.reliable, c.remote.unreliable = nil, nil
	}
}

// Sent keeps a value for an event of the kind sim.OnSend.
func (m *Matcher[T]) Sent(e *sim.Event, value T) {
	out := e.Effect.(*step.Send)
	c := m.open[e.Host][out.Conn]
	if c == nil {
		return
	}
	s := send[T]{m.hash(e, out.Bytes), value}
	if out.Channel == step.Reliable {
		c.reliable = append(c.reliable, s)
		return
	}
	if len(c.unreliable) == maxUnreliable {
		c.unreliable = slices.Delete(c.unreliable, 0, maxUnreliable/2)
	}
	c.unreliable = append(c.unreliable, s)
}

// Arrived returns the value of the send for an event of the kind sim.OnPacket. There is none for a packet that the
// network has corrupted or a fault has injected.
func (m *Matcher[T]) Arrived(e *sim.Event) (value T, found bool) {
	in := e.Input.(*step.Packet)
	c := m.open[e.Host][in.Conn]
	if c == nil {
		return value, false
	}
	hash := m.hash(e, in.Bytes)
	if c.remote != nil {
		if value, found = c.remote.take(in.Channel, hash); found {
			return value, true
		}
	}
	for _, remote := range slices.Backward(m.toward[route{c.peer, e.Host}]) {
		if remote.heard || remote.dialed == c.dialed {
			continue
		}
		if value, found = remote.take(in.Channel, hash); found {
			c.pairWith(remote)
			return value, true
		}
	}
	return value, false
}

// pairWith notes the other end. It replaces an earlier one, which equal greetings on two connections can suggest wrongly.
func (c *end[T]) pairWith(remote *end[T]) {
	if c.remote != nil {
		c.remote.heard = false
	}
	c.remote = remote
	remote.heard = true
}

// take returns the value of the send that a packet from this end belongs to.
func (c *end[T]) take(channel step.Channel, hash uint64) (value T, found bool) {
	if channel != step.Reliable {
		for _, s := range slices.Backward(c.unreliable) {
			if s.hash == hash {
				return s.value, true // it stays, for a duplicate
			}
		}
		return value, false
	}
	i := slices.IndexFunc(c.reliable, func(s send[T]) bool { return s.hash == hash })
	if i < 0 {
		return value, false
	}
	value = c.reliable[i].value
	c.reliable = c.reliable[i+1:]
	return value, true
}

// hash uses the engine's hash of a message. The events of a recording have none.
func (m *Matcher[T]) hash(e *sim.Event, message []byte) uint64 {
	if e.MessageHash != 0 {
		return e.MessageHash
	}
	return maphash.Bytes(m.seed, message)
}
