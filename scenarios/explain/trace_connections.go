package explain

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// connection is one host's end of a connection, or of a dial that failed.
type connection struct {
	host, peer sim.HostID
	open       interval // it begins never if the dial failed, and ends never if it outlasts the run
	endStep    int32
	reason     step.DownReason // 0 if the host closed it itself, or crashed
	crashed    bool
}

// neighbourship is an interval in which a host has a peer in its active view of a space.
type neighbourship struct {
	interval
	space   op.SpaceID
	conn    *connection
	endStep int32
}

// exchangedPacket is a packet between the two hosts of subject.parting.
type exchangedPacket struct {
	from, to          sim.HostID
	kind              string
	reliable          bool
	sent, arrived     time.Duration // arrived is never if it did not
	sentIn, arrivedIn int32         // the steps
}

// trackConnections follows the connections and the neighbours of all hosts.
func (t *trace) trackConnections(e *sim.Event, h *hostState) {
	switch e.Kind {
	case sim.OnDial:
		dial := e.Effect.(*step.Dial)
		t.connectionOf(e, h, dial.Conn, dial.Peer)
	case sim.OnConnUp:
		up := e.Input.(*step.ConnUp)
		t.connectionOf(e, h, up.Conn, up.Peer).open.begin = e.Key.At
	case sim.OnConnDown:
		down := e.Input.(*step.ConnDown)
		h.endConnection(down.Conn, e, down.Reason)
	case sim.OnClose:
		h.endConnection(e.Effect.(*step.Close).Conn, e, 0)
	case sim.OnCrash:
		for conn := range h.connections {
			h.endConnection(conn, e, 0)
		}
	case sim.OnNote:
		t.trackNeighbours(e, h)
	}
}

// connectionOf returns a host's connection with a number, which it adds if it is new.
func (t *trace) connectionOf(e *sim.Event, h *hostState, conn step.Conn, peer step.Addr) *connection {
	if h.connections == nil {
		h.connections = map[step.Conn]*connection{}
	}
	if h.connections[conn] == nil {
		h.connections[conn] = &connection{host: e.Host, peer: sim.HostOf(peer), open: interval{never, never}, endStep: -1}
	}
	return h.connections[conn]
}

func (h *hostState) endConnection(conn step.Conn, e *sim.Event, reason step.DownReason) {
	c := h.connections[conn]
	if c == nil {
		return
	}
	delete(h.connections, conn)
	c.open.end, c.endStep, c.reason, c.crashed = e.Key.At, h.last, reason, e.Kind == sim.OnCrash
	h.endNeighbourships(e, func(n *neighbourship) bool { return n.conn == c })
}

func (t *trace) trackNeighbours(e *sim.Event, h *hostState) {
	note := e.Effect.(*step.Note)
	if note.Kind != step.NoteNeighbour {
		return
	}
	if note.N < 0 {
		c := h.connections[step.Conn(-note.N)]
		h.endNeighbourships(e, func(n *neighbourship) bool { return n.conn == c && n.space == note.Op })
		return
	}
	if c := h.connections[step.Conn(note.N)]; c != nil {
		n := &neighbourship{interval{e.Key.At, never}, note.Op, c, -1}
		h.neighbours = append(h.neighbours, n)
		t.neighbourships = append(t.neighbourships, n)
	}
}

func (h *hostState) endNeighbourships(e *sim.Event, ends func(*neighbourship) bool) {
	var rest []*neighbourship
	for _, n := range h.neighbours {
		if ends(n) {
			n.end, n.endStep = e.Key.At, h.last
		} else {
			rest = append(rest, n)
		}
	}
	h.neighbours = rest
}

// keepExchanged records a send between the hosts that parted. It returns nil for any other.
func (t *trace) keepExchanged(h *hostState, from sim.HostID, at time.Duration, x *step.Send) *exchangedPacket {
	to, parting := h.peers[x.Conn], t.subject.parting
	if parting == nil || !parting.isBetween(from, to) {
		return nil
	}
	p := &exchangedPacket{
		from: from, to: to, kind: wire.KindName(x.Bytes), reliable: x.Channel == step.Reliable,
		sent: at, arrived: never, sentIn: h.last, arrivedIn: -1,
	}
	t.exchanged = append(t.exchanged, p)
	return p
}
