package byzantine

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Divider is a signaling service, or a relaying neighbour, that tries to split the network into odd and even addresses.
// It immediately answers any offer to the other side with "no such peer", and never introduces the other side's
// replicas (SEC-4, SEC-5).
type Divider struct{}

func (*Divider) Kind() string { return "divider" }

func (*Divider) Lies() []string { return []string{"no such peer", "one side alone"} }

// Serve implements Servant.
func (*Divider) Serve(env Env) func(uint32) sim.Process {
	return wrapService(env, func() strategy { return &divider{peers: map[step.Conn]step.Addr{}} })
}

func (*Divider) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return &divider{peers: map[step.Conn]step.Addr{}} })
}

type divider struct {
	peers map[step.Conn]step.Addr
	offer *wire.Signal // the offer to reject in this step
}

func (s *divider) input(l *wrapper, in step.Input) step.Input {
	switch s.offer = nil; in := in.(type) {
	case *step.ConnUp:
		s.peers[in.Conn] = in.Peer
	case *step.ConnDown:
		delete(s.peers, in.Conn)
	case *step.Packet:
		if f, ok := l.decode(in.Bytes).(*wire.Signal); ok && !f.Carried && f.Type == step.Offer && (f.Peer^s.peers[in.Conn])&1 == 1 {
			s.offer = f
			return nil
		}
	}
	return in
}

func (s *divider) effect(l *wrapper, e step.Effect, out *step.Effects) bool {
	send, ok := e.(*step.Send)
	if !ok || wire.Class(send.Bytes) != wire.ClassRegistered {
		return false
	}
	f := l.decode(send.Bytes).(*wire.Registered)
	f.Peers = slices.DeleteFunc(f.Peers, func(p step.Addr) bool { return (p^s.peers[send.Conn])&1 == 1 })
	sendByzantine(send.Conn, "one side alone", f, out)
	return true
}

func (s *divider) after(_ *wrapper, in step.Input, out *step.Effects) {
	if f := s.offer; f != nil {
		sendByzantine(in.(*step.Packet).Conn, "no such peer", &wire.Signal{Carried: true, Peer: f.Peer, Type: step.Rollback, Session: f.Session}, out)
	}
}
