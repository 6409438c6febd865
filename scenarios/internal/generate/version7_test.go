package generate_test

import (
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
)

func TestBroadRunsHaveFreivaldsWithEachCheat(t *testing.T) {
	cheats := map[string]int{}
	for n := range 2000 {
		s, cheat := scenario(n), "none"
		for _, g := range s.Groups {
			if g.Liar != nil && g.Liar.Kind() == "cheater" {
				cheat = g.Liar.Spec.(*byzantine.Cheater).Numbers
			}
		}
		for _, w := range s.Work {
			if tasks, ok := w.Spec.(*workload.Tasks); ok && slices.Contains(tasks.Verify, "freivalds") {
				cheats[cheat]++
			}
		}
	}
	if cheats["none"] == 0 || cheats["element"] == 0 || cheats["operand"] == 0 {
		t.Errorf("want runs under Freivalds' test without a cheater and with both kinds, got %v", cheats)
	}
	t.Log(cheats)
}
