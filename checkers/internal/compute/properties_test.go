package compute_test

import (
	"crypto/sha256"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestWorkerViolations plays one fault of a worker, and expects the first violation to name its property and the worker.
func TestWorkerViolations(t *testing.T) {
	const worker = 2
	for _, c := range []struct {
		property string
		play     func(*checktest.Fixture)
	}{
		{"compute/correct-model", func(s *checktest.Fixture) {
			s.Event(worker, sim.OnRun, nil, &step.Run{Kernel: "sum", Model: []byte("another")})
		}},
		{"compute/correct-model", func(s *checktest.Fixture) { // a model of which only the hash is known
			s.Truth.Models = map[string][32]byte{"text.embed": sha256.Sum256([]byte("manifest"))}
			s.Event(worker, sim.OnRun, nil, &step.Run{Kernel: "text.embed"})
		}},
		{"compute/model-cached", func(s *checktest.Fixture) {
			weights := []byte("weights")
			sum := sha256.Sum256(weights)
			s.Event(worker, sim.OnBoot, &step.Boot{Disk: []step.Record{{Key: "cache/model", Value: append(weights, sum[:]...)}}}, nil)
			s.Event(worker, sim.OnRun, nil, &step.Run{Kernel: step.Fetch, Input: sum[:]})
		}},
		{"compute/withdrawal-honoured", func(s *checktest.Fixture) {
			s.Withdraw(worker)
			s.Note(worker, step.Note{Kind: step.NoteConsent, N: 1})
		}},
		{"compute/valid-result", func(s *checktest.Fixture) {
			noTask := s.Message(1, "not a task")
			s.Asker = 1
			result := map[int]any{0: noTask.ID[:], 1: []byte("output")}
			s.Publish(worker, 0, s.Signers[worker-1].Write(s.Space, "compute.result", result, nil, noTask))
		}},
	} {
		t.Run(c.property, func(t *testing.T) {
			s := checktest.New(t, checkers.All, nil)
			s.Channel(1)
			c.play(s)
			v := s.Finish()["compute"]
			if len(v.Violations) == 0 || v.Violations[0].Property != c.property || v.Violations[0].Hosts[0] != worker {
				t.Errorf("%v: %s: %+v", v.Outcome, v.Why, v.Violations)
			}
		})
	}
}
