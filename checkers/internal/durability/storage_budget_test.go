package durability

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

func TestOnlyALauncherThatFillsTheQuotaExcusesADenial(t *testing.T) {
	for artefact, want := range map[int]bool{450: true, 451: false} {
		q := quotaState{Estimate: step.Estimate{Quota: 1000}, launcher: map[string]int{step.UpdateArtefactKey: artefact}}
		if got := q.leavesReserve(100); got != want {
			t.Errorf("with an artefact of %d bytes: got %t", artefact, got)
		}
	}
}
