package overlay

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestBridgesReachUpdatedPeers has three updated peers among twenty. Whatever its neighbours are, the first finds both others.
func TestBridgesReachUpdatedPeers(t *testing.T) {
	for seed := range uint64(4) {
		s, r := newSwarm(seed, 20, 5), rand.New(rand.NewPCG(seed, 2))
		for _, p := range s.peers[:3] {
			p.cfg.Versions = speaker{1, wire.V6}
		}
		author := s.peers[0]
		author.Require(theSpace, wire.V6)
		for range 4 * Ticks {
			s.drain(r)
			s.tick()
		}
		for _, peer := range []step.Addr{2, 3} {
			if !slices.ContainsFunc(author.Links(), func(l *Link) bool { return l.Peer == peer && l.Serves(theSpace) }) {
				t.Errorf("seed %d: no link to peer %d serves the space", seed, peer)
			}
		}
	}
}

// TestVisitsAreLimited has a node with one outdated neighbour visit peers that do not answer, but for one that has no views.
func TestVisitsAreLimited(t *testing.T) {
	p := newMember(1, 5)
	greet := func(l *Link, protocol uint8) {
		p.ConnUp(&step.ConnUp{Conn: l.Conn, Peer: l.Peer, Dialed: true}, 0, &p.out)
		p.Hello(l, hello(1, protocol, "a"), &p.out)
	}
	greet(p.linkTo(1, &p.out), wire.V2)
	p.Learn(theSpace, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12)
	p.Require(theSpace, wire.V3)
	for tick := 1; tick <= 5; tick++ {
		p.Tick(&p.out)
		if got, want := len(p.Links())-1, min(tick*visitsPerTick, maxPendingVisits); got != want {
			t.Fatalf("after %d ticks: %d visits, want %d", tick, got, want)
		}
	}
	visit := p.Links()[1]
	greet(visit, wire.V2)
	if p.Link(visit.Conn) != nil {
		t.Error("a visit made a peer without views a neighbour")
	}
}
