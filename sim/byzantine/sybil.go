package byzantine

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Sybil is one of a ring of identities that cost nothing, for they have no role. The ring wants to be all that others know: each dials hosts
// of a group, demands a place in their views again and again, never gives one up, and answers every shuffle with its mates (SEC-5; I17).
type Sybil struct {
	Of string `yaml:"of"` // the group whose views it wants
}

func (*Sybil) Kind() string { return "sybil" }

func (*Sybil) Lies() []string { return []string{"urgent for nothing", "ring for a sample"} }

// Aim implements Aimed.
func (s *Sybil) Aim() string { return s.Of }

func (*Sybil) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return seat(inner, env, func() strategy { return sybil{} })
}

type sybil struct{ honest }

// Each besieges so many hosts, so many times.
const (
	besieged = 16
	assaults = 25
)

// victims are the targets that a liar besieges: the gang shares them out.
func (e *Env) victims() (some []step.Addr) {
	for i := range min(besieged, len(e.Targets)) {
		some = append(some, e.Targets[(e.place()*besieged+i)%len(e.Targets)].Addr)
	}
	return some
}

// victim is the link of a connection, if it leads to a target and speaks of views.
func (l *liar) victim(c step.Conn) *overlay.Link {
	for _, link := range l.node.Insides().Links {
		if link.Conn == c && link.Version >= wire.V3 && l.env.aimsAt(link.Peer) {
			return link
		}
	}
	return nil
}

// ring is a sample of the gang.
func (l *liar) ring() (peers []step.Addr) {
	for i := range min(8, len(l.env.Gang)) {
		peers = append(peers, l.env.Gang[(l.env.place()+8*l.rounds+i)%len(l.env.Gang)].Addr)
	}
	return peers
}

// effect keeps from victims whatever would end a place, or tell of honest peers.
func (sybil) effect(l *liar, e step.Effect, _ *step.Effects) bool {
	s, ok := e.(*step.Send)
	return ok && slices.Contains([]uint8{wire.ClassDisconnect, wire.ClassShuffle, wire.ClassForwardJoin}, wire.Class(s.Bytes)) && l.victim(s.Conn) != nil
}

func (sybil) after(l *liar, in step.Input, out *step.Effects) {
	inside := l.node.Insides()
	inside.Overlay.Pin(l.env.victims()...)
	if p, ok := in.(*step.Packet); ok && l.victim(p.Conn) != nil {
		switch f := l.decode(p.Bytes).(type) {
		case *wire.Neighbour:
			out.Send(p.Conn, step.Reliable, wire.Append(nil, wire.V3, &wire.Welcome{Space: f.Space}))
		case *wire.Shuffle:
			if !f.Reply {
				say(p.Conn, "ring for a sample", &wire.Shuffle{Space: f.Space, Reply: true, Path: f.Path, Peers: l.ring()}, out)
			}
		}
	}
	if !l.round(in, time.Second, assaults, out) {
		return
	}
	for _, link := range inside.Links {
		for _, space := range link.Shared {
			if ring := l.ring(); l.victim(link.Conn) != nil {
				say(link.Conn, "urgent for nothing", &wire.Neighbour{Space: space, Urgent: true}, out)
				say(link.Conn, "ring for a sample", &wire.Shuffle{Space: space, Path: []step.Addr{ring[0], ring[0]}, Peers: ring}, out) // its walk is over
			}
		}
	}
}
