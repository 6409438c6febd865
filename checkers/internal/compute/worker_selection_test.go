package compute_test

import (
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestSelectionUsesRequesterKnowledge invalidates one offer before the lottery and another after it, so that neither
// the final authorization result nor the original offers show which worker was selected.
func TestSelectionUsesRequesterKnowledge(t *testing.T) {
	const requester, adam, mia, max = 1, 2, 3, 4
	for n := range 200 {
		s := checktest.New(t, checkers.All, nil)
		s.Channel(requester)
		lend := func(h sim.HostID) *optest.Op {
			s.Note(h, step.Note{Kind: step.NoteConsent, N: 1})
			return s.Say(h, "consent", "compute.offer", map[int]any{0: true, 1: 2, 2: "cpu"})
		}
		since := lend(adam)
		lend(mia)
		last := lend(max)
		void := s.Publish(requester, 0, s.Signers[requester-1].Write(s.Space, "rights.revoke", optest.Revoke(s.Signers[mia-1]), nil, since))
		s.Heads = []*optest.Op{last, void}
		task := s.Say(requester, "submit_task", "compute.task", map[int]any{0: "sum", 1: []byte{byte(n)}, 2: 1, 3: 1})
		order := []sim.HostID{adam, mia, max}
		slices.SortFunc(order, s.Order(task))
		if !slices.Equal(order, []sim.HostID{mia, max, adam}) {
			continue
		}
		s.Asker = requester
		out := append([]byte("sum:"), byte(n))
		result := s.Publish(max, 0, s.Signers[max-1].Write(s.Space, "compute.result", map[int]any{0: task.ID[:], 1: out}, nil, task))
		s.Accept(requester, task, out, result)
		s.Publish(adam, 0, s.Signers[adam-1].Write(s.Space, "rights.revoke", optest.Revoke(s.Signers[max-1]), nil, since))
		if v := s.Finish()["compute"]; v.Outcome == sim.Fail {
			t.Errorf("the worker was selected when only one offer was invalidated: %s", v.Why)
		}
		return
	}
	t.Fatal("no task draws the workers in this order")
}
