package model

import (
	"hash/crc32"
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// StallEvents are the events that a checker which asks for stalls must pass to Observe. It must also record the ConnEvents.
const StallEvents = sim.OnSend | sim.OnPacket | sim.OnDrained

// Stalls records when the link between two honest hosts was stalled: a reliable message had been on its way for longer than
// the network's latency, the sender had no credit, or either end's slow link was saturated. No formula bounds that time, because a
// message also waits for the retransmissions of all those before it.
type Stalls struct {
	truth     truth.Index
	crossing  time.Duration
	conns     *Connections
	flows     []map[sim.HostID]*flow // by host, then by peer
	uplinks   []slowLink             // by host
	downlinks []slowLink
	dropsFrom time.Duration // when any host first dropped a request for a receipt; it notes only the first
	last      eventKey
	sent      uint64 // reliable messages between honest hosts
}

// flow is the traffic from one host to another, over all their connections.
type flow struct {
	back     *flow
	inFlight []sentMessage // in the order of sending
	stalls   []truth.Pause // that have ended

	// The same, measured against the latency of this pair of hosts, and only if a node would notice.
	delays []truth.Pause
	margin time.Duration // by which that latency is below the network's
}

type sentMessage struct {
	number  uint64 // counts all reliable messages between honest hosts
	due     time.Duration
	content fingerprint
	conn    step.Conn

	// closed says that the sender has closed the connection. The message still arrives, unless the receiver has done so too.
	closed bool
}

// fingerprint distinguishes the messages in flight on one link. Their bytes would keep the blocks alive that they were sent from.
type fingerprint uint64

// fingerprintOf returns that of an event's message. Only events that no engine made, such as a real node's, lack a hash.
func fingerprintOf(e *sim.Event, message []byte) fingerprint {
	if e.MessageHash != 0 {
		return fingerprint(e.MessageHash)
	}
	return fingerprint(len(message))<<32 | fingerprint(crc32.ChecksumIEEE(message))
}

func newStalls(t *truth.Truth, conns *Connections) *Stalls {
	s := &Stalls{truth: truth.Index{Truth: t}, crossing: t.Net.Latency + t.Node.StepCPU, conns: conns}
	s.dropsFrom = truth.Forever
	s.uplinks = make([]slowLink, len(t.Hosts)+1)
	s.downlinks = make([]slowLink, len(t.Hosts)+1)
	for range len(t.Hosts) + 1 {
		s.flows = append(s.flows, map[sim.HostID]*flow{})
	}
	return s
}

// Observe records an event, unless another checker has already passed it. It must see fragments as they are sent.
func (s *Stalls) Observe(e *sim.Event) {
	if n, isNote := e.Effect.(*step.Note); isNote && n.Kind == step.NoteLimit && n.Text == "replica.debts" {
		s.dropsFrom = min(s.dropsFrom, e.Key.At)
	}
	if e.Kind&StallEvents == 0 || s.last == keyOf(e) {
		return
	}
	s.last = keyOf(e)
	switch now := e.Key.At; e.Kind {
	case sim.OnSend:
		out := e.Effect.(*step.Send)
		s.loadLinks(e.Host, out, now)
		if f := s.flowOn(e.Host, out.Conn); f != nil && out.Channel == step.Reliable {
			s.sent++
			f.inFlight = append(f.inFlight, sentMessage{number: s.sent, conn: out.Conn, due: now + s.crossing, content: fingerprintOf(e, out.Bytes)})
		}
	case sim.OnPacket:
		in := e.Input.(*step.Packet)
		if c := s.conns.Get(e.Host, in.Conn); c != nil && c.flow != nil && in.Channel == step.Reliable {
			c.flow.back.arrive(c, fingerprintOf(e, in.Bytes), now)
		}
	case sim.OnDrained: // the credit ran out when the bytes that have now left were sent
		if f := s.flowOn(e.Host, e.Input.(*step.Drained).Conn); f != nil {
			f.stall(now-s.crossing, now)
		}
	}
}

func (s *Stalls) flowOn(h sim.HostID, id step.Conn) *flow {
	if c := s.conns.Get(h, id); c != nil {
		return c.flow
	}
	return nil
}

func (s *Stalls) follow(e *sim.Event, change ConnChange) {
	for _, c := range change.Ended {
		if c.flow != nil {
			c.flow.disconnect(c.ID, e.Key.At, e.Kind == sim.OnClose)
		}
	}
	c := change.Opened
	if c == nil || !s.truth.Host(e.Host).Honest || !s.truth.Host(c.Peer).Honest {
		return
	}
	if s.flows[e.Host][c.Peer] == nil {
		f := &flow{margin: s.marginOf(e.Host, c.Peer)}
		f.back = &flow{back: f, margin: f.margin}
		s.flows[e.Host][c.Peer] = f
		s.flows[c.Peer][e.Host] = f.back
	}
	c.flow = s.flows[e.Host][c.Peer]
}

func (f *flow) disconnect(c step.Conn, now time.Duration, closed bool) {
	for i := range f.inFlight {
		if m := &f.inFlight[i]; m.conn == c && !m.closed {
			f.stall(m.due, now)
			m.closed = closed
		}
	}
	f.inFlight = slices.DeleteFunc(f.inFlight, func(m sentMessage) bool { return m.conn == c && !m.closed })
	f.back.inFlight = slices.DeleteFunc(f.back.inFlight, func(m sentMessage) bool { return m.closed })
	f.inFlight = append([]sentMessage(nil), f.inFlight...) // frees the room that a burst took
}

// indexOf finds a message that has arrived on a connection, or returns -1. Events do not pair the ends of a connection, and two
// connections may carry equal messages. So it looks first at the sender's connection of the previous message.
func (f *flow) indexOf(c *Conn, message fingerprint) int {
	i := slices.IndexFunc(f.inFlight, func(m sentMessage) bool { return m.conn == c.peerID && m.content == message })
	if i < 0 {
		i = slices.IndexFunc(f.inFlight, func(m sentMessage) bool { return !m.closed && m.content == message })
	}
	if i < 0 {
		i = slices.IndexFunc(f.inFlight, func(m sentMessage) bool { return m.content == message })
	}
	return i
}

// arrive ends the flight of a message, and of those before it on its connection, which a fault has altered.
func (f *flow) arrive(c *Conn, message fingerprint, now time.Duration) {
	i := f.indexOf(c, message)
	if i < 0 {
		return
	}
	arrived := f.inFlight[i]
	c.peerID = arrived.conn
	f.stall(arrived.due, now)
	if due := arrived.due - f.margin; now-due >= noticedDelay {
		f.delays = withPause(f.delays, due, now)
	}
	kept := slices.DeleteFunc(f.inFlight[:i+1], func(m sentMessage) bool { return m.conn == arrived.conn })
	if i+1 == len(f.inFlight) {
		f.inFlight = kept // reuses the array
		return
	}
	f.inFlight = f.inFlight[i+1-len(kept):]
	copy(f.inFlight, kept)
}

func (f *flow) stall(begin, end time.Duration) { f.stalls = withPause(f.stalls, begin, end) }

// withPause adds a pause to those that have ended before it, and merges it with the last if they overlap.
func withPause(pauses []truth.Pause, begin, end time.Duration) []truth.Pause {
	switch last := len(pauses) - 1; {
	case begin >= end:
	case last >= 0 && begin <= pauses[last].End:
		pauses[last] = truth.Pause{Begin: min(begin, pauses[last].Begin), End: end}
	default:
		pauses = append(pauses, truth.Pause{Begin: begin, End: end})
	}
	return pauses
}

// Between returns the stalls so far of the link between two hosts, in either direction.
func (s *Stalls) Between(a, b sim.HostID, now time.Duration) (all []truth.Pause) {
	there := s.flows[a][b]
	if there == nil {
		return nil
	}
	all = slices.Concat(s.uplinks[a].saturated, s.uplinks[b].saturated, s.downlinks[a].saturated, s.downlinks[b].saturated)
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

// LastSent returns the number of the last reliable message that an honest host has sent to another. Numbers ascend.
func (s *Stalls) LastSent() uint64 { return s.sent }

// OldestInFlight returns the number of the oldest message that a connection still carries from a host, or else that of the next.
func (s *Stalls) OldestInFlight(h sim.HostID, conn step.Conn) uint64 {
	if f := s.flowOn(h, conn); f != nil {
		for _, m := range f.inFlight {
			if m.conn == conn && !m.closed {
				return m.number
			}
		}
	}
	return s.sent + 1
}

// Peers returns the honest hosts with which a host has had a link, ascending.
func (s *Stalls) Peers(h sim.HostID) []sim.HostID { return slices.Sorted(maps.Keys(s.flows[h])) }

// SkipStalled is the reason for skipping a case that is late only by the time for which its link was stalled.
const SkipStalled = "link stalled"

// Clock returns a clock that pauses for the stalls so far between two hosts.
func (s *Stalls) Clock(a, b sim.HostID, now time.Duration) truth.Clock {
	return truth.Clock{}.Without(s.Between(a, b, now)...)
}
