package authz_test

import (
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestATwinThatIsLost: host 2 alone is sent an operation of the liar, and crashes before any sample has shown it. That excuses what it
// blamed with both in hand, and nothing else.
func TestATwinThatIsLost(t *testing.T) {
	for _, c := range []struct {
		name, words string
		play        func(s *checktest.Fixture, kept, lost *optest.Op, blame func(sim.HostID, *optest.Op))
	}{
		{"it came last", "", func(s *checktest.Fixture, kept, lost *optest.Op, blame func(sim.HostID, *optest.Op)) {
			s.Everyone(kept)
			s.Apply(2, lost)
			blame(2, lost)
		}},
		{"it came first", "", func(s *checktest.Fixture, kept, lost *optest.Op, blame func(sim.HostID, *optest.Op)) {
			s.Apply(2, lost)
			s.Everyone(kept)
			blame(2, kept)
		}},
		{"it came after the blame", "host 2 blames", func(s *checktest.Fixture, kept, lost *optest.Op, blame func(sim.HostID, *optest.Op)) {
			s.Everyone(kept)
			blame(2, kept)
			s.Apply(2, lost)
		}},
		{"it came in a former life", "host 2 blames", func(s *checktest.Fixture, kept, lost *optest.Op, blame func(sim.HostID, *optest.Op)) {
			s.Apply(2, lost)
			s.Forget(lost, 2)
			s.Lose(2)
			s.Everyone(kept)
			blame(2, kept)
		}},
		{"another host blames without it", "host 3 blames", func(s *checktest.Fixture, kept, lost *optest.Op, blame func(sim.HostID, *optest.Op)) {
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
		if v := s.Finish()["no-framing"]; (v.Outcome == sim.Pass) != (c.words == "") || !strings.Contains(v.Why, c.words) {
			t.Errorf("%s: %v: %s\nwant %q", c.name, v.Outcome, v.Why, c.words)
		}
	}
}
