package generate

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
)

// supplyErasure lets the users of applications erase their text in runs with checkpoints, and ends the retention within half of
// those runs. Most withholders there withhold only text.
func (x *draft) supplyErasure(s *spec.Scenario) {
	if !x.Has(needs.Beacons) || x.hasOldHosts() {
		return
	}
	for _, w := range s.Work {
		apps, isApps := w.Spec.(*workload.Apps)
		if isApps {
			apps.Erases = x.Percent("erases", 5, 25)
		}
	}
	if x.OneIn("short retention", 2) {
		for i := range s.Charters {
			s.Charters[i].Retention = 15 * time.Second
		}
	}
	x.supplyBeaconClocks(s)
	for _, g := range s.Groups {
		if g.Liar == nil {
			continue
		}
		withholder, withholds := g.Liar.Spec.(*byzantine.Withholder)
		if withholds && !withholder.Bodies {
			withholder.Payloads = !x.OneIn("withholds operations", 3)
		}
	}
}
