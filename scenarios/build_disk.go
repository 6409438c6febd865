package scenarios

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// defaultRollbackWindow is the window that the docs promise.
const defaultRollbackWindow = 7 * 24 * time.Hour

// rollbackWindow returns the running time for which nodes keep their disks whole for disk format 1. Unless the scenario
// sets one, a network that has left that format behind has no window, and the result is negative.
func (b *builder) rollbackWindow() time.Duration {
	if w := b.scenario.Node.RollbackWindow; w > 0 {
		return w
	}
	if slices.ContainsFunc(b.published(), func(r *release) bool { return r.DiskFormat() == 1 }) {
		return defaultRollbackWindow
	}
	for i := range b.layout.hosts {
		if m := &b.layout.hosts[i]; !spec.Nodeless(m.group) && slices.ContainsFunc(b.pathOf(m), func(r *release) bool { return r.DiskFormat() == 1 }) {
			return defaultRollbackWindow
		}
	}
	return -1
}
