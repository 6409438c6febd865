package compute_test

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
)

// TestOnlyTheClientWaivesVerification has a host sign a task with a quorum of 1, and accept a wrong result.
func TestOnlyTheClientWaivesVerification(t *testing.T) {
	for _, c := range []struct {
		asked            int
		byzantine, fails bool
	}{{1, true, false}, {1, false, true}, {2, true, true}} {
		s := checktest.New(t, checkers.All, nil)
		offer := map[int]any{0: true, 1: 2, 2: "cpu"}
		s.Say(2, "consent", "compute.offer", offer)
		s.Everyone(s.ByzantineOp("compute.offer", offer))
		request := s.Ask(3, map[string]any{"do": "submit_task", "quorum": c.asked})
		args := map[int]any{0: "sum", 1: []byte("input"), 2: 1, 3: 2}
		task := s.Publish(3, request, s.Signers[2].Write(s.Space, "compute.task", args, nil, s.Heads...))
		wrong := []byte("wrong")
		result := map[int]any{0: task.ID[:], 1: wrong}
		if c.byzantine {
			s.Everyone(s.ByzantineOp("compute.result", result))
		} else {
			s.Publish(2, 0, s.Signers[1].Write(s.Space, "compute.result", result, nil, task))
		}
		s.Accept(3, task, wrong, s.Heads...)
		if got := violates(s, "compute/correct-result"); got != c.fails {
			t.Errorf("%+v: violated is %v", c, got)
		}
	}
}
