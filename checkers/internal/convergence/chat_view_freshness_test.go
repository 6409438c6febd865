package convergence_test

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestViewFreshness has host 2 apply a message while its client subscribes to the channel, and then crash.
func TestViewFreshness(t *testing.T) {
	for name, c := range map[string]struct {
		late bool
		then func(s *checktest.Fixture, refresh func(), message []byte)
	}{
		"soon":                   {false, func(s *checktest.Fixture, refresh func(), _ []byte) { s.Now += 16 * time.Millisecond; refresh() }},
		"late":                   {true, func(s *checktest.Fixture, refresh func(), _ []byte) { s.Now += 2 * time.Second; refresh() }},
		"never":                  {true, func(s *checktest.Fixture, _ func(), _ []byte) { s.Now += 2 * time.Second }},
		"the tab is closed soon": {false, func(s *checktest.Fixture, _ func(), _ []byte) { s.Now += 100 * time.Millisecond }},
		"it is deleted": {false, func(s *checktest.Fixture, _ func(), message []byte) {
			s.Say(3, "delete_message", "delete_message", nil, []any{2, message})
			s.Now += 2 * time.Second
		}},
		"late after a freeze": {true, func(s *checktest.Fixture, refresh func(), _ []byte) {
			s.Truth.Faults = append(s.Truth.Faults, sim.Window{Kind: "frozen-tab", Begin: s.Now, End: s.Now + time.Second})
			s.Truth.Reach = append(s.Truth.Reach, truth.Cut{Parts: func(a, _ sim.HostID) bool { return a == 2 }})
			s.Now += 2*time.Second + truth.TimerSlack + 1
			refresh()
		}},
		"the tab is hidden": {false, func(s *checktest.Fixture, refresh func(), _ []byte) {
			s.Truth.Faults = append(s.Truth.Faults, sim.Window{Kind: "hidden-tab", Begin: s.Now, End: s.Now + time.Minute})
			s.Truth.Reach = append(s.Truth.Reach, truth.Cut{Parts: func(a, _ sim.HostID) bool { return a == 2 }})
			s.Now += 2 * time.Second
			refresh()
		}},
	} {
		t.Run(name, func(t *testing.T) {
			s := checktest.New(t, checkers.All, nil)
			plaza := s.Channel(1)
			channel := append(plaza.ID[:], 0)
			request := s.Ask(2, map[string]any{"do": "view_chat", "channel": channel, "subscribe": true})
			refresh := func() {
				s.Reply(2, request, step.Shown, map[string]any{"channel": channel, "name": nil, "threads": []any{}, "messages": []any{}})
			}
			refresh()
			sends := s.Ask(3, map[string]any{"do": "send_message", "channel": channel, "text": "hello"})
			w := s.Signers[2].Write(s.Space, "send_message", nil, []any{[]any{0, "Message"}, []any{3, 0, "text", "hello"}, []any{1, "in_channel", 0, channel}}, s.Heads...)
			s.Sign(3, sends, w)
			s.Apply(2, w)
			c.then(s, refresh, append(w.ID[:], 0))
			s.Event(2, sim.OnCrash, nil, nil)
			s.Boot(2)
			v := s.Finish()["convergence"]
			if late := resultOf(t, v, "view-freshness").Violated > 0; late != c.late {
				t.Errorf("%v: %s", v.Outcome, v.Why)
			}
		})
	}
}
