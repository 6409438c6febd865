package authz_test

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestLostProof sends one side of a fork to host 2 alone, which crashes before any sample has shown it. That excuses a
// blame that the host made while it had both sides, and no other.
func TestLostProof(t *testing.T) {
	for _, c := range []struct {
		name string
		host sim.HostID // whose blame is a violation; 0 for none
		play func(s *checktest.Fixture, kept, lost *optest.Op, blame func(sim.HostID, *optest.Op))
	}{
		{"it came last", 0, func(s *checktest.Fixture, kept, lost *optest.Op, blame func(sim.HostID, *optest.Op)) {
			s.Everyone(kept)
			s.Apply(2, lost)
			blame(2, lost)
		}},
		{"it came first", 0, func(s *checktest.Fixture, kept, lost *optest.Op, blame func(sim.HostID, *optest.Op)) {
			s.Apply(2, lost)
			s.Everyone(kept)
			blame(2, kept)
		}},
		{"it came after the blame", 2, func(s *checktest.Fixture, kept, lost *optest.Op, blame func(sim.HostID, *optest.Op)) {
			s.Everyone(kept)
			blame(2, kept)
			s.Apply(2, lost)
		}},
		{"it came before an earlier reboot", 2, func(s *checktest.Fixture, kept, lost *optest.Op, blame func(sim.HostID, *optest.Op)) {
			s.Apply(2, lost)
			s.Forget(lost, 2)
			s.Lose(2)
			s.Everyone(kept)
			blame(2, kept)
		}},
		{"another host blames without it", 3, func(s *checktest.Fixture, kept, lost *optest.Op, blame func(sim.HostID, *optest.Op)) {
			s.Everyone(kept)
			s.Apply(2, lost)
			blame(2, lost)
			blame(3, kept)
		}},
	} {
		s := checktest.New(t, checkers.All, nil)
		s.Channel(1)
		before, device := *s.Signers[5], optest.PublicKey(s.Signers[5].Device)
		kept := s.ByzantineOp("send_message", nil, []any{0, "Message"})
		*s.Signers[5] = before
		lost := s.ByzantineOp("send_message", nil, []any{0, "Thread"})
		c.play(s, kept, lost, func(h sim.HostID, w *optest.Op) {
			s.Note(h, step.Note{Kind: step.NoteBlamed, Op: w.ID, Data: device[:]})
		})
		s.Forget(lost, 2)
		s.Lose(2)
		s.Sample()
		v := s.Finish()["no-framing"]
		if c.host == 0 {
			if v.Outcome != sim.Pass {
				t.Errorf("%s: got %v: %s, want a pass", c.name, v.Outcome, v.Why)
			}
		} else if v.Outcome != sim.Fail || v.Violations[0].Property != "no-framing/proven-blame" || v.Violations[0].Hosts[0] != c.host {
			t.Errorf("%s: got %v: %s, want an unproven blame by host %d", c.name, v.Outcome, v.Why, c.host)
		}
	}
}
