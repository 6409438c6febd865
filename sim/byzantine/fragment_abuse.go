package byzantine

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Fragmenter abuses the fragments of protocol 4. It opens two connections to each target and sends fragments that are
// out of order, repeated, truncated or unreliable, and messages and frames above the size limits. Then it leaves almost a
// megabyte of a frame unfinished on each connection. It dials directly, so it needs a network without signaling (SEC-2,
// I16).
type Fragmenter struct {
	Of string `yaml:"of"` // the group that it attacks
}

func (*Fragmenter) Kind() string  { return "fragmenter" }
func (s *Fragmenter) Aim() string { return s.Of }

func (*Fragmenter) Lies() []string {
	return []string{"fragment out of order", "malformed fragment", "oversized message", "oversized frame", "unfinished frame"}
}

func (*Fragmenter) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return &fragmenter{attacks: map[step.Conn]*fragmentAttack{}} })
}

type fragmenter struct {
	hello   []byte                        // the wrapped node's
	attacks map[step.Conn]*fragmentAttack // by connection; these are hidden from the wrapped node
}

// fragmentAttack is the traffic of one connection. It is paced by send credit, so that the connection does not overflow.
type fragmentAttack struct {
	pending []abusiveMessage
	credit  int
}

type abusiveMessage struct {
	action  string // empty if it only prepares the next
	channel step.Channel
	bytes   []byte
}

const (
	fragmenterDelay = 2 * time.Second // before the dials
	fragmenterConns = 2               // as many as a node accepts from one peer
)

func (s *fragmenter) input(_ *wrapper, in step.Input) step.Input {
	if s.attacks[connOf(in)] != nil {
		return nil
	}
	return in
}

func (s *fragmenter) effect(_ *wrapper, e step.Effect, _ *step.Effects) bool {
	if send, ok := e.(*step.Send); ok && wire.Class(send.Bytes) == wire.ClassHello {
		s.hello = send.Bytes
	}
	return false
}

func (s *fragmenter) after(l *wrapper, in step.Input, out *step.Effects) {
	if l.roundDue(in, fragmenterDelay, 1, out) && s.hello != nil {
		messages := slices.Insert(abusiveMessages(), 0, abusiveMessage{bytes: s.hello})
		for _, target := range l.env.Targets {
			for range fragmenterConns {
				s.attacks[out.Dial(target.Addr)] = &fragmentAttack{pending: messages}
			}
		}
	}
	conn := connOf(in)
	a := s.attacks[conn]
	if a == nil {
		return
	}
	switch in.(type) {
	case *step.ConnUp, *step.Drained:
		a.credit += step.SendCredit
	case *step.ConnDown:
		a.pending = nil
	}
	for ; a.credit > 0 && len(a.pending) > 0; a.pending = a.pending[1:] {
		m := a.pending[0]
		a.credit -= len(m.bytes)
		if i := out.Send(conn, m.channel, m.bytes); m.action != "" {
			noteByzantine(out, m.action, i)
		}
	}
}

// abusiveMessages returns what a Fragmenter sends on a connection after its Hello.
func abusiveMessages() (all []abusiveMessage) {
	send := func(action string, messages ...[]byte) {
		for _, b := range messages {
			all = append(all, abusiveMessage{bytes: b})
		}
		all[len(all)-1].action = action
	}
	padded := func(size int) []byte { // a frame that is harmless if it is completed
		b := wire.Append(nil, wire.V4, &wire.Welcome{})
		return append(b, make([]byte, size-len(b))...)
	}
	three, longest, tooLong := wire.Fragments(padded(2*wire.MaxMessage)), wire.Fragments(padded(wire.MaxFrame)), wire.Fragments(padded(2*wire.MaxFrame))
	send("fragment out of order", three[2])
	send("fragment out of order", three[0], three[2])
	send("fragment out of order", three[0], longest[1])
	send("unfinished frame", three[0], three[0], padded(64))
	send("malformed fragment", three[0][:2], three[0][:100], append(bytes.Clone(three[2]), 0))
	all = append(all, abusiveMessage{"malformed fragment", step.Unreliable, three[2]})
	send("oversized message", padded(wire.MaxMessage+1))
	send("oversized frame", tooLong[:2]...)
	send("unfinished frame", longest[:len(longest)-1]...)
	return all
}
