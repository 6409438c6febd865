package truth

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// RestoreUndoes reports whether a fault takes back some of what a host wrote in [from, to], by restoring an earlier backup.
func (t Index) RestoreUndoes(h sim.HostID, from, to time.Duration) bool {
	return t.RestoreUndid(h, from, to, Forever)
}

// RestoreUndid is RestoreUndoes for the restores until a time.
func (t Index) RestoreUndid(h sim.HostID, from, to, by time.Duration) bool {
	for w := range t.outages(h, h, CurrentDisk) {
		if from <= w.Begin && w.Begin <= by && backupTime(w) <= to {
			return true
		}
	}
	return false
}

// backupTime returns when the disks that a window restores were copied.
func backupTime(w *sim.Window) (at time.Duration) {
	for _, a := range w.Args {
		if a.Name == "backup" {
			at, _ = time.ParseDuration(a.Value) // the fault has validated it
		}
	}
	return at
}
