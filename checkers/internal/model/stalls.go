package model

import (
	"bytes"
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// StallEvents are the events that Stalls must see.
const StallEvents = sim.OnConnUp | sim.OnConnDown | sim.OnClose | sim.OnCrash | sim.OnSend | sim.OnPacket | sim.OnDrained

// Stalls records when the link between two honest hosts was stalled: a reliable message had been on its way for longer than
// the network's latency, or the sender had no credit. No formula bounds that time, because a message also waits for the
// retransmissions of all those before it.
type Stalls struct {
	truth    truth.Index
	crossing time.Duration
	hosts    []stallHost
}

type stallHost struct {
	conns []openConn // ascending; a host has few, and a map would cost more for every packet
	flows map[sim.HostID]*flow
}

type openConn struct {
	id   step.Conn
	flow *flow
}

// search returns the index at which a connection is, or would be.
func (h *stallHost) search(c step.Conn) (index int, isOpen bool) {
	for index < len(h.conns) && h.conns[index].id < c {
		index++
	}
	return index, index < len(h.conns) && h.conns[index].id == c
}

// flowOn returns the flow of an open connection, or nil.
func (h *stallHost) flowOn(c step.Conn) *flow {
	i, isOpen := h.search(c)
	if !isOpen {
		return nil
	}
	return h.conns[i].flow
}

// flow is the traffic from one host to another, over all their connections.
type flow struct {
	back     *flow
	inFlight []sentMessage // in the order of sending
	stalls   []truth.Pause // that have ended
}

type sentMessage struct {
	conn  step.Conn
	due   time.Duration
	bytes []byte // sent bytes never change, so this is no copy

	// closed says that the sender has closed the connection. The message still arrives, unless the receiver has done so too.
	closed bool
}

// NewStalls returns the stalls of a run that has not begun.
func NewStalls(t *truth.Truth) *Stalls {
	s := &Stalls{truth: truth.Index{Truth: t}, crossing: t.Net.Latency + t.Node.StepCPU, hosts: make([]stallHost, len(t.Hosts)+1)}
	for h := range s.hosts {
		s.hosts[h] = stallHost{flows: map[sim.HostID]*flow{}}
	}
	return s
}

// Observe records an event. It must see fragments as they are sent.
func (s *Stalls) Observe(e *sim.Event) {
	if e.Kind&StallEvents == 0 {
		return
	}
	h, now := &s.hosts[e.Host], e.Key.At
	switch e.Kind {
	case sim.OnSend:
		out := e.Effect.(*step.Send)
		if out.Channel != step.Reliable {
			return
		}
		if f := h.flowOn(out.Conn); f != nil {
			f.inFlight = append(f.inFlight, sentMessage{conn: out.Conn, due: now + s.crossing, bytes: out.Bytes})
		}
	case sim.OnPacket:
		in := e.Input.(*step.Packet)
		if in.Channel != step.Reliable {
			return
		}
		if f := h.flowOn(in.Conn); f != nil {
			f.back.arrive(in.Bytes, now)
		}
	case sim.OnDrained: // the credit ran out when the bytes that have now left were sent
		if f := h.flowOn(e.Input.(*step.Drained).Conn); f != nil {
			f.stall(now-s.crossing, now)
		}
	case sim.OnConnUp:
		in := e.Input.(*step.ConnUp)
		s.connect(e.Host, in.Conn, sim.HostOf(in.Peer))
	case sim.OnCrash:
		for len(h.conns) > 0 {
			h.disconnect(h.conns[0].id, now, false)
		}
	default:
		h.disconnect(decode.EndedConn(e), now, e.Kind == sim.OnClose)
	}
}

func (s *Stalls) connect(h sim.HostID, c step.Conn, peer sim.HostID) {
	if !s.truth.Host(h).Honest || !s.truth.Host(peer).Honest {
		return
	}
	f := s.hosts[h].flows[peer]
	if f == nil {
		f = &flow{}
		f.back = &flow{back: f}
		s.hosts[h].flows[peer] = f
		s.hosts[peer].flows[h] = f.back
	}
	host := &s.hosts[h]
	i, isOpen := host.search(c)
	if !isOpen {
		host.conns = slices.Insert(host.conns, i, openConn{id: c})
	}
	host.conns[i].flow = f
}

func (h *stallHost) disconnect(c step.Conn, now time.Duration, closed bool) {
	at, isOpen := h.search(c)
	if !isOpen {
		return
	}
	f := h.conns[at].flow
	h.conns = slices.Delete(h.conns, at, at+1)
	for i := range f.inFlight {
		if m := &f.inFlight[i]; m.conn == c && !m.closed {
			f.stall(m.due, now)
			m.closed = closed
			m.bytes = bytes.Clone(m.bytes) // it may stay for good, and would keep the whole block that it was sent from
		}
	}
	f.inFlight = slices.DeleteFunc(f.inFlight, func(m sentMessage) bool { return m.conn == c && !m.closed })
	f.back.inFlight = slices.DeleteFunc(f.back.inFlight, func(m sentMessage) bool { return m.closed })
}

// arrive ends the flight of a message, and of those before it on its connection, which a fault has altered.
func (f *flow) arrive(message []byte, now time.Duration) {
	i := slices.IndexFunc(f.inFlight, func(m sentMessage) bool { return !m.closed && bytes.Equal(m.bytes, message) })
	if i < 0 {
		i = slices.IndexFunc(f.inFlight, func(m sentMessage) bool { return bytes.Equal(m.bytes, message) })
	}
	if i < 0 {
		return
	}
	arrived := f.inFlight[i]
	f.stall(arrived.due, now)
	kept := slices.DeleteFunc(f.inFlight[:i+1], func(m sentMessage) bool { return m.conn == arrived.conn })
	if i+1 == len(f.inFlight) {
		f.inFlight = kept // reuses the array
		return
	}
	f.inFlight = f.inFlight[i+1-len(kept):]
	copy(f.inFlight, kept)
}

func (f *flow) stall(begin, end time.Duration) {
	switch last := len(f.stalls) - 1; {
	case begin >= end:
	case last >= 0 && begin <= f.stalls[last].End:
		f.stalls[last] = truth.Pause{Begin: min(begin, f.stalls[last].Begin), End: end}
	default:
		f.stalls = append(f.stalls, truth.Pause{Begin: begin, End: end})
	}
}

// Between returns the stalls so far of the link between two hosts, in either direction.
func (s *Stalls) Between(a, b sim.HostID, now time.Duration) (all []truth.Pause) {
	there := s.hosts[a].flows[b]
	if there == nil {
		return nil
	}
	for _, f := range [...]*flow{there, there.back} {
		all = append(all, f.stalls...)
		for _, m := range f.inFlight {
			if abandoned := m.closed && now > m.due+s.truth.Net.DownMax; !abandoned {
				all = append(all, truth.Pause{Begin: m.due, End: now})
				break
			}
		}
	}
	return all
}

// Peers returns the honest hosts with which a host has had a link, ascending.
func (s *Stalls) Peers(h sim.HostID) []sim.HostID { return slices.Sorted(maps.Keys(s.hosts[h].flows)) }

// SkipStalled is the reason for skipping a case that is late only by the time for which its link was stalled.
const SkipStalled = "link stalled"

// Clock returns a clock that pauses for the stalls so far between two hosts.
func (s *Stalls) Clock(a, b sim.HostID, now time.Duration) truth.Clock {
	return truth.Clock{}.Without(s.Between(a, b, now)...)
}
