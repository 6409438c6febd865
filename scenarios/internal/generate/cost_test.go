package generate

import (
	"fmt"
	"testing"

	"github.com/lifegraph-os/lgos-sim/sim"
)

func TestExpensiveRunsAreDrawnLessOften(t *testing.T) {
	const runs = 500
	var drawn, kept int
	for n := range runs {
		dice := func() Stream { return Stream{sim.Seed(1).Stream(fmt.Sprint(n))} }
		first, final := drawScenario(dice(), 5), Scenario(dice(), 5)
		if isExpensive(&first) {
			drawn++
		}
		if isExpensive(&final) {
			kept++
		}
	}
	if drawn < runs*15/100 || drawn > runs*25/100 || kept < drawn*2/5 || kept > drawn*4/5 {
		t.Errorf("%d of %d scenarios are expensive at first and %d in the end, want a fifth and over half of that", drawn, runs, kept)
	}
}
