package convergence_test

import (
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A host's own claim that an operation is invalidated does not excuse a state without it.
func TestStateIgnoresHostsInvalidations(t *testing.T) {
	s := checktest.New(t, checkers.All, nil)
	s.Channel(1)
	query := model.InspectQuery(step.InspectState, s.Space)
	before := slices.Clone(s.Inspect(2, query)[1:])
	page := s.Say(3, "graph_create", "graph.edit", nil, []any{0, "page"})
	s.Peers[1].Twist[step.InspectVoid] = func([]byte) []byte { return page.ID[:] }
	s.Peers[1].Twist[step.InspectState] = func([]byte) []byte { return before }
	expect(t, s, "strong-convergence", "host 2 had a state")
}

// A crash excuses the missing denial of an invalid request, but not an operation that was signed for it.
func TestCrashBeforeDenial(t *testing.T) {
	for name, signs := range map[string]bool{"unanswered": false, "signed": true} {
		s := checktest.New(t, checkers.All, nil)
		request := s.Ask(3, map[string]any{"do": "create_channel", "name": ""})
		if signs {
			s.Sign(3, request, s.Signers[2].Write(s.Space, "create_channel", nil, []any{[]any{0, "Channel"}}, s.Heads...))
		}
		s.Event(3, sim.OnCrash, nil, nil)
		s.Boot(3)
		got := resultOf(t, s.Finish()["convergence"], "invalid-requests-denied")
		isExcused := len(got.Excused) == 1 && got.Excused[0].Excuse == "convergence/host-down"
		if isExcused == signs || (got.Violated > 0) != signs {
			t.Errorf("%s: got %+v, want a violation: %t, and otherwise the excuse host-down", name, got, signs)
		}
	}
}
