package membership

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// ring plays a run in which six honest hosts form a ring, with full views. A connection's number is its peer's.
type ring struct {
	*checktest.Fixture
	passive int // the size of every passive view
}

func newRing(t *testing.T) *ring {
	build := func(tr *truth.Truth) []sim.Checker {
		o := NewOverlay(tr, model.NewConnections(tr))
		return []sim.Checker{o, NewEclipse(o)}
	}
	s := &ring{passive: 3, Fixture: checktest.New(t, build, func(tr *truth.Truth) {
		tr.Views = truth.ViewFigures{Active: 3, Passive: 3, Cycle: 10 * time.Second, Answer: time.Second, Degree: 8}
		tr.Views.LeafStay = 5 * time.Minute
		tr.Node.Dials = 2
		for i := range tr.Hosts {
			tr.Hosts[i].Honest, tr.Hosts[i].Protocol = true, 3
		}
	})}
	for h := sim.HostID(1); h <= 6; h++ {
		s.link(h, h%6+1)
	}
	return s
}

// Inspect answers the query for a passive view, the only one that the checkers make.
func (s *ring) Inspect(sim.HostID, string) []byte { return make([]byte, 1+4*s.passive) }

func (s *ring) add(h, peer sim.HostID) {
	s.Note(h, step.Note{Kind: step.NoteNeighbour, Op: s.Space, Peer: sim.AddrOf(peer), N: int64(peer)})
}

func (s *ring) remove(h, peer sim.HostID) {
	s.Note(h, step.Note{Kind: step.NoteNeighbour, Op: s.Space, Peer: sim.AddrOf(peer), N: -int64(peer)})
}

func (s *ring) link(a, b sim.HostID) {
	for _, c := range [][2]sim.HostID{{a, b}, {b, a}} {
		s.Event(c[0], sim.OnConnUp, &step.ConnUp{Conn: step.Conn(c[1]), Peer: sim.AddrOf(c[1])}, nil)
		s.add(c[0], c[1])
	}
}

func (s *ring) unlink(a, b sim.HostID) {
	for _, c := range [][2]sim.HostID{{a, b}, {b, a}} {
		s.remove(c[0], c[1])
		s.Event(c[0], sim.OnConnDown, &step.ConnDown{Conn: step.Conn(c[1])}, nil)
	}
}

// verdicts ends the run after the network has settled, and returns the verdicts of overlay and eclipse.
func (s *ring) verdicts() (all []sim.Verdict) {
	for _, c := range s.Checkers {
		all = append(all, c.Verdict(sim.End{At: s.Now + 30*time.Second, View: s}))
	}
	return all
}

func TestFullRingPasses(t *testing.T) {
	for _, v := range newRing(t).verdicts() {
		if v.Outcome != sim.Pass {
			t.Errorf("%s: %v: %s", v.Checker, v.Outcome, v.Why)
		}
	}
}

// TestEachPropertyFails injects one fault for each property, and checks the first violation's property and hosts.
func TestEachPropertyFails(t *testing.T) {
	cases := map[string]struct {
		hosts []sim.HostID
		play  func(s *ring)
	}{
		"overlay/live-connections":    {[]sim.HostID{1, 4}, func(s *ring) { s.add(1, 4) }},
		"overlay/distinct-neighbours": {[]sim.HostID{1, 2}, func(s *ring) { s.add(1, 2) }},
		"overlay/active-view-size":    {[]sim.HostID{1}, func(s *ring) { s.link(1, 3); s.link(1, 4) }},
		"overlay/passive-view-size":   {[]sim.HostID{1}, func(s *ring) { s.passive = 4 }},
		"overlay/connectivity":        {[]sim.HostID{6, 1}, func(s *ring) { s.unlink(5, 6); s.unlink(6, 1) }},
		"overlay/failure-detection":   {[]sim.HostID{1, 2}, func(s *ring) { s.Event(2, sim.OnCrash, nil, nil) }},
		"overlay/symmetric-views":     {[]sim.HostID{1, 2}, func(s *ring) { s.remove(2, 1) }},
		"overlay/active-views-fill":   {nil, func(s *ring) { s.unlink(1, 2) }},
		"overlay/passive-views-fill":  {nil, func(s *ring) { s.passive = 0 }},
		"overlay/stable-views": {nil, func(s *ring) {
			s.Now += 30 * time.Second
			s.Checkers[0].Sample(s.Now, s)
			for range 19 {
				s.unlink(1, 2)
				s.link(1, 2)
			}
		}},
		"overlay/leaf-rejoins": {[]sim.HostID{1}, func(s *ring) {
			s.leave(1)
			s.Now += s.Truth.Views.LeafStay
		}},
		"overlay/fixed-links": {[]sim.HostID{1, 3}, func(s *ring) {
			s.Truth.Links = func(_ [32]byte, h sim.HostID) []sim.HostID { return []sim.HostID{(h+4)%6 + 1, h%6 + 1} }
			s.link(1, 3)
		}},
		"eclipse/eclipse-rate": {[]sim.HostID{1}, func(s *ring) { // two anchors cannot both be the one Byzantine host
			s.Truth.Hosts[5].Honest = false
			s.unlink(1, 2)
		}},
	}
	for i, clean := range newRing(t).verdicts() {
		for _, p := range clean.Properties {
			t.Run(p.ID, func(t *testing.T) {
				c, ok := cases[p.ID]
				if !ok {
					t.Fatal("no case")
				}
				s := newRing(t)
				c.play(s)
				v := s.verdicts()[i]
				if len(v.Violations) == 0 || v.Violations[0].Property != p.ID || !slices.Equal(v.Violations[0].Hosts, c.hosts) {
					t.Errorf("%v: %s; want a violation on hosts %v", v.Outcome, v.Why, c.hosts)
				}
			})
		}
	}
}

// TestOnlyRelevantFaultsExcuseASplit splits the ring while a fault is open.
func TestOnlyRelevantFaultsExcuseASplit(t *testing.T) {
	for kind, fails := range map[string]bool{"full-disk": true, "clock-skew": true, "gpu-loss": true, "lossy": false, "frozen-tab": false} {
		s := newRing(t)
		s.Truth.Faults = []sim.Window{{Kind: kind, End: time.Hour}}
		s.Truth.Reach = []truth.Cut{{Parts: func(sim.HostID, sim.HostID) bool { return true }}}
		s.unlink(5, 6)
		s.unlink(6, 1)
		v := s.verdicts()[0]
		if slices.ContainsFunc(v.Violations, func(v sim.Violation) bool { return v.Property == "overlay/connectivity" }) != fails {
			t.Errorf("%s: %v: %s", kind, v.Outcome, v.Why)
		}
	}
}
