package model

import (
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// cachedDiskView reads each disk once. The world rebuilds the list of records on every call, and a verdict needs it for
// every operation.
type cachedDiskView struct {
	sim.View
	disks map[sim.HostID][]step.Record
}

// ReadOnce returns a view that caches the content of disks.
func ReadOnce(v sim.View) *cachedDiskView {
	return &cachedDiskView{v, map[sim.HostID][]step.Record{}}
}

func (v *cachedDiskView) Disk(h sim.HostID) []step.Record {
	d, ok := v.disks[h]
	if !ok {
		d = v.View.Disk(h)
		v.disks[h] = d
	}
	return d
}
