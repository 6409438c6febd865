package overlay

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/proptest"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// swarm is a set of overlays of one space and the frames in flight between them. Peer p is peers[p-1].
type swarm struct {
	peers []*rig
	ends  []*pipeEnd
	now   time.Duration
	cut   func(a, b step.Addr) bool
}

// pipeEnd is one end of a connection and the frames in flight to it.
type pipeEnd struct {
	host  step.Addr
	conn  step.Conn
	other *pipeEnd
	inbox []step.Input
}

var theSpace = op.SpaceID{'a'}

func newMember(seed uint64, active int, known ...step.Addr) *rig {
	cfg := Config{
		Versions: speaker{1, 3}, Spaces: spaces("a"), Least: 2, Degree: SideLinks + active, Membership: Membership{active, 30, 10 * time.Second},
		Random: rand.New(rand.NewPCG(seed, 1)), Changed: func(*Link, op.SpaceID, bool) {}, Closed: func(*step.ConnDown) {},
	}
	for _, p := range known {
		cfg.Contacts = append(cfg.Contacts, Contact{p, cfg.Spaces})
	}
	return newRig(cfg)
}

// newSwarm boots peers that all know each other.
func newSwarm(seed uint64, n, active int) *swarm {
	s, r := &swarm{cut: func(_, _ step.Addr) bool { return false }}, rand.New(rand.NewPCG(seed, 0))
	for i := range n {
		var known []step.Addr
		for _, k := range r.Perm(n) {
			known = append(known, step.Addr(k+1))
		}
		s.peers = append(s.peers, newMember(r.Uint64(), active, without(known, step.Addr(i+1))...))
	}
	for i, p := range s.peers {
		p.Maintain(&p.out)
		s.carry(step.Addr(i + 1))
	}
	return s
}

func (s *swarm) carry(host step.Addr) {
	p := s.peers[host-1]
	far := func(c step.Conn) *pipeEnd {
		return s.ends[slices.IndexFunc(s.ends, func(e *pipeEnd) bool { return e.host == host && e.conn == c })].other
	}
	for _, e := range p.out.List {
		switch e := e.(type) {
		case *step.Dial:
			next := &s.peers[e.Peer-1].out.NextConn
			a := &pipeEnd{host: host, conn: e.Conn, inbox: []step.Input{&step.ConnUp{Conn: e.Conn, Peer: e.Peer, Dialed: true}}}
			a.other = &pipeEnd{host: e.Peer, conn: *next, other: a, inbox: []step.Input{&step.ConnUp{Conn: *next, Peer: host}}}
			if s.cut(host, e.Peer) {
				a.inbox, a.other.inbox = []step.Input{&step.ConnDown{Conn: e.Conn, Reason: step.TimedOut}}, nil
			}
			*next++
			s.ends = append(s.ends, a, a.other)
		case *step.Send:
			if to := far(e.Conn); !s.cut(host, to.host) {
				to.inbox = append(to.inbox, &step.Packet{Conn: to.conn, Bytes: e.Bytes})
			}
		case *step.Close:
			if to := far(e.Conn); !s.cut(host, to.host) {
				to.inbox = append(to.inbox, &step.ConnDown{Conn: to.conn, Reason: step.Closed})
			}
		}
	}
	p.out.List = p.out.List[:0]
}

// drain delivers frames in random order, and reports whether it reached a state with none in flight.
func (s *swarm) drain(r *rand.Rand) bool {
	for range 20_000 {
		busy := slices.DeleteFunc(slices.Clone(s.ends), func(e *pipeEnd) bool { return len(e.inbox) == 0 })
		if len(busy) == 0 {
			return true
		}
		e := busy[r.IntN(len(busy))]
		p := s.peers[e.host-1]
		switch in := e.inbox[0].(type) {
		case *step.ConnUp:
			p.ConnUp(in, s.now, &p.out)
		case *step.ConnDown:
			p.Down(in, &p.out)
		case *step.Packet:
			f, _ := wire.Decode(wire.Newest, in.Bytes, new(wire.Holder))
			if l := p.Link(in.Conn); l != nil && p.Heard(l, &p.out) && !p.Take(l, f, &p.out) {
				p.Hello(l, f.(*wire.Hello), &p.out)
			}
		}
		e.inbox = e.inbox[1:]
		s.carry(e.host)
	}
	return false
}

func (s *swarm) tick() {
	s.now += 2500 * time.Millisecond
	for i, p := range s.peers {
		p.At(s.now)
		p.Tick(&p.out)
		p.Maintain(&p.out)
		s.carry(step.Addr(i + 1))
	}
}

