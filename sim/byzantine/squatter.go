package byzantine

import (
	"bytes"
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Squatter takes up the places that others have for neighbours: it dials whoever it can guess, again and again, greets on half of the
// connections, and says nothing else over any. From protocol 3 on it also sends its neighbours walks without end that seek places
// for it (SEC-2, VM-6).
type Squatter struct{}

func (*Squatter) Kind() string { return "squatter" }

func (*Squatter) Lies() []string {
	return []string{"connection without a greeting", "connection for nothing"}
}

func (*Squatter) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return seat(inner, env, func() strategy { return &squatter{squats: map[step.Conn]bool{}, next: uint64(env.Host)} })
}

type squatter struct {
	squats map[step.Conn]bool // connections of which its node hears nothing; true where it greets
	hello  []byte             // what its node says to others
	next   uint64             // address to dial
}

// A squatter dials so many of so many hosts a second, and sends so many walks.
const (
	dialed  = 4
	guessed = 61
	walked  = 30
)

func (s *squatter) input(_ *liar, in step.Input) step.Input {
	var conn step.Conn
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
	if _, own := s.squats[conn]; own {
		return nil
	}
	return in
}

func (s *squatter) effect(_ *liar, e step.Effect, _ *step.Effects) bool {
	if out, ok := e.(*step.Send); ok && wire.Class(out.Bytes) == wire.ClassHello {
		s.hello = bytes.Clone(out.Bytes)
	}
	return false
}

func (s *squatter) after(l *liar, in step.Input, out *step.Effects) {
	switch in := in.(type) {
	case *step.Boot:
		out.SetTimer(timerBand, time.Second)
	case *step.ConnUp:
		if s.squats[in.Conn] {
			lie(out, "connection for nothing", out.Send(in.Conn, step.Reliable, s.hello))
		}
	case *step.Timer:
		if in.ID != timerBand {
			return
		}
		for n := range dialed {
			s.next += 7
			s.squats[out.Dial(step.Addr(s.next%guessed+1))] = n%2 == 0 && s.hello != nil
			if n%2 > 0 {
				lie(out, "connection without a greeting", -1)
			}
		}
		s.walk(l, out)
		out.SetTimer(timerBand, time.Second)
	}
}

// walk pesters the oldest neighbour that knows walks.
func (s *squatter) walk(l *liar, out *step.Effects) {
	for _, link := range l.node.Insides().Links {
		for _, space := range link.Shared {
			if link.Version >= wire.V3 && link.First(space) {
				frame := wire.Append(nil, link.Version, &wire.ForwardJoin{Space: space, TTL: 1})
				for range walked {
					lie(out, "walk for nothing", out.Send(link.Conn, step.Reliable, frame))
				}
				return
			}
		}
	}
}
