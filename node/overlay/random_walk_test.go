package overlay

import (
	"math/rand/v2"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// walksIn returns how many walks for a free slot the first peer starts in some cycles.
func (s *swarm) walksIn(cycles int, r *rand.Rand) (walks int) {
	for range cycles * Ticks {
		s.tick()
		for _, end := range s.ends {
			for _, in := range end.inbox {
				packet, isPacket := in.(*step.Packet)
				if !isPacket || end.other.host != 1 {
					continue
				}
				f, _ := wire.Decode(wire.Newest, packet.Bytes, new(wire.Holder))
				if walk, isWalk := f.(*wire.ForwardJoin); isWalk && walk.Vacancy {
					walks++
				}
			}
		}
		s.drain(r)
	}
	return walks
}

func TestWalksBecomeRareInASpaceTooSmallToFillTheView(t *testing.T) {
	s, r := newSwarm(1, 4, 5), rand.New(rand.NewPCG(1, 2))
	s.drain(r)
	if walks := s.walksIn(60, r); walks != 60 {
		t.Errorf("%d walks in the first 60 cycles", walks)
	}
	if walks := s.walksIn(100, r); walks != 10 {
		t.Errorf("%d walks in the next 100 cycles", walks)
	}
	s.cut = func(a, b step.Addr) bool { return a == 4 || b == 4 }
	s.walksIn(10, r)
	if walks := s.walksIn(10, r); walks != 10 {
		t.Errorf("%d walks in 10 cycles after a neighbour was lost", walks)
	}
}

func TestCliqueWithFreeSlotsJoinsFullViews(t *testing.T) {
	s, r := newSwarm(1, 7, 3), rand.New(rand.NewPCG(1, 2))
	s.cut = func(a, b step.Addr) bool { return a <= 3 != (b <= 3) }
	s.walksIn(20, r)
	if got := s.reached(); got != 3 {
		t.Fatalf("%d peers are connected during the cut", got)
	}
	s.cut = func(_, _ step.Addr) bool { return false }
	for i, p := range s.peers {
		v := p.views[0]
		v.lost = nil // an eviction, unlike a partition, leaves no peer to retry
		if i < 3 {
			v.learn([]step.Addr{4, 5, 6, 7}, nil)
		}
	}
	s.walksIn(10, r)
	if got := s.reached(); got != 7 {
		t.Errorf("%d of 7 peers are connected", got)
	}
}
