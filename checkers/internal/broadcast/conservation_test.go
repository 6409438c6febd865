package broadcast

import (
	"encoding/binary"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/all"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// star plays a run in which host 1, the author, is linked to the five other hosts. A connection's number is its peer's.
type star struct{ *checktest.Fixture }

func newStar(t *testing.T, strategy string) star {
	build := func(tr *truth.Truth) []sim.Checker { return []sim.Checker{NewConservation(all.NewHistory(tr))} }
	s := star{checktest.New(t, build, func(tr *truth.Truth) {
		tr.Broadcast = truth.BroadcastFigures{Strategy: strategy, Timeout: time.Second, Small: 1000}
		for i := range tr.Hosts {
			tr.Hosts[i].Honest, tr.Hosts[i].Protocol = true, 3
		}
	})}
	for h := sim.HostID(2); h <= 6; h++ {
		s.link(1, h)
	}
	return s
}

func (s star) link(a, b sim.HostID) {
	for _, c := range [][2]sim.HostID{{a, b}, {b, a}} {
		s.Event(c[0], sim.OnConnUp, &step.ConnUp{Conn: step.Conn(c[1]), Peer: sim.AddrOf(c[1])}, nil)
		s.Note(c[0], step.Note{Kind: step.NoteNeighbour, Op: s.Space, Peer: sim.AddrOf(c[1]), N: int64(c[1])})
	}
}

// save starts a broadcast after a pause.
func (s star) save(text string) *optest.Op {
	s.Now += 5 * time.Second
	w := s.Signers[0].Write(s.Space, "send_message", nil, []any{[]any{0, "Message"}, []any{3, 0, "text", text}}, s.Heads...)
	s.Sign(1, 0, w)
	s.Note(1, step.Note{Kind: step.NoteSaved, Op: w.ID})
	return w
}

func (s star) send(from, to sim.HostID, class byte, body []byte) {
	frame := slices.Concat([]byte{3, 128 + class}, s.Space[:], body)
	s.Now += time.Millisecond
	s.Send(from, step.Conn(to), frame)
	s.Packet(to, from, step.Conn(from), frame)
}

func (s star) gossip(w *optest.Op, to ...sim.HostID) {
	for _, h := range to {
		s.send(1, h, gossipClass, append(binary.AppendUvarint([]byte{1, 1}, uint64(len(w.Bytes))), w.Bytes...))
	}
}

func (s star) request(w *optest.Op) {
	s.send(6, 1, iwantClass, slices.Concat([]byte{1}, w.ID[:16], []byte{1}))
}

// reachAll broadcasts an operation with one payload for each host.
func (s star) reachAll() *optest.Op {
	w := s.save("to all")
	s.gossip(w, 2, 3, 4, 5, 6)
	return w
}

func TestExactBroadcastsPass(t *testing.T) {
	for _, strategy := range []string{"flood", "plumtree"} {
		s := newStar(t, strategy)
		s.reachAll()
		s.reachAll()
		if v := s.Finish()["conservation"]; v.Outcome != sim.Pass || !strings.Contains(v.Why, "2 with exactly") {
			t.Errorf("%s: %v: %s", strategy, v.Outcome, v.Why)
		}
	}
}

// TestEachPropertyFails injects one fault for each property, and checks the first violation's property and hosts.
func TestEachPropertyFails(t *testing.T) {
	author := []sim.HostID{1}
	cases := map[string]struct {
		strategy string
		hosts    []sim.HostID
		play     func(s star)
	}{
		"flood-cost": {"flood", author, func(s star) { s.gossip(s.reachAll(), 2) }},
		"tree-cost":  {"plumtree", author, func(s star) { s.gossip(s.reachAll(), 2) }},
		"tree-forwarding": {"plumtree", author, func(s star) {
			w := s.save("not to host 6")
			s.gossip(w, 2, 3, 4, 5)
			s.Now += time.Second
			s.request(w)
		}},
		"tree-connected": {"plumtree", author, func(s star) {
			s.send(2, 1, pruneClass, s.reachAll().ID[:16])
			s.reachAll()
		}},
		"tree-acyclic":         {"plumtree", author, func(s star) { s.link(2, 3); s.reachAll(); s.reachAll() }},
		"announcement-timeout": {"plumtree", []sim.HostID{6}, func(s star) { s.request(s.save("just saved")) }},
		"send-credit": {"plumtree", []sim.HostID{1, 2}, func(s star) {
			s.Send(1, 2, make([]byte, step.SendCredit))
			s.reachAll()
		}},
		"priority-order": {"plumtree", []sim.HostID{1, 2}, func(s star) {
			s.Send(1, 2, make([]byte, step.SendCredit))
			small, large := s.save("small"), s.save(strings.Repeat("large", 200))
			s.Event(1, sim.OnDrained, &step.Drained{Conn: 2}, nil)
			s.gossip(large, 2)
			s.gossip(small, 2)
		}},
	}
	for _, p := range newStar(t, "flood").Finish()["conservation"].Properties {
		t.Run(p.ID, func(t *testing.T) {
			c, ok := cases[strings.TrimPrefix(p.ID, "conservation/")]
			if !ok {
				t.Fatal("no case")
			}
			s := newStar(t, c.strategy)
			c.play(s)
			v := s.Finish()["conservation"]
			if len(v.Violations) == 0 || v.Violations[0].Property != p.ID || !slices.Equal(v.Violations[0].Hosts, c.hosts) {
				t.Errorf("%v: %s; want a violation on hosts %v", v.Outcome, v.Why, c.hosts)
			}
		})
	}
}

func TestOnlyEvictionExcusesAnIncompleteBroadcast(t *testing.T) {
	for _, kind := range []step.NoteKind{step.NoteForgotten, step.NoteBuffered} {
		s := newStar(t, "plumtree")
		w := s.save("to one")
		s.gossip(w, 2)
		s.Note(2, step.Note{Kind: kind, Op: w.ID})
		s.reachAll()
		v := s.Finish()["conservation"]
		if (v.Outcome == sim.Pass) != (kind == step.NoteForgotten) {
			t.Errorf("after the note %v: %v: %s", kind, v.Outcome, v.Why)
		}
	}
}

// TestCreditUsedUpInTheStepOfASave has the author send another frame first, and then no payload. Only a frame that uses up the
// credit, in the same step, excuses that.
func TestCreditUsedUpInTheStepOfASave(t *testing.T) {
	for _, c := range []struct {
		bytes int
		later time.Duration
		fails bool
	}{{step.SendCredit, 0, false}, {step.SendCredit - 1, 0, true}, {step.SendCredit, time.Millisecond, true}} {
		s := newStar(t, "flood")
		s.save("held back")
		checker := s.Checkers[0].(*Conservation)
		key := sim.Key{At: checker.broadcasts[0].began + c.later}
		checker.Observe(&sim.Event{Key: key, Kind: sim.OnSend, Host: 1, Effect: &step.Send{Conn: 2, Bytes: make([]byte, c.bytes)}})
		if v := s.Finish()["conservation"]; len(v.Violations) > 0 != c.fails {
			t.Errorf("%+v: %v: %s", c, v.Outcome, v.Why)
		}
	}
}

// TestOnlyARecentStallSkipsADeviation delays a message between two other hosts, before a broadcast with a duplicate.
func TestOnlyARecentStallSkipsADeviation(t *testing.T) {
	for ago, fails := range map[time.Duration]bool{time.Second: false, 2 * time.Minute: true} {
		s := newStar(t, "flood")
		s.Truth.Node.LongestWait = 30 * time.Second
		s.link(2, 3)
		s.Send(2, 3, []byte{0})
		s.Now += s.Truth.Net.Latency + time.Second
		s.Packet(3, 2, 2, []byte{0})
		s.Now += ago
		s.gossip(s.reachAll(), 2, 2, 2)
		if v := s.Finish()["conservation"]; len(v.Violations) > 0 != fails {
			t.Errorf("%v after a stall: %v: %s", ago, v.Outcome, v.Why)
		}
	}
}
