package overlay

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// splitSwarm returns a swarm whose first peers have only each other as neighbours, since a moment ago. Links to anchors cross the split.
func splitSwarm(seed uint64, small, large int) (*swarm, *rand.Rand) {
	s, r := newSwarm(seed, small+large, 3), rand.New(rand.NewPCG(seed, 2))
	s.drain(r)
	s.cut = func(a, b step.Addr) bool { return (int(a) <= small) != (int(b) <= small) }
	for i, p := range s.peers {
		for _, l := range slices.Clone(p.links) {
			if s.cut(step.Addr(i+1), l.Peer) {
				p.Down(&step.ConnDown{Conn: l.Conn, Reason: step.Closed}, &p.out)
			}
		}
	}
	s.pass(20, r)
	s.cut = func(_, _ step.Addr) bool { return false }
	s.keepAnchors(4)
	for _, p := range s.peers {
		p.views[0].lost = nil
		p.views[0].component.reset()
	}
	s.peers[0].views[0].scheduleCensus(true)
	return s, r
}

func TestACensusMergesASmallComponentWithinACycle(t *testing.T) {
	for _, c := range []struct{ small, large int }{{4, 8}, {6, 6}, {8, 12}} {
		t.Run(fmt.Sprintf("%+v", c), func(t *testing.T) {
			s, r := splitSwarm(1, c.small, c.large)
			if got := s.reached(); got != c.small {
				t.Fatalf("%d peers are connected after the cut", got)
			}
			s.pass(1, r)
			if got := s.reached(); got != c.small+c.large {
				t.Errorf("%d of %d peers are connected", got, c.small+c.large)
			}
		})
	}
}

func TestACensusLeavesAConnectedOverlayAlone(t *testing.T) {
	for _, peers := range []int{6, 8, 10, 16} {
		s, r := newSwarm(1, peers, 3), rand.New(rand.NewPCG(1, 2))
		s.keepAnchors(4)
		s.pass(10, r)
		for _, p := range s.peers {
			p.views[0].component.reset()
			p.views[0].scheduleCensus(true)
			p.cfg.Changed = func(l *Link, _ op.SpaceID, _ bool) { t.Errorf("%d peers: neighbour %d changed", peers, l.Peer) }
		}
		s.pass(2, r)
	}
}

func TestForgedTokensEvictOnlyOnceForEachCensus(t *testing.T) {
	r := newMember(1, 3)
	v := r.views[0]
	for c := step.Conn(1); c <= 6; c++ {
		r.meet(c, step.Addr(c), hello(1, 3, "a"))
		r.Take(r.Link(c), &wire.Neighbour{Space: theSpace}, &r.out)
	}
	forge := func(place step.Addr, visited ...step.Addr) {
		r.Take(r.Link(1), &wire.Shuffle{Space: theSpace, Path: []step.Addr{place, 0, 0}, Peers: visited}, &r.out)
	}
	if forge(0, 9, 1, 2, 3); len(v.requests) != 0 {
		t.Error("a token counted without a census")
	}
	v.census.isUnderWay = true
	forge(4, 9, 1, 2, 3)
	if forge(0, 9, 1, 2, 3, 10, 11, 12, 13, 14); len(v.requests) != 0 {
		t.Error("a malformed token counted")
	}
	forge(0, 9, 1, 2, 3)
	if forge(0, 9, 1, 2, 3); len(v.requests) != 1 {
		t.Errorf("two tokens caused %d requests (want 1)", len(v.requests))
	}
}
