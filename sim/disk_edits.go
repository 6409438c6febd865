package sim

import "github.com/lifegraph-os/lgos-sim/node/step"

// PutRecord stores a record on a host's disk, as another program would. A power loss does not undo it.
func (w *World) PutRecord(h HostID, r step.Record) {
	w.hosts[h].ensureExtra().disk.store.put(r.Key, r.Value)
}

// DeleteRecord deletes a record from a host's disk, as another program would. A power loss does not undo it.
func (w *World) DeleteRecord(h HostID, key string) { w.hosts[h].ensureExtra().disk.store.delete(key) }