// reached returns the number of peers reachable from the first.
func (s *swarm) reached() int {
	seen := []step.Addr{1}
	for i := 0; i < len(seen); i++ {
		for _, l := range s.peers[seen[i]-1].Neighbours(theSpace) {
			if !slices.Contains(seen, l.Peer) {
				seen = append(seen, l.Peer)
			}
		}
	}
	return len(seen)
}

// TestViewsAgree checks that the protocol quiesces under any delivery order, and that views are then symmetric, within
// their bounds and free of the node itself (I9).
func TestViewsAgree(t *testing.T) {
	proptest.Check(t, 2700, func(t *rapid.T) {
		seed, active := rapid.Uint64().Draw(t, "seed"), rapid.IntRange(3, 5).Draw(t, "active")
		s, r := newSwarm(seed, 14-rapid.IntRange(0, 12).Draw(t, "fewer"), active), rand.New(rand.NewPCG(seed, 2))
		for range 5 {
			if !s.drain(r) {
				t.Fatal("frames breed frames")
			}
			for i, p := range s.peers {
				self, v := step.Addr(i+1), p.views[0]
				if len(v.active) > active || slices.Contains(v.passive, self) {
					t.Fatalf("peer %d has %d neighbours and knows %v", self, len(v.active), v.passive)
				}
				for _, l := range v.neighbours {
					if s.peers[l.Peer-1].views[0].neighbour(self) == nil || slices.Contains(v.passive, l.Peer) {
						t.Fatalf("peer %d has %d for a neighbour, who has not it or is among %v", self, l.Peer, v.passive)
					}
				}
			}
			s.tick()
		}
	})
}

// TestSidesFindEachOther checks that the overlay reconnects after a partition so long that each side knows only itself
// (SEC-5).
func TestSidesFindEachOther(t *testing.T) {
	s, r := newSwarm(1, 16, 5), rand.New(rand.NewPCG(1, 2))
	for _, phase := range []struct {
		cut         bool
		ticks, want int
	}{{false, 4, 16}, {true, 60, 8}, {false, 7, 16}} {
		s.cut = func(a, b step.Addr) bool { return phase.cut && a%2 != b%2 }
		for range phase.ticks {
			s.tick()
			s.drain(r)
		}
		if got := s.reached(); got != phase.want {
			t.Fatalf("%+v: %d are connected", phase, got)
		}
	}
}

// TestStrangersEvictSlowly checks that a hundred simultaneous urgent requests evict at most one view of neighbours, and
// never the two that the node chose.
func TestStrangersEvictSlowly(t *testing.T) {
	for seed := range uint64(20) {
		r := newMember(seed, 5, 1, 2)
		r.Maintain(&r.out)
		for c := step.Conn(1); c <= 2; c++ {
			r.meet(c, step.Addr(c), hello(1, 3, "a"))
			r.Take(r.Link(c), &wire.Welcome{Space: theSpace}, &r.out)
		}
		let := 0
		for c := step.Conn(100); c < 200; c++ {
			r.meet(c, step.Addr(c), hello(1, 3, "a"))
			if r.Take(r.Link(c), &wire.Neighbour{Space: theSpace, Urgent: true}, &r.out); r.Link(c).First(theSpace) {
				let++
			}
		}
		if v := r.views[0]; let != 3+5 || v.neighbour(1) == nil || v.neighbour(2) == nil || len(r.Links()) != r.cfg.Degree {
			t.Fatalf("%d were let in, there are %d links, and the chosen are %v and %v", let, len(r.Links()), v.neighbour(1), v.neighbour(2))
		}
	}
}

// TestSideLinks checks that a link opened by Reach closes when unused, and that a pinned one stays unless it floods
// (I16).
func TestSideLinks(t *testing.T) {
	r := newMember(1, 5)
	r.Pin(8)
	if r.Reach(7, &r.out) != nil {
		t.Fatal("a link before its greeting")
	}
	r.Tick(&r.out)
	if !r.meet(1, 7, hello(1, 3, "")) || !r.meet(2, 8, hello(1, 3, "a")) || r.Reach(7, &r.out) != r.Link(1) || r.Link(2).First(theSpace) {
		t.Fatal("side links need no space, and are no neighbour's")
	}
	r.At(idleTimeoutOutbound)
	r.Tick(&r.out)
	if dials, closed := r.wants(); !slices.Equal(dials, []step.Addr{7, 8}) || !slices.Equal(closed, []step.Conn{1}) {
		t.Fatalf("dialled %v, closed %v", dials, closed)
	}
	taken := 0
	for taken <= frameBurst && r.Heard(r.Link(2), &r.out) {
		taken++
	}
	if taken != frameBurst || r.Link(2) != nil {
		t.Fatalf("%d frames were taken at once", taken)
	}
}
