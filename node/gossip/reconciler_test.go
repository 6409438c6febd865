package gossip

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// agreed fails unless all nodes have the same operations and the hub was sent the given number.
func (s *star) agreed(t *testing.T, copies int) {
	t.Helper()
	for _, x := range s.rays {
		if !bytes.Equal(x.log.Inspect(), s.hub.log.Inspect()) || s.hub.copies != copies {
			t.Fatalf("the hub has %d operations, a ray %d; it was sent %d, want %d", s.hub.log.Count(), x.log.Count(), s.hub.copies, copies)
		}
	}
}

// TestTiers checks that each tier is used where it is cheapest, and that operations that three neighbours have come
// from one.
func TestTiers(t *testing.T) {
	for name, c := range map[string]struct {
		both, here, there int
		cells, ranges     bool
	}{
		"heads": {100, 0, 50, false, false}, "sketch": {300, 20, 30, true, false},
		"ranges": {10, 3, 200, false, true}, "a sketch that grows too long": {0, 300, 300, true, true},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStar(3, 0)
			s.hub.give(s.rays[0].write(c.both))
			s.hub.write(c.here)
			s.rays[0].write(c.there)
			s.rays[1].give(s.rays[0].log.Entries)
			s.rays[2].give(s.rays[0].log.Entries)
			s.run(2 * time.Second)
			s.agreed(t, c.there)
			if said := s.hub.said; said[wire.ClassCells] > 0 != c.cells || said[wire.ClassFingerprints] > 0 != c.ranges {
				t.Errorf("%d frames of cells, %d of fingerprints", said[wire.ClassCells], said[wire.ClassFingerprints])
			}
		})
	}
}

// TestLeftToBroadcast checks that operations that are in flight or awaited are not pulled until they are overdue.
func TestLeftToBroadcast(t *testing.T) {
	s := newStar(1, 0)
	s.run(time.Second)
	flying := s.rays[0].write(20)
	s.run(broadcastDelay)
	s.hub.give(flying)
	s.hub.awaited = true
	s.hub.give(s.rays[0].write(2)[1:])
	s.run(syncTimeout)
	if n := s.hub.said[wire.ClassPull] + s.hub.said[wire.ClassWant]; n != 0 {
		t.Fatalf("asked %d times", n)
	}
	s.run(time.Second)
	s.agreed(t, 1)
}

func TestIdleComparisons(t *testing.T) {
	s := newStar(5, 0)
	s.run(10 * time.Second)
	clear(s.hub.said[:])
	s.run(3 * idlePeriods * time.Second)
	if want := ([wire.Classes]int{wire.ClassFrontier: 15}); s.hub.said != want {
		t.Errorf("sent %v", s.hub.said)
	}
}

// branches returns two branches of one chain, each longer than a frame, on sides with the same key and incarnation.
func branches(long int) (a, b *third) {
	store := op.NewStore(64 << 20)
	a, b = newThird(50, store, 0), newThird(50, store, 0)
	b.give(newThird(51, store, 0).write(1))
	a.write(long)
	b.write(long)
	return a, b
}

// TestLongForks checks forks that chain tips do not reveal, so that summaries would deliver neither branch.
func TestLongForks(t *testing.T) {
	a, b := branches(packOps + 100)
	t.Run("a newcomer gets what was built on one while it was hidden", func(t *testing.T) {
		s := newStar(1, 0)
		x := s.rays[0]
		x.give(a.log.Entries)
		x.write(packOps + 100)
		x.give(b.log.Entries)
		s.run(time.Second)
		if s.agreed(t, x.log.Count()-1); len(s.hub.journal.Blamed()) != 1 || s.hub.said[wire.ClassResume] == 0 {
			t.Error("no fork, or a short log")
		}
	})
	t.Run("a tail comes on which nobody builds", func(t *testing.T) {
		s := newStar(1, 0)
		s.rays[0].give(slices.Concat(a.log.Entries, b.log.Entries))
		s.hub.give(slices.Concat(a.log.Entries, b.log.Entries[:10]))
		s.run(time.Second)
		s.agreed(t, b.log.Count()-10)
	})
}

// TestBoastersGiveWay checks that two peers that always advertise falsely and never answer delay an honest neighbour by
// one timeout each, and never again.
func TestBoastersGiveWay(t *testing.T) {
	s := newStar(1, 2)
	boast := wire.Append(nil, wire.V3, &wire.Frontier{Space: s.hub.log.ID, Count: 1000, Settled: true})
	for i, wait := 1, 2*syncTimeout+time.Second; i < 40; i, wait = i+1, broadcastDelay+time.Second {
		s.rays[0].write(1)
		for range 4 * wait / time.Second {
			s.hub.hear(2, boast)
			s.hub.hear(3, boast)
			s.run(time.Second / 4)
		}
		s.agreed(t, i)
	}
}

