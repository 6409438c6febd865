package generate_test

import (
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/coreprobe"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func TestSomeRunsHaveLastingFaultsAndProbes(t *testing.T) {
	const runs = 600
	lasting, kinds := 0, map[string]bool{}
	for n := range runs {
		s := scenario(n)
		i := slices.IndexFunc(s.Faults, func(f scenarios.Fault) bool { return fault.Lasts(f.Spec) })
		if i < 0 {
			continue
		}
		lasting++
		kinds[s.Faults[i].Kind()] = true
		p, err := scenarios.NewPlan(s, scenarios.Settings{Seed: 1})
		if err != nil {
			t.Fatalf("scenario %d: %v", n, err)
		}
		if !slices.ContainsFunc(p.Plan.Scripts, func(s sim.Script) bool { return s.Kind == coreprobe.Kind }) {
			t.Errorf("scenario %d does not probe its core", n)
		}
	}
	if lasting < runs/30 || lasting > runs/6 || len(kinds) != 5 {
		t.Errorf("%d of %d runs have lasting faults, of the kinds %v; want about a tenth, of five kinds", lasting, runs, kinds)
	}
}
