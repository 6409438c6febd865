package search

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// failsAtBoot is a node that panics in its first step if it has a protocol version.
type failsAtBoot struct {
	sim.Process
	protocol byte
}

func (p failsAtBoot) Step(now step.Now, in step.Input, out *step.Effects) {
	p.Process.Step(now, in, out)
	if version := p.Inspect(step.InspectVersion); len(version) > 1 && (version[1] == p.protocol || p.protocol == 0) {
		panic("planted")
	}
}

func TestShrinkKeepsAnOldHostOnlyIfTheFailureNeedsIt(t *testing.T) {
	s, _ := scenarios.Find("calm-day")
	s.Nodes, s.Duration = 8, 5*time.Second
	s.Work = []scenarios.Work{{Spec: &workload.Chat{Groups: []string{"people"}, Operations: 4}}}
	for protocol, want := range map[byte]int{0: 0, 2: 1} {
		p, err := scenarios.NewPlan(s, scenarios.Settings{Seed: 1, Against: "2"})
		if err != nil {
			t.Fatal(err)
		}
		plant := func(_ sim.HostID, seat sim.Seat) sim.Seat {
			start := seat.New
			seat.New = func(life uint32) sim.Process { return failsAtBoot{start(life), protocol} }
			return seat
		}
		small, err := Shrink(p, Shrinking{Context: t.Context(), Tries: 80, Base: scenarios.Settings{Seat: plant}})
		if err != nil {
			t.Fatal(err)
		}
		if set := small.Plan.Settings; set.AgainstHosts.Len() != want || (set.Against != "") != (want > 0) {
			t.Errorf("failure of protocol %d: want %d old hosts, got %q on %v", protocol, want, set.Against, set.AgainstHosts)
		}
	}
}

func TestSweepAgainstMixesEveryRun(t *testing.T) {
	w := sweep{}
	plain := w.key()
	w.Against = Against{Build: "2", Share: 0.3}
	if _, set, _, err := w.Make(Recipe{1, 2}); err != nil || set.Against != "2" || set.AgainstShare != 0.3 {
		t.Errorf("got %q, %v and %v", set.Against, set.AgainstShare, err)
	}
	if mixed := w.key(); len(mixed.Names) != len(plain.Names)+1 {
		t.Errorf("a mixed sweep would resume a uniform one: %v and %v", mixed.Names, plain.Names)
	}
}