// TestNothingPilesUp checks that, behind a partition, a missing parent and a neighbour's claim are each requested only
// once.
func TestNothingPilesUp(t *testing.T) {
	s := newStar(1, 0)
	s.hub.give(s.rays[0].write(2)[1:])
	s.run(time.Second / 4)
	s.cut = true
	s.run(25 * time.Second)
	if said := s.hub.said; said[wire.ClassWant] != 1 || said[wire.ClassPull] != 1 {
		t.Errorf("%d wishes, %d pulls", said[wire.ClassWant], said[wire.ClassPull])
	}
}

// TestDeepGap checks that a long chain of missing parents is not fetched one by one.
func TestDeepGap(t *testing.T) {
	s := newStar(1, 0)
	s.hub.give(s.rays[0].write(100)[99:])
	s.run(2 * time.Second)
	s.agreed(t, 102) // two by id, then all
}

func TestGoneLinksAreForgotten(t *testing.T) {
	s := newStar(0, 3)
	s.hub.hear(2, wire.Append(nil, wire.V3, &wire.Frontier{Space: s.hub.log.ID, Count: 9, Settled: true}))
	s.run(time.Second)
	s.hub.overlay.ConnDown(&step.ConnDown{Conn: 2})
	s.run(sweepPeriods * time.Second)
	if x := s.hub.r.spaces[0]; len(x.partners) != 2 || x.turnHolder != nil {
		t.Errorf("%d partners, holder %v", len(x.partners), x.turnHolder)
	}
}

// FuzzReconciler checks that, whatever a peer sends in its own session or in one that it has lured the node into, it
// gets at most one copy of the log and the node still catches up with another peer. Each frame is a class and the bytes
// after the space id.
func FuzzReconciler(f *testing.F) {
	store, one := op.NewStore(1<<20), wire.Session{Number: 1}
	entries := newThird(9, store, 0).write(60)
	var seeds [][]byte
	for _, frame := range []wire.Frame{
		&wire.Pull{Session: one, Upto: 99, Count: 51}, &wire.Cells{Session: one, Cells: make([]wire.Cell, 32)},
		&wire.Fingerprints{Session: one, Prints: make([]wire.Fingerprint, 13)}, &wire.Resume{Session: one},
		&wire.Progress{Session: one, Cells: 40}, &wire.Ranges{Session: one, Ranges: make([]wire.Range, 2)}, &wire.Frontier{Count: 70},
	} {
		seeds = append(seeds, slices.Delete(wire.Append(nil, wire.V3, frame)[1:], 1, 33))
	}
	for i := range len(seeds) - 2 {
		f.Add(seeds[i], seeds[i+1], seeds[i+2])
	}
	f.Fuzz(func(t *testing.T, a, b, c []byte) {
		s := &star{hub: newThird(1, store, 2), rays: []*third{newThird(2, store, 1)}}
		stranger := newThird(3, store, 1)
		s.hub.give(entries[:50])
		s.rays[0].give(entries)
		s.hub.hear(2, wire.Append(nil, wire.V3, &wire.Frontier{Space: s.hub.log.ID, Count: 99, Settled: true}))
		for _, x := range slices.Repeat([][]byte{a, b, c}, 2) {
			if len(x) > 0 {
				s.hub.hear(2, slices.Concat([]byte{wire.V3, x[0]}, s.hub.log.ID[:], x[1:]))
			}
		}
		if s.hub.flush(func(_ step.Conn, b []byte) { stranger.hear(1, b) }); stranger.copies > 51 {
			t.Fatalf("drew %d operations", stranger.copies)
		}
		s.run(syncTimeout + time.Second)
		s.agreed(t, 10)
	})
}

// TestPinnedHaveTurns checks that heads are compared on a link outside the active view once it is pinned.
func TestPinnedHaveTurns(t *testing.T) {
	s := newThird(1, op.NewStore(1<<20), 1)
	s.overlay.ConnUp(&step.ConnUp{Conn: 2, Peer: 1}, 0, &s.out)
	s.overlay.Hello(s.overlay.Link(2), newest{}.Hello([]op.SpaceID{s.log.ID}), &s.out)
	s.out.Reset()
	for links := 1; links <= 2; links++ {
		s.r.Compare(0, &s.out)
		s.r.Compare(0, &s.out)
		if to, _ := s.sent(); len(slices.Compact(to)) != links {
			t.Errorf("told over %v, want %d links", to, links)
		}
		s.overlay.Pin(1)
	}
}

// reconnect replaces peer 1's connection with a new one.
func (s *third) reconnect(c step.Conn) {
	s.overlay.ConnDown(&step.ConnDown{Conn: c})
	s.r.sweep()
	s.overlay.ConnUp(&step.ConnUp{Conn: c + 1, Peer: 1}, s.now, &s.out)
	s.overlay.Hello(s.overlay.Link(c+1), newest{}.Hello([]op.SpaceID{s.log.ID}), &s.out)
	s.overlay.Link(c + 1).Version = wire.V3
}

