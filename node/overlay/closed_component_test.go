package overlay

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// keepAnchors gives each peer some anchors.
func (s *swarm) keepAnchors(n int) {
	for _, p := range s.peers {
		p.cfg.Dials = n
		p.chooseAnchors()
	}
}

// pass runs the swarm for some cycles.
func (s *swarm) pass(cycles int, r *rand.Rand) {
	for range cycles * Ticks {
		s.tick()
		s.drain(r)
	}
}

// TestClosedComponentsMerge lets two halves fill their views apart, and leaves them no silent peer to retry.
func TestClosedComponentsMerge(t *testing.T) {
	for _, c := range []struct{ half, active, anchors, cycles int }{
		{half: 6, active: 5, anchors: 4, cycles: 4},
		{half: 4, active: 3, anchors: 4, cycles: 4},
		{half: 6, active: 3, anchors: 4, cycles: 4},
		{half: 10, active: 5, anchors: 4, cycles: 4},
		{half: 6, active: 5, anchors: 0, cycles: 40},
	} {
		t.Run(fmt.Sprintf("%+v", c), func(t *testing.T) {
			s, r := newSwarm(1, 2*c.half, c.active), rand.New(rand.NewPCG(1, 2))
			s.keepAnchors(c.anchors)
			s.drain(r)
			s.cut = func(a, b step.Addr) bool { return a%2 != b%2 }
			for i, p := range s.peers {
				for _, l := range append([]*Link(nil), p.links...) {
					if s.cut(step.Addr(i+1), l.Peer) {
						p.Down(&step.ConnDown{Conn: l.Conn, Reason: step.Closed}, &p.out)
					}
				}
			}
			s.pass(20, r)
			if got := s.reached(); got != c.half {
				t.Fatalf("%d peers are connected during the cut", got)
			}
			s.cut = func(_, _ step.Addr) bool { return false }
			for _, p := range s.peers {
				p.views[0].lost = nil
			}
			s.pass(c.cycles, r)
			if got := s.reached(); got != 2*c.half {
				t.Errorf("%d of %d peers are connected", got, 2*c.half)
			}
		})
	}
}

// TestConnectedOverlaysKeepTheirViews covers the sizes at which shuffles name all peers, or all but a few.
func TestConnectedOverlaysKeepTheirViews(t *testing.T) {
	for _, c := range []struct{ peers, active int }{{7, 5}, {10, 5}, {16, 5}, {6, 3}, {10, 3}, {16, 3}} {
		s, r := newSwarm(1, c.peers, c.active), rand.New(rand.NewPCG(1, 2))
		s.keepAnchors(4)
		s.pass(10, r)
		for _, p := range s.peers {
			p.cfg.Changed = func(l *Link, _ op.SpaceID, up bool) {
				if !up {
					t.Errorf("%+v: peer %d was dropped at %v", c, l.Peer, s.now)
				}
			}
		}
		s.pass(80, r)
	}
}

// TestForgedPathsEvictSlowly lets neighbours feign a closed component, while strangers wait to be asked. They get far fewer places
// than the one per tick that their urgent requests would, and never those of the two neighbours that the node chose.
func TestForgedPathsEvictSlowly(t *testing.T) {
	r := newMember(1, 5, 1, 2)
	r.Maintain(&r.out)
	v := r.views[0]
	for c := step.Conn(1); c <= 2; c++ {
		r.meet(c, step.Addr(c), hello(1, 3, "a"))
		r.Take(r.Link(c), &wire.Welcome{Space: theSpace}, &r.out)
	}
	for c := step.Conn(100); c < 110; c++ {
		r.meet(c, step.Addr(c), hello(1, 3, "a"))
		r.Take(r.Link(c), &wire.Neighbour{Space: theSpace}, &r.out)
	}
	forge := func(cycles int, path ...step.Addr) (evicted int) {
		for range cycles * Ticks {
			r.At(r.now + r.cfg.Membership.Cycle/Ticks)
			for range 50 {
				v.notePath(path)
			}
			if v.mergeComponent(&r.out); len(v.requests) > 0 {
				r.Take(v.requests[0].link, &wire.Welcome{Space: theSpace}, &r.out)
				evicted++
			}
		}
		return evicted
	}
	if evicted := forge(20, 1, 1); evicted != 0 {
		t.Errorf("malformed paths evicted %d neighbours", evicted)
	}
	if evicted := forge(20, 1, 2); evicted == 0 || evicted > 10 {
		t.Errorf("%d neighbours were evicted in 20 cycles (want 1 to 10)", evicted)
	}
	v.evictions = bucket(time.Hour) // as if urgent requests took every token
	if evicted := forge(20, 1, 2); evicted != 0 {
		t.Errorf("%d neighbours were evicted beyond the limit", evicted)
	}
	for _, m := range v.active {
		if m.outbound != (m.Peer <= 2) {
			t.Errorf("peer %d counts as chosen: %v", m.Peer, m.outbound)
		}
	}
	if v.neighbour(1) == nil || v.neighbour(2) == nil {
		t.Error("a chosen neighbour was evicted")
	}
}
