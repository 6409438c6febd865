package gossip

import (
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// withViews speaks protocol 3.
type withViews struct{ newest }

func (withViews) Agree(*wire.Hello) (uint8, bool) { return wire.V3, true }

// useViews gives a side an overlay with membership, whose connections 1 to 3 lead to neighbours, or to bridges at a leaf.
func (s *side) useViews(mode overlay.LeafMode) {
	spaces := []op.SpaceID{s.log.ID}
	o := overlay.New(overlay.Config{
		Versions: withViews{}, Spaces: spaces, Least: 2, Degree: 40, Leaf: mode, Random: rand.New(rand.NewPCG(1, 2)),
		Membership: overlay.Membership{Active: 5, Passive: 30, Cycle: 10 * time.Second},
		Changed:    func(*overlay.Link, op.SpaceID, bool) {}, Closed: func(*step.ConnDown) {},
	})
	for c := step.Conn(1); c <= 3; c++ {
		o.ConnUp(&step.ConnUp{Conn: c, Peer: step.Addr(c)}, 0, &s.out)
		o.Hello(o.Link(c), newest{}.Hello(spaces), &s.out)
		o.Take(o.Link(c), &wire.Neighbour{Space: s.log.ID}, &s.out)
	}
	o.Advance(&s.out)
	s.overlay, s.Gossip.overlay = o, o
	s.out.Reset()
}

// newClaimedHub returns a star whose hub has been told of a backlog on each of three links. Nothing that it sends arrives.
func newClaimedHub(mode overlay.LeafMode) *star {
	s := newStar(1, 0)
	s.cut = true
	s.hub.useViews(mode)
	for c := step.Conn(1); c <= 3; c++ {
		s.hub.hear(c, wire.Append(nil, wire.V3, &wire.Frontier{Space: s.hub.log.ID, Count: 1000, Settled: true}))
	}
	return s
}

// supply delivers a pack of the first pull on a link, and reports whether the hub asks for the next.
func (s *star) supply(c step.Conn) (isResumed bool) {
	before, pack := s.hub.said[wire.ClassResume], &wire.Push{Space: s.hub.log.ID}
	for totalBytes(pack.Ops) < pushBytes {
		pack.Ops = append(pack.Ops, s.rays[0].write(1)[0].Op.Bytes)
	}
	s.hub.hear(c, wire.Append(nil, wire.V3, pack))
	s.hub.hear(c, wire.Append(nil, wire.V3, &wire.Progress{Session: wire.Session{Space: s.hub.log.ID, Number: 1}, State: wire.More}))
	s.run(time.Second)
	return s.hub.said[wire.ClassResume] > before
}

func TestLeafWaitsLongerForAPull(t *testing.T) {
	for mode, want := range map[overlay.LeafMode]int{overlay.AlwaysLeaf: 1, overlay.NeverLeaf: 3} {
		s := newClaimedHub(mode)
		s.run(timing.LongestSilence - time.Second)
		if got := s.hub.said[wire.ClassPull]; got != want {
			t.Errorf("leaf: %v; %d pulls, want %d", s.hub.overlay.IsLeaf(), got, want)
		}
	}
}

// No probe is answered, so the response may be in the leaf's queue.
func TestLeafAwaitsAQueuedPull(t *testing.T) {
	s := newClaimedHub(overlay.AlwaysLeaf)
	s.run(timing.LeafRotation - time.Second)
	if got := s.hub.said[wire.ClassPull]; got != 1 {
		t.Errorf("%d pulls while the first may be queued, want 1", got)
	}
	s.run(2 * time.Second)
	s.hub.overlay.At(s.hub.now)
	s.run(time.Second)
	if got := s.hub.said[wire.ClassPull]; got != 2 {
		t.Errorf("%d pulls after %v, want 2", got, timing.LeafRotation)
	}
}

func TestLeafContinuesAPullWhileItDelivers(t *testing.T) {
	s := newClaimedHub(overlay.AlwaysLeaf)
	s.run(time.Second)
	for s.hub.now < 2*maxSyncDuration {
		if !s.supply(1) {
			t.Fatalf("a pull that delivers is ended at %v", s.hub.now)
		}
	}
	if got := s.hub.said[wire.ClassPull]; got != 1 {
		t.Errorf("%d pulls while one delivers, want 1", got)
	}
}

func TestLeafTurnsPullsAwayOnlyWhileASlowLinkStoresItsWrites(t *testing.T) {
	for _, c := range []struct {
		unstored int // bytes; more than a window make the link count as slow
		requests int // for receipts, that are under way
		after    time.Duration
		want     int
	}{{1 << 20, 1, 0, 0}, {1 << 20, 0, 0, 5}, {1 << 20, 1, timing.LeafLinger, 5}, {1 << 10, 1, 0, 5}} {
		s := newStar(1, 0)
		s.hub.useViews(overlay.AlwaysLeaf)
		heads := wire.IDsOf(s.hub.log.Heads()...)
		s.hub.write(5)
		s.hub.overlay.At(time.Second)
		s.hub.overlay.Uplink().AddUnstored(c.unstored)
		s.hub.overlay.NoteStored()
		for range c.requests {
			s.hub.overlay.Link(1).Upload().Send(flow.Key{Kind: flow.Receipt}, 300, time.Second)
		}
		s.hub.now = time.Second + c.after
		s.hub.overlay.At(s.hub.now)
		session := wire.Session{Space: s.hub.log.ID, Number: 1}
		s.hub.hear(1, wire.Append(nil, wire.V3, &wire.Pull{Session: session, Upto: uncounted, Count: 1, Heads: heads}))
		s.hub.flush(s.rays[0].hear)
		if got := s.rays[0].log.Count() - 1; got != c.want {
			t.Errorf("%+v: a pull brings %d operations", c, got)
		}
	}
}

// TestDrainingNodeContinuesOnePull lets three neighbours pull a backlog before the node knows that its writes are waiting.
func TestDrainingNodeContinuesOnePull(t *testing.T) {
	for isDraining, want := range map[bool]int{false: 3, true: 1} {
		hub := newStar(1, 0).hub
		hub.useViews(overlay.NeverLeaf)
		heads, session := wire.IDsOf(hub.log.Heads()...), wire.Session{Space: hub.log.ID, Number: 1}
		hub.write(200)
		hub.now = time.Second
		hub.overlay.At(hub.now)
		for c := step.Conn(1); c <= 3; c++ {
			hub.hear(c, wire.Append(nil, wire.V3, &wire.Pull{Session: session, Upto: uncounted, Count: 1, Heads: heads, Gently: true}))
		}
		hub.now += 5 * time.Second
		hub.overlay.At(hub.now)
		if isDraining {
			hub.overlay.NoteUnstored()
		}
		continued := 0
		for c := step.Conn(1); c <= 3; c++ {
			hub.hear(c, wire.Append(nil, wire.V3, &wire.Resume{Session: session}))
			if !hub.overlay.Link(c).Upload().IsIdle() {
				continued++
			}
		}
		if continued != want {
			t.Errorf("draining: %v; %d pulls get further packs, want %d", isDraining, continued, want)
		}
	}
}

// TestFullLinkTurnsFurtherPullsAway has peers pull a backlog from a node that does not know its link to be slow. No pack is answered.
func TestFullLinkTurnsFurtherPullsAway(t *testing.T) {
	for _, c := range []struct {
		name     string
		earlier  []step.Conn   // that pull first
		delay    time.Duration // until connection 3 pulls
		isServed bool
	}{
		{"no answer is due yet", []step.Conn{1, 2}, 0, true},
		{"one requester may be slow itself", []step.Conn{1}, 2 * time.Second, true},
		{"two requesters are late", []step.Conn{1, 2}, 2 * time.Second, false},
		{"both have long been silent", []step.Conn{1, 2}, timing.LongestWait, true},
	} {
		hub := newStar(0, 3).hub
		hub.useViews(overlay.NeverLeaf)
		heads := wire.IDsOf(hub.log.Heads()...)
		hub.write(300)
		pull := func(conn step.Conn, at time.Duration) (isServed bool) {
			hub.now = at
			hub.overlay.At(at)
			session := wire.Session{Space: hub.log.ID, Number: 1}
			hub.hear(conn, wire.Append(nil, wire.V3, &wire.Pull{Session: session, Upto: uncounted, Count: 1, Heads: heads}))
			hub.flush(func(to step.Conn, b []byte) { isServed = isServed || to == conn && wire.Class(b) == wire.ClassPush })
			return isServed
		}
		for _, conn := range c.earlier {
			pull(conn, time.Second)
		}
		if got := pull(3, time.Second+c.delay); got != c.isServed {
			t.Errorf("%s: served: %v, want %v", c.name, got, c.isServed)
		}
	}
}

// TestPushesKeepToTheWindow pushes operations that are each larger than a link's first window.
func TestPushesKeepToTheWindow(t *testing.T) {
	c := newCaster(Flood{}, 0)
	c.useViews(overlay.NeverLeaf)
	c.Broadcast.overlay = c.side.overlay
	c.do("join 1")
	pushes := func(line, name string) bool { return strings.Contains(c.do(line), name+"/") }
	if !pushes("push 0 L1", "L1") || pushes("push 0 L2", "L2") || pushes("push 0 a", "a") {
		t.Fatal("want only the first operation pushed")
	}
	if !pushes("push 0 grant", "grant") {
		t.Error("a change of rights waits for the window")
	}
	if pushes("wait 2000", "L2") {
		t.Error("the window opens without an answer")
	}
	c.side.overlay.At(c.side.now)
	c.side.overlay.Take(c.side.overlay.Link(1), &wire.Welcome{Space: c.log.ID}, &c.side.out)
	if !pushes("wait 1", "L2") {
		t.Error("the answer to the probe does not open the window")
	}
}
