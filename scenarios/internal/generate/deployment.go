package generate

import "github.com/lifegraph-os/lgos-sim/internal/run/needs"

// deployedPercent is the share of runs that try to be deployments. Some strategies need a plain space or direct dials.
const deployedPercent = 31

// addDeployment gives over a quarter of the runs what the command live sets up: a sealed space of the newest charter, beacons
// and signaling.
func (x *draft) addDeployment() {
	if x.Int("deployment", 1, 100) > deployedPercent {
		return
	}
	x.try(func(x *draft) {
		x.Require(needs.Sealed, needs.Beacons, needs.NewestCharter)
		x.Exclude(needs.OldRelease, needs.Rollout)
		x.addSetting(needs.Signaling)
		x.compact = true
	})
}
