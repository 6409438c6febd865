package node

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/learn"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/trash"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
)

// watchModules schedules restoreModules if one of some entries may leave a lesson in a deleted module.
func (n *Node) watchModules(s *erasingSpace, entries []*journal.Entry) {
	plain := n.decrypted(s.log)
	if slices.ContainsFunc(entries, func(e *journal.Entry) bool { return trash.MayStrandLesson(plain.Op(e.Index)) }) {
		n.restoreModulesSoon(s)
	}
}

func (n *Node) restoreModulesSoon(s *erasingSpace) {
	if s.checksModules || len(n.graphs[s.log].ByType("Lesson")) == 0 {
		return
	}
	s.checksModules = true
	host{n}.After("stranded-lessons", timing.Retry, func() {
		s.checksModules = false
		n.restoreModules(s)
	})
}

// restoreModules signs the restorations that are due. It looks again after each, since its commit may fail.
func (n *Node) restoreModules(s *erasingSpace) {
	if slices.ContainsFunc(n.pending(s.log), trash.Restores) {
		n.restoreModulesSoon(s)
		return
	}
	if n.rights.Role(s.log, n.keys.Identity()) < op.Member {
		return
	}
	for _, d := range trash.ModuleRestorations(kit.Read(host{n}, s.log), learn.IsLessonOf) {
		if n.author(s.log.ID, &d, replica.Unasked) == nil {
			n.restoreModulesSoon(s)
		}
	}
}
