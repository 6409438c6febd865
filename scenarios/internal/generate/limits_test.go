package generate_test

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

func TestSomeRunsHaveLowLimitsAndFewHaveHundredsOfHosts(t *testing.T) {
	const runs = 1500
	lowered, large := map[string]int{}, 0
	for n := range runs {
		s := scenario(n)
		for name := range spec.LoweredLimits(s.Node) {
			lowered[name]++
		}
		if s.Nodes >= 200 {
			large++
		}
	}
	t.Logf("of %d runs, %d are large; lowered: %v", runs, large, lowered)
	for _, f := range spec.LimitFields(&spec.NodeLimits{}) {
		if lowered[f.Name] < runs/100 || lowered[f.Name] > runs/4 {
			t.Errorf("%d of %d runs lower %s, want 1 to 25 %%", lowered[f.Name], runs, f.Name)
		}
	}
	if large == 0 || large > runs/100 {
		t.Errorf("%d of %d runs have hundreds of hosts, want some, and at most 1 %%", large, runs)
	}
}
