package model

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// ConnEvents are the events that a checker which asks for connections must pass to Connections.Record.
const ConnEvents = sim.OnBoot | sim.OnCrash | sim.OnDial | sim.OnConnUp | sim.OnConnDown | sim.OnClose

// Conn is a connection as one of its two hosts sees it.
type Conn struct {
	ID     step.Conn
	Peer   sim.HostID
	Up     bool  // false while it is being dialled
	Dialed bool  // by this host
	flow   *flow // nil unless it is up between honest hosts
	states []any // see StateOf

	peerID step.Conn // the peer's id for it, as far as Stalls has seen; 0 before the first message

	DialedAt time.Duration
	Opened   sim.Key // the step in which it came up
}

// Connections holds the connections that exist now, for all checkers of a run.
type Connections struct {
	Stalls *Stalls
	Frames Frames
	hosts  []hostConns
	last   eventKey
	lastID step.Conn
	change ConnChange // of the last event
	recent connLookup // every checker looks up the connection of the same packet
}

// connLookup is a call of Connections.Get with its result. The zero value is valid, since no host has the number 0.
type connLookup struct {
	host sim.HostID
	id   step.Conn
	conn *Conn
}

// hostConns lists a host's connections by id. The ids stand apart, so that a lookup for a packet reads little memory.
type hostConns struct {
	ids   []step.Conn
	conns []*Conn
}

// ConnChange is what an event did to the connections of its host.
type ConnChange struct {
	Opened *Conn   // the one that came up, or nil
	Ended  []*Conn // also those that never came up; all of them at a crash
}

// NewConnections returns the connections of a run that has not begun.
func NewConnections(t *truth.Truth) *Connections {
	c := &Connections{hosts: make([]hostConns, len(t.Hosts)+1)}
	c.Stalls = newStalls(t, c)
	return c
}

// Record records an event, unless another checker has already passed it, and returns its change.
func (t *Connections) Record(e *sim.Event) ConnChange {
	if e.Kind&ConnEvents == 0 {
		return ConnChange{}
	}
	key, id := keyOf(e), connOf(e)
	if key != t.last || id != t.lastID {
		t.last, t.lastID = key, id
		t.recent = connLookup{}
		t.change = t.hosts[e.Host].apply(e, id)
		t.Stalls.follow(e, t.change)
	}
	return t.change
}

// connOf returns the connection that an event begins or ends, or 0.
func connOf(e *sim.Event) step.Conn {
	switch e.Kind {
	case sim.OnDial:
		return e.Effect.(*step.Dial).Conn
	case sim.OnConnUp:
		return e.Input.(*step.ConnUp).Conn
	case sim.OnConnDown, sim.OnClose:
		return decode.EndedConn(e)
	}
	return 0
}

func (h *hostConns) apply(e *sim.Event, id step.Conn) (change ConnChange) {
	i, exists := slices.BinarySearch(h.ids, id)
	if !exists && e.Kind&(sim.OnDial|sim.OnConnUp) != 0 {
		h.ids = slices.Insert(h.ids, i, id)
		h.conns = slices.Insert(h.conns, i, &Conn{ID: id})
	}
	switch {
	case e.Kind == sim.OnDial:
		c := h.conns[i]
		c.Peer, c.Dialed, c.DialedAt = sim.HostOf(e.Effect.(*step.Dial).Peer), true, e.Key.At
	case e.Kind == sim.OnConnUp:
		c, in := h.conns[i], e.Input.(*step.ConnUp)
		c.Peer, c.Up, c.Opened = sim.HostOf(in.Peer), true, e.Key
		c.Dialed = c.Dialed || in.Dialed
		change.Opened = c
	case e.Kind == sim.OnBoot, e.Kind == sim.OnCrash:
		change.Ended = h.conns
		*h = hostConns{}
	case exists:
		change.Ended = []*Conn{h.conns[i]}
		h.ids = slices.Delete(h.ids, i, i+1)
		h.conns = slices.Delete(h.conns, i, i+1)
	}
	return change
}

// All returns a host's connections and its dials in progress, ascending by id. The list is valid until the next event.
func (t *Connections) All(h sim.HostID) []*Conn { return t.hosts[h].conns }

// AllOpen returns those that are up.
func (t *Connections) AllOpen(h sim.HostID) []*Conn {
	return slices.DeleteFunc(slices.Clone(t.All(h)), func(c *Conn) bool { return !c.Up })
}

// Get returns a connection or a dial in progress, or nil.
func (t *Connections) Get(h sim.HostID, id step.Conn) *Conn {
	if t.recent.host != h || t.recent.id != id {
		t.recent = connLookup{h, id, t.hosts[h].find(id)}
	}
	return t.recent.conn
}

func (h *hostConns) find(id step.Conn) *Conn {
	if i, exists := slices.BinarySearch(h.ids, id); exists {
		return h.conns[i]
	}
	return nil
}

// Open returns a connection if it is up, or nil.
func (t *Connections) Open(h sim.HostID, id step.Conn) *Conn {
	if c := t.Get(h, id); c != nil && c.Up {
		return c
	}
	return nil
}

// Peer returns the host to which a connection leads if it is up, or 0.
func (t *Connections) Peer(h sim.HostID, id step.Conn) sim.HostID {
	if c := t.Open(h, id); c != nil {
		return c.Peer
	}
	return 0
}

// To returns the newest open connection of a host to a peer, or nil.
func (t *Connections) To(h, peer sim.HostID) *Conn {
	for _, c := range slices.Backward(t.All(h)) {
		if c.Up && c.Peer == peer {
			return c
		}
	}
	return nil
}

// ConnState is embedded in what a checker keeps for a connection.
type ConnState struct{ *Conn }

func (s *ConnState) attach(c *Conn) { s.Conn = c }

type connState[T any] interface {
	*T
	attach(*Conn)
}

// StateOf returns a connection's value of type T, which begins as zero and ends with the connection. It returns nil for nil.
func StateOf[T any, P connState[T]](c *Conn) *T {
	if c == nil {
		return nil
	}
	for _, s := range c.states {
		if own, is := s.(*T); is {
			return own
		}
	}
	own := new(T)
	P(own).attach(c)
	c.states = append(c.states, own)
	return own
}

// StatesOf returns StateOf each connection.
func StatesOf[T any, P connState[T]](conns []*Conn) []*T {
	all := make([]*T, len(conns))
	for i, c := range conns {
		all[i] = StateOf[T, P](c)
	}
	return all
}