// TestQuotasOutlastLinks checks that a peer that reconnects for each pull still gets one copy of the log per rate-limit
// window.
func TestQuotasOutlastLinks(t *testing.T) {
	s := newStar(1, 0)
	pull := wire.Append(nil, wire.V3, &wire.Pull{Session: wire.Session{Space: s.hub.log.ID}, Upto: uncounted, Count: 1, Heads: wire.IDsOf(s.hub.log.Heads()...)})
	s.hub.write(49)
	for c := step.Conn(1); c <= 20; c++ {
		s.hub.hear(c, pull)
		s.hub.flush(func(_ step.Conn, b []byte) { s.rays[0].hear(1, b) })
		s.hub.now += syncTimeout / 10
		s.hub.r.Repair(s.hub.now, &s.hub.out)
		s.hub.reconnect(c)
	}
	if got := s.rays[0].copies; got != 2*50 {
		t.Errorf("drew %d operations in two spells", got)
	}
}

// TestSuspicionOutlastsLinks checks that reconnecting does not clear a false advertiser's record, and that it
// eventually expires.
func TestSuspicionOutlastsLinks(t *testing.T) {
	s := newStar(0, 1)
	for c := step.Conn(1); c <= 2; c++ {
		s.hub.hear(c, wire.Append(nil, wire.V3, &wire.Frontier{Space: s.hub.log.ID, Count: 9, Settled: true}))
		s.hub.hear(c, wire.Append(nil, wire.V3, &wire.Progress{Session: wire.Session{Space: s.hub.log.ID, Number: 1}, State: wire.Done}))
		s.run(time.Second)
		s.hub.reconnect(c)
	}
	s.run(time.Second)
	s.hub.overlay.ConnDown(&step.ConnDown{Conn: 3})
	s.run(suspicionPeriod + sweepPeriods*time.Second)
	if pulls, kept := s.hub.said[wire.ClassPull], len(s.hub.r.spaces[0].records); pulls != 1 || kept != 0 {
		t.Errorf("%d pulls, %d accounts", pulls, kept)
	}
}

// TestWishesWaitForCredit checks that all requested operations are sent, each once, up to the limit.
func TestWishesWaitForCredit(t *testing.T) {
	s := newStar(1, 0)
	entries := s.hub.write(limits.WantedOps + 1)
	for l := s.hub.overlay.Link(1); l.Roomy(); {
		s.hub.overlay.Send(l, step.Reliable, &wire.Graft{}, &s.hub.out)
	}
	for _, e := range entries {
		s.hub.hear(1, wire.Append(nil, wire.V3, &wire.Want{Space: s.hub.log.ID, IDs: wire.IDsOf(e.Op.ID, e.Op.ID)}))
	}
	for s.hub.flush(func(_ step.Conn, b []byte) { s.rays[0].hear(1, b) }) {
	}
	if x := s.rays[0]; x.copies != limits.WantedOps || x.log.Count() != limits.WantedOps+1 {
		t.Errorf("%d copies of %d operations", x.copies, x.log.Count()-1)
	}
}

// TestFarBehindTakesAll checks that operations newer than the supplier's claim are left to the broadcast, unless the
// node is far behind.
func TestFarBehindTakesAll(t *testing.T) {
	for claimed, want := range map[int]int{pushOps - 1: pushOps - 1, pushOps: pushOps + 5} {
		s := newStar(1, 0)
		s.rays[0].write(claimed + 5)
		s.hub.hear(1, wire.Append(nil, wire.V3, &wire.Frontier{Space: s.hub.log.ID, Count: uint32(1 + claimed), Settled: true}))
		s.hub.flush(s.rays[0].hear)
		if s.rays[0].flush(s.hub.hear); s.hub.copies != want {
			t.Errorf("of a claim of %d came %d", claimed, s.hub.copies)
		}
	}
}

// TestPullIsReportedWhereItIsNews checks that a pull is reported at once to all neighbours but those that have advertised
// the resulting state.
func TestPullIsReportedWhereItIsNews(t *testing.T) {
	for own, want := range [][]step.Conn{{3}, {1, 2, 3}} {
		s := newStar(3, 0)
		supplier := s.rays[0]
		supplier.write(5)
		s.hub.write(own)
		claim := &wire.Frontier{Space: s.hub.log.ID, Count: uint32(supplier.log.Count()), Digest: supplier.log.HeadsDigest(), Settled: true}
		s.hub.hear(1, wire.Append(nil, wire.V3, claim))
		s.hub.hear(2, wire.Append(nil, wire.V3, claim))
		var reported []step.Conn
		deliver := func(c step.Conn, b []byte) {
			if wire.Class(b) == wire.ClassFrontier {
				reported = append(reported, c)
			} else {
				supplier.hear(1, b)
			}
		}
		for s.hub.flush(deliver) {
			supplier.flush(s.hub.hear)
		}
		if s.hub.copies != 5 || !slices.Equal(reported, want) {
			t.Errorf("with %d own operations, a pull of %d was reported over %v, want 5 over %v", own, s.hub.copies, reported, want)
		}
	}
}
