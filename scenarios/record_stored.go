package scenarios

import (
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// addBytesStored records the size of the keys and values on all disks at the end of a run.
func addBytesStored(r *results.Record, w *sim.World) {
	if r.Problem.Hung() { // the stuck call may still be writing
		return
	}
	stored := results.Metric{Name: "bytes stored", Unit: "B"}
	for h := 1; h <= w.Hosts(); h++ {
		for _, record := range w.Disk(sim.HostID(h)) {
			stored.Value += float64(len(record.Key) + len(record.Value))
		}
	}
	r.Metrics = append(r.Metrics, stored)
}
