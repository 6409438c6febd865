package byzantine

import (
	"bytes"
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Squatter exhausts other nodes' connection slots. It keeps dialling any address that it can guess, sends Hello on half
// of the connections, and sends nothing else on any. From protocol 3 on, it also sends its neighbours an endless stream
// of random walks that request slots for it (SEC-2, VM-6).
type Squatter struct {
	Future bool `yaml:"future,omitempty"` // on those connections, offer only a protocol that no release supports
	Focus  bool `yaml:"focus,omitempty"`  // dial only hosts 1 to 3, so that a short run exceeds their limits
}

func (*Squatter) Kind() string { return "squatter" }

func (*Squatter) Lies() []string {
	return []string{"connection without a greeting", "connection for nothing", "walk for nothing"}
}

func (s *Squatter) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	addresses := uint64(addressRange)
	if s.Focus {
		addresses = focusedRange
	}
	return wrapNode(inner, env, func() strategy {
		return &squatter{squatted: map[step.Conn]bool{}, next: uint64(env.Host), addresses: addresses, future: s.Future}
	})
}

type squatter struct {
	squatted  map[step.Conn]bool // connections hidden from the wrapped node; true if it sends Hello on them
	hello     []byte             // the wrapped node's Hello
	next      uint64             // the next address to dial
	addresses uint64             // how many it dials in turn
	future    bool
}

// Each second a Squatter makes this many dials, to addresses in this range, and sends this many walks.
const (
	dialsPerSecond = 4
	addressRange   = 61
	focusedRange   = 3
	walksPerSecond = 30
)

// connOf returns the connection that an input concerns, or 0.
func connOf(in step.Input) (conn step.Conn) {
	switch in := in.(type) {
	case *step.ConnUp:
		conn = in.Conn
	case *step.Packet:
		conn = in.Conn
	case *step.Drained:
		conn = in.Conn
	case *step.ConnDown:
		conn = in.Conn
	}
	return conn
}

func (s *squatter) input(_ *wrapper, in step.Input) step.Input {
	if _, own := s.squatted[connOf(in)]; own {
		return nil
	}
	return in
}

func (s *squatter) effect(l *wrapper, e step.Effect, _ *step.Effects) bool {
	if out, ok := e.(*step.Send); ok && wire.Class(out.Bytes) == wire.ClassHello {
		s.hello = bytes.Clone(out.Bytes)
		if s.future {
			hello := l.decode(out.Bytes).(*wire.Hello)
			hello.Min, hello.Max = wire.Newest+1, wire.Newest+1
			s.hello = wire.Append(nil, 0, hello)
		}
	}
	return false
}

func (s *squatter) after(l *wrapper, in step.Input, out *step.Effects) {
	switch in := in.(type) {
	case *step.Boot:
		out.SetTimer(strategyTimer, time.Second)
	case *step.ConnUp:
		if s.squatted[in.Conn] {
			noteByzantine(out, "connection for nothing", out.Send(in.Conn, step.Reliable, s.hello))
		}
	case *step.Timer:
		if in.ID != strategyTimer {
			return
		}
		for n := range dialsPerSecond {
			s.next += 7
			s.squatted[out.Dial(step.Addr(s.next%s.addresses+1))] = n%2 == 0 && s.hello != nil
			if n%2 > 0 {
				noteByzantine(out, "connection without a greeting", -1)
			}
		}
		s.sendWalks(l, out)
		out.SetTimer(strategyTimer, time.Second)
	}
}

// sendWalks floods the oldest neighbour that supports random walks.
func (s *squatter) sendWalks(l *wrapper, out *step.Effects) {
	for _, link := range l.node.Insides().Links {
		for _, space := range link.Shared {
			if link.Version >= wire.V3 && link.First(space) {
				frame := wire.Append(nil, link.Version, &wire.ForwardJoin{Space: space, TTL: 1})
				for range walksPerSecond {
					noteByzantine(out, "walk for nothing", out.Send(link.Conn, step.Reliable, frame))
				}
				return
			}
		}
	}
}
