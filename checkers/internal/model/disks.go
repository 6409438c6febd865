package model

import (
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// recordDisk records what an event says about its host's disk.
func (b *History) recordDisk(e *sim.Event) {
	switch e.Kind {
	case sim.OnNote:
		b.recordDiskNote(e, e.Effect.(*step.Note))
	case sim.OnCommitted:
		if in := e.Input.(*step.Committed); in.Err != 0 {
			b.CommitRefusedAt[e.Host] = e.Key
			if in.Err == step.QuotaExceeded {
				b.DiskFullAt[e.Host] = e.Key
			}
		} else if in.Strict {
			b.HasStrictCommits[e.Host] = true
		}
	case sim.OnBoot:
		b.bootedAt[e.Host] = e.Key.At
		b.noteMovedJournal(e)
		b.readBootDisk(e.Host, e.Input.(*step.Boot).Disk)
		if in := e.Input.(*step.Boot); len(in.Disk) == 0 && b.HasStrictCommits[e.Host] {
			b.DiskLostAt[e.Host] = e.Key.At
			delete(b.HasStrictCommits, e.Host)
			delete(b.device, e.Host)
		}
	}
}

func (b *History) recordDiskNote(e *sim.Event, n *step.Note) {
	switch n.Kind {
	case step.NoteEvicted, step.NoteWithheld:
		if n.Kind == step.NoteEvicted {
			b.disks.noteEvicted(e.Host, b.Ops[n.Op])
			b.evictedAt[e.Host] = e.Key.At
		}
		b.LeftOffDisk[e.Host] = true
		b.noteStorage(e.Host, n)
	case step.NoteDisk:
		if n.Text == step.DiskUnreadable {
			b.unreadableIn[e.Host] = e.Life
		}
	case step.NoteRecovered:
		b.noteDiscardedPayloads(e)
	case step.NoteSaved:
		b.noteStorage(e.Host, n)
		if o := b.Ops[n.Op]; o != nil && o.Host == e.Host {
			if b.device[e.Host] != o.Chain.Device {
				b.deviceSince[e.Host] = e.Key.At
			}
			b.device[e.Host] = o.Chain.Device
		}
	}
	b.noteLateRollback(e)
}

// RefusedDiskIn reports whether a host's current boot found a disk of a later format. It must then deny every request.
func (b *History) RefusedDiskIn(h sim.HostID, life uint32) bool { return b.unreadableIn[h] == life }
