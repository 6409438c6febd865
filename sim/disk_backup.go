package sim

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Restorer is a Fault that needs copies of some disks from an earlier time. See World.RestoreDisk.
type Restorer interface {
	// Backup returns whose disks to copy, and when. That must not be after the window begins.
	Backup() (hosts netsim.HostSet, at time.Duration)
}

// scheduleBackups queues the backups that the plan's faults need.
func (w *World) scheduleBackups() {
	for i := range w.windows {
		r, ok := w.windows[i].fault.(Restorer)
		if ok {
			_, at := r.Backup()
			w.scheduleGlobal(entry{at: int64(at), kind: evBackup, arg: uint32(i)})
		}
	}
}

// takeBackups copies all that is committed on the disks that a fault will restore.
func (w *World) takeBackups(f *faultWindow) {
	hosts, _ := f.fault.(Restorer).Backup()
	f.backups = map[HostID][]step.Record{}
	for h := range hosts.All() {
		f.backups[h] = w.Disk(h)
	}
}

// RestoreDisk replaces the disk of a host that is down with the current fault's backup, without the records that omit selects.
func (w *World) RestoreDisk(h HostID, omit func(step.Record) bool) {
	d := &w.hosts[h].ensureExtra().disk
	replaced := d.store
	lostRecords, lostBytes := d.wipe()
	for _, r := range slices.DeleteFunc(slices.Clone(w.windows[w.cause-1].backups[h]), omit) {
		d.store.put(r.Key, r.Value)
		value, existed := replaced.delete(r.Key)
		if existed && bytes.Equal(value, r.Value) {
			lostRecords--
			lostBytes -= int64(len(r.Key) + len(value))
		}
	}
	w.ledger.LostRecords += lostRecords
	w.ledger.LostBytes += lostBytes
	w.Count("disks restored", 1)
	w.Count("records lost", lostRecords)
	w.Count("bytes lost", lostBytes)
}
