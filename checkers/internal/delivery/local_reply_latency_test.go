package delivery_test

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestWriteWaitsOnlyForTheDisk has a host sign a write once the commit of the one before has completed, or a little later.
func TestWriteWaitsOnlyForTheDisk(t *testing.T) {
	for _, idle := range []time.Duration{0, time.Millisecond} {
		s := newFixture(t)
		ask := func() uint64 { return s.Ask(3, map[string]any{"do": "graph_create", "type": "page"}) }
		sign := func(request uint64) (accept func()) {
			w := s.Signers[2].Write(s.Space, "graph.edit", nil, []any{[]any{0, "page"}}, s.Heads...)
			s.Sign(3, request, w)
			complete := s.Issue(3, true, w)
			return func() {
				s.Now += 8 * time.Millisecond
				complete()
				s.Reply(3, request, step.Accepted, map[string]any{"op": w.ID[:]})
			}
		}
		acceptFirst := sign(ask())
		second := ask()
		acceptFirst()
		s.Now += idle
		sign(second)()
		late := slices.ContainsFunc(s.Finish()["delivery"].Violations, func(v sim.Violation) bool { return v.Property == "delivery/local-replies" })
		if late != (idle > 0) {
			t.Errorf("with the disk idle for %v: late is %v", idle, late)
		}
	}
}
