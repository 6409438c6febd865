package generate

import (
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// supplyTrash lets the users of applications delete and restore in most runs whose hosts all have the trash.
func (x *draft) supplyTrash(s *spec.Scenario) {
	for _, w := range s.Work {
		apps, isApps := w.Spec.(*workload.Apps)
		if isApps && !x.hasOldHosts() && !x.OneIn("no trash", 3) {
			apps.Trash = x.Percent("trash", 10, 40)
		}
	}
}
