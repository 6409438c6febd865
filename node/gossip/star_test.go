package gossip

import (
	"math/rand/v2"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// third is a side on release 3.
type third struct {
	*side
	r       *Reconciler
	awaited bool              // the broadcast awaits whatever is missing
	said    [wire.Classes]int // frames that it sent
	copies  int               // of operations that it received
}

func newThird(n byte, store *op.Store, peers int) *third {
	s := &third{side: newSide("", n, store, map[op.ID]string{}, peers)}
	for _, l := range s.overlay.Links() {
		l.Version = wire.V3
	}
	s.r = NewReconciler(s.Gossip, rand.New(rand.NewPCG(uint64(n), 0)), func(op.SpaceID, op.ID) bool { return s.awaited })
	return s
}

// give delivers operations as if peer 1 had broadcast them.
func (s *third) give(entries []*journal.Entry) {
	for _, e := range entries {
		s.journal.Receive(1, e.Op.Bytes, new(step.Effects))
	}
}

// hear delivers bytes from a connection, as a node does.
func (s *third) hear(c step.Conn, b []byte) {
	f, _ := wire.Decode(wire.V3, b, &s.holder)
	switch l := s.overlay.Link(c); f := f.(type) {
	case *wire.Push:
		before := s.log.Count()
		ops, _ := op.Loose(f.Ops)
		for _, b := range ops {
			s.journal.Receive(l.Peer, b, &s.out)
		}
		s.copies += len(ops)
		s.r.Supplied(l, s.log.ID, s.log.Entries[before:], s.now)
	default:
		s.r.Take(l, f, s.now, &s.out)
	}
}

// flush delivers what it has sent, restores its links' credit, and reports whether there was anything to deliver.
func (s *third) flush(deliver func(step.Conn, []byte)) bool {
	to, frames := s.sent()
	for i, b := range frames {
		s.said[wire.Class(b)]++
		deliver(to[i], b)
		for l := s.overlay.Link(to[i]); !l.Roomy(); {
			s.overlay.Drained(&step.Drained{Conn: l.Conn})
			s.r.Drained(l, s.now, &s.out)
		}
	}
	return len(frames) > 0
}

// star is a hub whose connection n leads to its nth ray, without delay. Connections beyond the last ray lead nowhere.
type star struct {
	hub  *third
	rays []*third
	cut  bool // nothing arrives
}

func newStar(rays, others int) *star {
	store := op.NewStore(64 << 20)
	s := &star{hub: newThird(1, store, rays+others)}
	for i := range rays {
		s.rays = append(s.rays, newThird(byte(2+i), store, 1))
	}
	return s
}

// run has every node repair four times and compare once per second.
func (s *star) run(d time.Duration) {
	for range 4 * d / time.Second {
		for _, x := range append([]*third{s.hub}, s.rays...) {
			if x.now%time.Second == 0 {
				x.r.Compare(x.now, &x.out)
			}
			x.r.Repair(x.now, &x.out)
		}
		for busy := true; busy; {
			busy = s.hub.flush(func(c step.Conn, b []byte) {
				if int(c) <= len(s.rays) && !s.cut {
					s.rays[c-1].hear(1, b)
				}
			})
			for i, x := range s.rays {
				busy = x.flush(func(_ step.Conn, b []byte) {
					if !s.cut {
						s.hub.hear(step.Conn(i+1), b)
					}
				}) || busy
			}
		}
		for _, x := range append([]*third{s.hub}, s.rays...) {
			x.now += time.Second / 4
		}
	}
}
