package files_test

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// violationsOfOpenTransfers plays two attachments of host 1 that never become durable, and a fetch at host 2 that never ends. Each
// attachment takes 1,000 s on every link. It returns the violations by property, a little more than some time later.
func violationsOfOpenTransfers(t *testing.T, wait time.Duration) map[string]int {
	const size = 1000
	s := checktest.New(t, checkers.All, func(ground *truth.Truth) {
		for i := range 5 {
			ground.Hosts[i].Protocol, ground.Hosts[i].Schema = 5, 5
		}
		ground.Views.Active = len(ground.Hosts)
		ground.Net.Rates = func(sim.HostID) (up, down float64) { return 8, 8 }
	})
	for range 2 {
		request := s.Ask(1, map[string]any{"do": "add_attachment", "data": make([]byte, size)})
		added := s.Signers[0].Write(s.Space, "graph.edit", nil, []any{[]any{0, "Note"}}, s.Heads...)
		s.Sign(1, request, added)
		s.Reply(1, request, step.Accepted, map[string]any{"op": added.ID[:]})
		s.Spread(1, 0, added)
	}
	request := s.Ask(2, map[string]any{"do": "fetch_attachment", "attachment": append(s.Heads[0].ID[:], 0)})
	s.Reply(2, request, step.Shown, map[string]any{"state": "running"})
	s.Now += wait
	violations := map[string]int{}
	for _, p := range s.Finish()["convergence"].Properties {
		violations[p.ID] = int(p.Violated)
	}
	return violations
}

func TestDeadlinesAllowForTheBytesOverTheRate(t *testing.T) {
	for _, c := range []struct {
		wait             time.Duration
		fetches, uploads int
	}{
		{800 * time.Second, 0, 0},
		{1100 * time.Second, 1, 0},
		{1800 * time.Second, 1, 0},
		{2100 * time.Second, 1, 2},
	} {
		got := violationsOfOpenTransfers(t, c.wait)
		fetches, uploads := got["convergence/file-fetch-served"], got["convergence/file-becomes-durable"]
		if fetches != c.fetches || uploads != c.uploads {
			t.Errorf("after %v, %d fetches and %d uploads are late, want %d and %d", c.wait, fetches, uploads, c.fetches, c.uploads)
		}
	}
}
