package node

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// refuseDisk checks the disk's format before the boot has any other effect, and reports whether the node must not open it.
func (n *Node) refuseDisk(disk []step.Record) bool {
	if n.unreadable = journal.CheckFormat(disk, n.cfg.Kernel.DiskFormat()); n.unreadable == nil {
		return false
	}
	note := n.out.Note(step.NoteDisk)
	note.Text, note.Data = step.DiskUnreadable, []byte(n.unreadable.Error())
	return true
}

// stepUnreadable is Step for a node that has refused its disk. Such a node has no device key and no layers: it denies
// every request and closes every connection.
func (n *Node) stepUnreadable(in step.Input, out *step.Effects) {
	n.out = out
	switch in := in.(type) {
	case *step.Request:
		n.deny(in.ID, step.DenyDiskFormat.Errorf("%v", n.unreadable))
	case *step.ConnUp:
		out.Close(in.Conn)
	}
	n.out = nil
}

// startMigration schedules the first step of the disk's migration, if it needs one.
func (n *Node) startMigration() {
	if n.journal.Migrating() {
		n.scheduler.Soon(migrateDisk, timing.MigrationStep, n.out)
	}
}

// migrateDisk issues a step of the disk's migration and schedules the next.
func (n *Node) migrateDisk() {
	if wait := n.journal.Migrate(n.now.Mono, n.out); n.journal.Migrating() {
		n.scheduler.Soon(migrateDisk, wait, n.out)
	}
}
