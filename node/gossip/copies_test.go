package gossip

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// supplier is a caster that also serves pulls. Its peers have only the genesis, and peer 1 resolves references.
type supplier struct {
	*caster
	reconciler *Reconciler
	pulls      uint32
}

// newSupplier returns a supplier that has admitted some operations, but has not broadcast them.
func newSupplier(names ...string) *supplier {
	s := &supplier{caster: newCaster(Flood{}, 0)}
	s.reconciler = NewReconciler(s.side.Gossip, rand.New(rand.NewPCG(1, 2)), s.Awaited)
	for _, name := range names {
		s.side.journal.Receive(0, s.ops[name].Bytes, new(step.Effects))
	}
	for _, line := range []string{"newer 1", "join 1", "ihave 1"} {
		s.do(line)
	}
	return s
}

// take handles a frame of reconciliation, and returns the names of the operations in the response.
func (s *supplier) take(c step.Conn, f wire.Frame) (names []string) {
	l := s.side.overlay.Link(c)
	s.reconciler.Take(l, f, s.side.now, &s.side.out)
	_, frames := s.sent()
	for _, b := range frames {
		frame, _ := wire.Decode(wire.Newest, b, &s.holder)
		if push, ok := frame.(*wire.Push); ok {
			ops, _ := op.Loose(push.Ops)
			for _, raw := range ops {
				o, _ := s.store.Open(raw)
				names = append(names, s.called(shortID(o.ID)))
			}
		}
	}
	s.side.overlay.Drained(&step.Drained{Conn: c})
	return names
}

// pull starts a pull of everything, and returns the operations of its first pack.
func (s *supplier) pull(c step.Conn) string {
	s.pulls++
	f := &wire.Pull{Session: s.session(), Upto: uncounted, Count: 1, Heads: wire.IDsOf(s.log.Op(0).ID), Gently: true}
	return strings.Join(s.take(c, f), " ")
}

func (s *supplier) session() wire.Session { return wire.Session{Space: s.log.ID, Number: s.pulls} }

// request reports a request for a receipt on the first link.
func (s *supplier) request(name string) {
	s.recordCopies(s.side.overlay.Link(1), s.log.ID, [][]byte{s.ops[name].Bytes})
}

// publish broadcasts an admitted operation, and returns what is sent.
func (s *supplier) publish(name string) string {
	e, _ := s.log.Get(s.ops[name].ID)
	s.Publish(s.log.ID, s.log.Entries[e.Index:e.Index+1], false)
	return s.do("wait 0")
}

func wantSent(t *testing.T, what, got, want string) {
	t.Helper()
	if got != want {
		t.Errorf("%s: sent %q, want %q", what, got, want)
	}
}

func TestPullOmitsACarriedOperationOnce(t *testing.T) {
	senders := map[string]func(*supplier){
		"pull":      func(s *supplier) { s.pull(1) },
		"broadcast": func(s *supplier) { s.publish("L1") },
		"want":      func(s *supplier) { s.take(1, &wire.Want{Space: s.log.ID, IDs: wire.IDsOf(s.ops["L1"].ID)}) },
		"request":   func(s *supplier) { s.request("L1") },
	}
	for name, send := range senders {
		t.Run(name, func(t *testing.T) {
			s := newSupplier("L1", "L2")
			send(s)
			wantSent(t, "on another connection", s.pull(2), "L1")
			wantSent(t, "the next pull", s.pull(1), "L2")
			wantSent(t, "the peer asks again", s.pull(1), "L1")
		})
	}
}

func TestPullRepeatsASmallFrame(t *testing.T) {
	s := newSupplier("a")
	s.publish("a")
	wantSent(t, "the pull", s.pull(1), "a")
	if len(s.Broadcast.copies) != 0 {
		t.Errorf("%d records after small frames, want none", len(s.Broadcast.copies))
	}
}

func TestBroadcastNamesAPulledOperation(t *testing.T) {
	s := newSupplier("L1")
	s.pull(1)
	wantSent(t, "the broadcast", s.publish("L1"), "gossip id of L1 to 1")
	wantSent(t, "the peer requests it", s.do("iwant 1 L1"), "gossip L1/1 to 1")
}

func TestBroadcastCopiesToAPeerWithoutReferences(t *testing.T) {
	s := newSupplier("L1")
	s.side.overlay.Link(1).TakesReferences = false
	s.pull(1)
	wantSent(t, "the broadcast", s.publish("L1"), "gossip L1/1 to 1")
}

func TestBroadcastSeesOnlyThePacksOfASecondLink(t *testing.T) {
	s := newSupplier("L1", "L2")
	s.side.overlay.Link(2).Peer = 1
	s.recordCopies(s.side.overlay.Link(2), s.log.ID, [][]byte{s.ops["L1"].Bytes})
	wantSent(t, "the pull", s.pull(2), "L2")
	wantSent(t, "after a pack", s.publish("L2"), "gossip id of L2 to 1")
	wantSent(t, "after a request", s.publish("L1"), "gossip L1/1 to 1")
}

// The pull takes the peer's second link, so the broadcast has a whole window.
func TestLargeBroadcastWaitsForAPull(t *testing.T) {
	for name, isAbandoned := range map[string]bool{"finished": false, "abandoned": true} {
		t.Run(name, func(t *testing.T) {
			s := newSupplier("L1", "L2")
			s.side.overlay.Link(2).Peer = 1
			s.pull(2)
			wantSent(t, "a large operation", s.do("push 0 L3"), "")
			wantSent(t, "a small operation", s.do("push 0 a"), "gossip a/1 to 1")
			if isAbandoned {
				s.side.now += timing.LongestSilence
			} else {
				s.take(2, &wire.Resume{Session: s.session()})
			}
			wantSent(t, "after the pull", s.do("wait 0"), "gossip L3/1 to 1")
		})
	}
}

func TestPullOmitsOnlyPacksIfThePeerMayDrop(t *testing.T) {
	lacks := []uint32{1, 2, 3}
	for bufferSize, want := range map[int][]uint32{2: {1, 2, 3}, 1: {1}} {
		c := &copies{}
		c.addPack(lacks[:1])
		c.add(2)
		c.add(3)
		c.notePull(lacks, bufferSize)
		got := slices.DeleteFunc(slices.Clone(lacks), func(i uint32) bool { return !c.omit(i) })
		if !slices.Equal(got, want) {
			t.Errorf("with a buffer of %d, a pull omits %v, want %v", bufferSize, got, want)
		}
	}
}

func TestRecordEndsWithItsLink(t *testing.T) {
	s := newSupplier("L1")
	s.pull(1)
	s.pull(2)
	s.side.overlay.ConnDown(&step.ConnDown{Conn: 2})
	for i := range sweepPeriods {
		s.reconciler.Compare(time.Duration(i)*time.Second, &s.side.out)
	}
	if len(s.Broadcast.copies) != 1 {
		t.Errorf("%d records, want 1 for the open link", len(s.Broadcast.copies))
	}
}
