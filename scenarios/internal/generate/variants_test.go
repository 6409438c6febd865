package generate

import (
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func TestConsecutiveRunsHaveEveryVariant(t *testing.T) {
	const first, runs = 1234, 400
	d := Stream{sim.Seed(2).Stream("test")}
	seen := map[string]bool{}
	for n := range runs {
		x := newDraft(InTurn{d, first + n}, 4)
		x.addStrategyInTurn()
		if x.strategy != nil {
			seen[x.strategy.Kind()+x.strategyShape()] = true
		}
	}
	for _, v := range variantCycles[4]() {
		if !seen[v.kind+v.shape] {
			t.Errorf("no run has %s (%s), of %d places in the cycle", v.kind, v.shape, len(variantCycles[4]()))
		}
	}
	if n := len(variantsOf("flooder", 4)); n != 8 {
		t.Errorf("flooder has %d variants, want 8", n)
	}
}

func TestFullDisksHitAnyGroup(t *testing.T) {
	d := Stream{sim.Seed(2).Stream("test")}
	var hit []string
	for range 3000 {
		for _, f := range Scenario(d, 3).Faults {
			if full, ok := f.Spec.(*fault.FullDiskSpec); ok {
				hit = append(hit, full.Groups...)
			}
		}
	}
	for _, group := range []string{needs.Owners, needs.People, needs.Deployed, needs.BeaconGroup, oldGroup, "liars", "shared", "validators"} {
		if !slices.Contains(hit, group) {
			t.Errorf("no disk of the group %s is ever full", group)
		}
	}
}
