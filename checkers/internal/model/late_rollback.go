package model

import (
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A release of disk format 1 that boots after the rollback window cannot see its journal, so it is held only to what a node
// with a lost disk promises. The migration checker verifies that the window had passed, and that the journal survives.

// closedStamp begins the key of the record by which a disk says that format 1 no longer has its journal.
const closedStamp = "format/2-2-"

// noteMovedJournal records whether a host boots on a disk whose rollback window has closed.
func (b *History) noteMovedJournal(e *sim.Event) {
	disk := e.Input.(*step.Boot).Disk
	i, _ := slices.BinarySearchFunc(disk, closedStamp, func(r step.Record, key string) int { return strings.Compare(r.Key, key) })
	if delete(b.movedAt, e.Host); i < len(disk) && strings.HasPrefix(disk[i].Key, closedStamp) && b.Truth.RollbackWindow > 0 {
		b.movedAt[e.Host] = e.Key.At
	}
}

// noteLateRollback follows a note. A node notes the genesis as applied, and by then a launcher has chosen its release.
func (b *History) noteLateRollback(e *sim.Event) {
	if len(b.movedAt) == 0 || e.Effect.(*step.Note).Kind != step.NoteApplied {
		return
	}
	if at, moved := b.movedAt[e.Host]; moved && truth.ReleaseIn(b.Truth.Host(e.Host), e.Life).DiskFormat() == 1 {
		b.DiskLostAt[e.Host] = at
	}
	delete(b.movedAt, e.Host)
}
