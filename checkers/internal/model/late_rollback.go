package model

import (
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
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

// noteDiscardedPayloads counts a disk as lost if the release that has just recovered it takes some of its operations for damage.
func (b *History) noteDiscardedPayloads(e *sim.Event) {
	hasPayloads := func(o *Operation) bool { return len(o.Payloads) > 0 }
	if !b.recoversPayloads(e.Host, e.Life) && slices.ContainsFunc(b.disks.boots[e.Host].Ops, hasPayloads) {
		b.DiskLostAt[e.Host] = b.bootedAt[e.Host]
	}
}

// LostTasksByRollback reports whether a host has restarted since a time, and now runs a release without private tasks in a space.
func (b *History) LostTasksByRollback(h sim.HostID, s *Space, since time.Duration) bool {
	schema := truth.SchemaIn(b.Truth.Host(h), b.Lives[h])
	hasTasks := feature.PrivateTasks.InSchema(schema) && (!s.Sealed() || feature.SealedCompute.InSchema(schema))
	return b.bootedAt[h] > since && !hasTasks
}
