package durability_test

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestHostViolations plays one fault of a host, and expects the first violation to name its property and the host.
func TestHostViolations(t *testing.T) {
	const host = 3
	for _, c := range []struct {
		property string
		play     func(*checktest.Fixture)
	}{
		{"durability/valid-replies", func(s *checktest.Fixture) {
			s.Reply(host, 999, step.Accepted, nil)
		}},
		{"durability/pending-count", func(s *checktest.Fixture) {
			s.Receipts = 0
			s.Message(host, "not durable")
			s.Reply(host, s.Ask(host, map[string]any{"do": "view_storage"}), step.Shown, map[string]any{"undurable": 0})
		}},
		{"durability/complete-recovery", func(s *checktest.Fixture) {
			s.Message(host, "on disk")
			s.Event(host, sim.OnCrash, nil, nil)
			s.Event(host, sim.OnBoot, &step.Boot{Disk: s.Disk(host)}, nil)
			s.Note(host, step.Note{Kind: step.NoteRecovered})
		}},
		{"durability/write-retry", func(s *checktest.Fixture) {
			w := s.Message(1, "refused")
			s.Refuse(host, w)
			s.Now += time.Minute
			s.Commit(host, false, w)
		}},
		{"durability/eventual-durability", func(s *checktest.Fixture) {
			s.Receipts = 0
			s.Message(host, "abandoned")
			for i := range s.Truth.Hosts {
				s.Truth.Hosts[i].Honest = true // among Byzantine hosts, an author without neighbours is excused
			}
		}},
	} {
		t.Run(c.property, func(t *testing.T) {
			s := checktest.New(t, checkers.All, nil)
			s.Channel(1)
			c.play(s)
			v := s.Finish()["durability"]
			if len(v.Violations) == 0 || v.Violations[0].Property != c.property || v.Violations[0].Hosts[0] != host {
				t.Errorf("%v: %s: %+v", v.Outcome, v.Why, v.Violations)
			}
		})
	}
}
