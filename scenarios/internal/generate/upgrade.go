package generate

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

var upgradeKind = (&workload.Upgrade{}).Kind()

// addUpgrade has the owners of some runs upgrade a space that begins with an old charter.
func (x *draft) addUpgrade() {
	if x.OneIn("upgrade", 4) {
		x.try(func(x *draft) { x.addWork(upgradeKind) })
	}
}

// upgradesTooLate reports whether a run has an upgrade, and a kind that needs charter version 3 from the start. Those are the
// kinds that generator 2 lacks, except contests.
func (x *draft) upgradesTooLate() bool {
	if !slices.Contains(x.Work, upgradeKind) {
		return false
	}
	if x.Has(needs.NewestCharter) {
		return true
	}
	isNew := func(kind string) bool {
		return kind != upgradeKind && kind != contestsKind && !slices.Contains(workloadKinds(), kind)
	}
	return slices.ContainsFunc(x.Work, isNew) || x.strategy != nil && !slices.Contains(strategyKinds(), x.strategy.Kind())
}

// supplyUpgrade gives the space that is upgraded an old charter, and its retention to the upgrade.
func (x *draft) supplyUpgrade(s *spec.Scenario) {
	for _, w := range s.Work {
		upgrade, isUpgrade := w.Spec.(*workload.Upgrade)
		if !isUpgrade || x.hasOldHosts() { // with those, the charter is the newest that they know
			continue
		}
		charter := &s.Charters[0]
		upgrade.Retention, charter.Retention = charter.Retention, 0
		charter.Version = needs.Pick[uint8](x, "charter version", 1, 2, 2)
		if x.Has(needs.Sealed) && x.Has(needs.Quota) {
			charter.Version = 2
		}
	}
}
