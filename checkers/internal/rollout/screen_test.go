package rollout_test

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func screened(t *truth.Truth) []sim.Checker { return checkers.AllWithoutLaunchers(checkers.All(t), t) }

// A retired host may stay behind, but its state must follow from the operations that it has.
func TestStateOfARetiredHost(t *testing.T) {
	const retired = 4
	for _, isWrong := range []bool{false, true} {
		s := checktest.New(t, screened, func(t *truth.Truth) { t.Rollout.Minimum, t.Rollout.RetiredAt = 2, time.Millisecond })
		s.Skip = func(h sim.HostID, _ *optest.Op) bool { return h == retired }
		s.Message(3, "hello")
		if isWrong {
			s.Peers[retired-1].Twist[step.InspectState] = checktest.Flip
		}
		if v := s.Finish()["convergence"]; (v.Outcome == sim.Fail) != isWrong {
			t.Errorf("with a wrong state (%t): %v: %s", isWrong, v.Outcome, v.Why)
		}
	}
}

// TestOperationsOfARetiredHost has a host below the minimum version create a note, which reaches the others.
func TestOperationsOfARetiredHost(t *testing.T) {
	const retired = 4
	for requested, want := range map[string][]string{
		"note": nil,
		"task": {"convergence/signed-as-requested"},
		"":     {"convergence/no-invented-operations"},
	} {
		s := checktest.New(t, screened, func(t *truth.Truth) { t.Rollout.Minimum, t.Rollout.RetiredAt = 2, time.Millisecond })
		request := uint64(999)
		if requested != "" {
			request = s.Ask(retired, map[string]any{"do": "graph_create", "type": requested})
		}
		s.Publish(retired, request, s.Signers[retired-1].Write(s.Space, "graph.edit", nil, []any{[]any{0, "note"}}, s.Heads...))
		var got []string
		for _, v := range s.Finish()["convergence"].Violations {
			got = append(got, v.Property)
		}
		if !slices.Equal(got, want) {
			t.Errorf("with a request for %q: violated %v, want %v", requested, got, want)
		}
	}
}
