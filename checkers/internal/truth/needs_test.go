package truth

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func TestEveryFaultDeclaresWhatItLeavesWorking(t *testing.T) {
	neverTaken := Everything
	for _, kind := range append(fault.Kinds(), MinimumCut) {
		left, isDeclared := leftWorking(kind)
		if !isDeclared || left == Everything {
			t.Errorf("fault %s does not say what it leaves working: add it to leftWorking in needs.go", kind)
		}
		neverTaken &= left
	}
	if neverTaken != 0 {
		t.Errorf("no fault takes the needs %b", neverTaken)
	}
}

func TestOwnFaultExcusesNoLoss(t *testing.T) {
	x := Index{&Truth{
		Faults: []sim.Window{{Kind: "own", Begin: 2, End: 5}},
		Reach:  []Cut{{Parts: func(_, _ sim.HostID) bool { return true }}},
	}}
	if !x.Works(1, DiskContents, 0, Forever) || x.Severed(1, 2, 3, 4) {
		t.Error("an undeclared fault counts as a loss or as a certain cut")
	}
	if x.PathWorks(1, 2, Everything, 5, 6) || !x.PathWorks(1, 2, Everything, 6, 7) || !x.AllWork(Everything, 1) {
		t.Error("an undeclared fault must disturb exactly its window")
	}
}
