package scenarios

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// repeatsFirstStart reports whether the operator of a voting beacon says at every boot that it is new, which the node ignores once
// its disk has the records of that start. The operator does if a fault may interrupt the first boot, and none can take records
// from a disk. This depends only on the plan, so that a boot can be replayed alone.
func (b *builder) repeatsFirstStart(m *hostInfo) bool {
	hasCheckpoints := func(space [32]byte) bool { return b.layout.checkpoints[space] }
	if !m.group.Beacon || !slices.ContainsFunc(b.truth.Hosts[m.host-1].Spaces, hasCheckpoints) {
		return false
	}
	destructive := []string{new(fault.LostDiskSpec).Kind(), new(fault.RestoredDiskSpec).Kind(), new(fault.BadDiskSpec).Kind()}
	for _, kind := range b.scenario.Extensions().Faults {
		destructive = append(destructive, kind.NewSpec().Kind())
	}
	isEarly := func(w sim.Window) bool { return w.Begin <= time.Second+4*b.config.Disk.Strict }
	takesRecords := func(w sim.Window) bool { return slices.Contains(destructive, w.Kind) }
	return slices.ContainsFunc(b.config.Plan.Faults, isEarly) && !slices.ContainsFunc(b.config.Plan.Faults, takesRecords)
}
