package checkers

import (
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestATwinThatIsLost: host 2 alone is sent an operation of the liar, and crashes before any sample has shown it. That excuses what it
// blamed with both in hand, and nothing else.
func TestATwinThatIsLost(t *testing.T) {
	for _, c := range []struct {
		name, words string
		play        func(s *stage, kept, lost *written, blame func(sim.HostID, *written))
	}{
		{"it came last", "", func(s *stage, kept, lost *written, blame func(sim.HostID, *written)) {
			s.everyone(kept)
			s.apply(2, lost)
			blame(2, lost)
		}},
		{"it came first", "", func(s *stage, kept, lost *written, blame func(sim.HostID, *written)) {
			s.apply(2, lost)
			s.everyone(kept)
			blame(2, kept)
		}},
		{"it came after the blame", "host 2 blames", func(s *stage, kept, lost *written, blame func(sim.HostID, *written)) {
			s.everyone(kept)
			blame(2, kept)
			s.apply(2, lost)
		}},
		{"it came in a former life", "host 2 blames", func(s *stage, kept, lost *written, blame func(sim.HostID, *written)) {
			s.apply(2, lost)
			s.forget(lost, 2)
			s.lose(2)
			s.everyone(kept)
			blame(2, kept)
		}},
		{"another host blames without it", "host 3 blames", func(s *stage, kept, lost *written, blame func(sim.HostID, *written)) {
			s.everyone(kept)
			s.apply(2, lost)
			blame(2, lost)
			blame(3, kept)
		}},
	} {
		s := newStage(t, nil)
		s.channel(1)
		before, device := *s.pens[5], public(s.pens[5].device)
		kept := s.lie("send_message", nil, []any{0, "Message"})
		*s.pens[5] = before
		lost := s.lie("send_message", nil, []any{0, "Thread"})
		c.play(s, kept, lost, func(h sim.HostID, w *written) {
			s.note(h, step.Note{Kind: step.NoteBlamed, Op: w.id, Data: device[:]})
		})
		s.forget(lost, 2)
		s.lose(2)
		s.sample()
		if v := s.finish()["no-framing"]; (v.Outcome == sim.Pass) != (c.words == "") || !strings.Contains(v.Why, c.words) {
			t.Errorf("%s: %v: %s\nwant %q", c.name, v.Outcome, v.Why, c.words)
		}
	}
}
