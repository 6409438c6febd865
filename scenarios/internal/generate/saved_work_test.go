package generate_test

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func TestSavedWorkIsPutAtRisk(t *testing.T) {
	const runs = 600
	var final, stale int
	for n := range runs {
		s := scenario(n)
		asksForFinal := func(w spec.Work) bool {
			apps, isApps := w.Spec.(*workload.Apps)
			return isApps && apps.Tokens && apps.Final > 0
		}
		spansGap := func(f spec.Fault) bool {
			cut, isCut := f.Spec.(*fault.PartitionSpec)
			return isCut && len(s.Gaps) == 1 && s.Gaps[0].Length > time.Minute && cut.Begin < s.Gaps[0].At && s.Gaps[0].At < cut.End
		}
		revokes := func(w spec.Work) bool { return w.Kind() == "roles" || w.Kind() == "duels" }
		if slices.ContainsFunc(s.Work, asksForFinal) {
			final++
		}
		if slices.ContainsFunc(s.Work, revokes) && slices.ContainsFunc(s.Faults, spansGap) {
			stale++
		}
	}
	if final < runs/20 || stale < runs/100 {
		t.Errorf("of %d runs, %d have final tokens and %d revoke across a long cut, want 5 %% and 1 %%", runs, final, stale)
	}
}
