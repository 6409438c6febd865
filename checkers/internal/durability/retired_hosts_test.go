package durability_test

import (
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/durability"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestReportOfARetiredAuthor has an operation whose durability only a retired host reports. That must be its author.
func TestReportOfARetiredAuthor(t *testing.T) {
	const author = 3
	for _, reporter := range []sim.HostID{author, 4} {
		s := checktest.New(t, checkers.All, nil)
		s.Receipts = 0
		w := s.Message(author, "saved")
		for i := range s.Truth.Hosts {
			s.Truth.Hosts[i].Honest = true
		}
		for _, c := range s.Checkers {
			if d, ok := c.(*durability.Checker); ok {
				d.ObserveRetired(&sim.Event{Kind: sim.OnNote, Host: reporter, Effect: &step.Note{Kind: step.NoteDurable, Op: w.ID}})
			}
		}
		isMissing := func(v sim.Violation) bool { return v.Property == "durability/eventual-durability" }
		if v := s.Finish()["durability"]; slices.ContainsFunc(v.Violations, isMissing) != (reporter != author) {
			t.Errorf("reported by host %d: %+v", reporter, v.Violations)
		}
	}
}
