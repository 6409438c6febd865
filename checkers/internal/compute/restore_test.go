package compute_test

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A restored host computes after a withdrawal at 2 s. That is excused only while neither its backup nor a peer has told it.
func TestRestoreExcusesOnlyAnUnknownWithdrawal(t *testing.T) {
	const worker = 4
	for _, c := range []struct {
		backup         string
		fetched, fails bool
	}{{"1s", false, false}, {"1s", true, true}, {"4s", false, true}} {
		s := checktest.New(t, checkers.All, func(t *truth.Truth) {
			t.Faults = []sim.Window{{Kind: "restored-disk", Begin: 5 * time.Second, End: 5 * time.Second, Args: []sim.Arg{{Name: "backup", Value: c.backup}}}}
			t.Reach = []truth.Cut{{Parts: func(a, _ sim.HostID) bool { return a == worker }}}
		})
		s.Say(worker, "consent", "compute.offer", map[int]any{0: true, 1: 2, 2: "cpu"})
		s.Now = 2 * time.Second
		request := s.Ask(worker, map[string]any{"do": "consent", "on": false})
		withdrawal := s.Signers[worker-1].Write(s.Space, "compute.offer", map[int]any{0: false, 1: 0, 2: "cpu"}, nil, s.Heads...)
		s.Publish(worker, request, withdrawal)
		s.Now = 5 * time.Second
		s.Event(worker, sim.OnCrash, nil, nil)
		s.Forget(withdrawal, worker)
		s.Boot(worker)
		if c.fetched {
			s.Note(worker, step.Note{Kind: step.NoteApplied, Op: withdrawal.ID})
		}
		s.Taken(worker)
		if violates(s, "compute/consent") != c.fails {
			t.Errorf("%+v: got the other verdict", c)
		}
	}
}
