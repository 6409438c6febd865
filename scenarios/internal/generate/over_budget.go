package generate

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// supplyOverBudget gives the people a quota that the space outgrows, in some runs in which users write prose. Late in the run
// they reload their tabs while offline, and are still offline at the next sample.
func (x *draft) supplyOverBudget(s *spec.Scenario) {
	writesProse := slices.ContainsFunc(s.Work, func(w spec.Work) bool { return w.Spec.Kind() == "apps" || w.Spec.Kind() == "chat" })
	hasRoom := len(s.Faults) <= 1 && len(s.Gaps) == 0 && x.strategy == nil && !x.hasJobs()
	if !writesProse || !hasRoom || x.hasOldHosts() || x.OneIn("within budget", 4) {
		return
	}
	who, sample := fault.Who{Groups: []string{needs.People}}, s.Duration*3/4
	s.Faults = append(s.Faults,
		spec.Fault{Spec: &fault.FullDiskSpec{
			Who: who, When: fault.When{End: s.Duration}, Room: x.Int("room", 30_000, 80_000), Reported: true,
		}},
		spec.Fault{Spec: &fault.OfflineSpec{Who: who, When: fault.When{Begin: sample - 1500*time.Millisecond, End: sample + time.Second}}},
		spec.Fault{Spec: &fault.TabCrashSpec{
			Who: who, When: fault.When{Begin: sample - 1400*time.Millisecond, End: sample - 500*time.Millisecond},
			Restart: fault.Restart{Least: 100 * time.Millisecond},
		}},
	)
}
