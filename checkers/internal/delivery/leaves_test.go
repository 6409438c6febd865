package delivery_test

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestLeafCatchesUp has host 1, whose only contact is host 2, lack an operation for some minutes. A fault on an unrelated host suspends
// the deadlines of operations.
func TestLeafCatchesUp(t *testing.T) {
	const long = 15 * time.Minute
	for _, c := range []struct {
		name     string
		truth    func(*truth.Truth)
		notes    []int64 // with which host 1 leaves and rejoins the mesh
		lacksFor time.Duration
		fails    bool
	}{
		{name: "stays behind", notes: []int64{1}, lacksFor: long, fails: true},
		{name: "other peers come first", notes: []int64{1}, lacksFor: 3 * time.Minute},
		{name: "has rejoined", notes: []int64{1, 0}, lacksFor: long},
		{name: "contact is offline", truth: faultOn(2, "offline"), notes: []int64{1}, lacksFor: long},
		{name: "contact has no views", truth: func(tr *truth.Truth) { tr.Hosts[1].Protocol = 2 }, notes: []int64{1}, lacksFor: long},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := checktest.New(t, checkers.All, func(tr *truth.Truth) {
				for i := range tr.Hosts {
					tr.Hosts[i].Protocol = 3
				}
				tr.Node.Dials = 4
				tr.Contacts = func([32]byte, sim.HostID) []sim.HostID { return []sim.HostID{2} }
				faultOn(5, "offline")(tr)
				if c.truth != nil {
					c.truth(tr)
				}
			})
			s.Channel(1)
			for _, n := range c.notes {
				s.Note(1, step.Note{Kind: step.NoteLeaf, N: n})
			}
			op := withhold(s)
			for range c.lacksFor / (10 * time.Second) {
				s.Now += 10 * time.Second
				s.Event(3, sim.OnDrained, &step.Drained{}, nil)
			}
			s.Apply(1, op)

			violations := s.Finish()["delivery"].Violations
			fails := slices.ContainsFunc(violations, func(v sim.Violation) bool {
				return v.Property == "delivery/leaf-catches-up" && v.Hosts[0] == 1 && v.Ops[0] == op.ID
			})
			if fails != c.fails {
				t.Errorf("want a violation: %v, got %+v", c.fails, violations)
			}
		})
	}
}
