package node

import (
	"cmp"

	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// OtherSpace implements module.OtherSpaces. The node of an excerpt has only one space, so it reads those of the outer node.
func (h host) OtherSpace(id op.SpaceID) (module.Host, *journal.Log) {
	n := cmp.Or(h.n.outer, h.n)
	return host{n}, n.journal.Log(id)
}

// OtherSpace implements module.OtherSpaces.
func (h *readOnlyHost) OtherSpace(id op.SpaceID) (module.Host, *journal.Log) {
	n := cmp.Or(h.n.outer, h.n)
	return &readOnlyHost{n: n, user: h.user}, n.journal.Log(id)
}

// HidesOtherSpaces implements module.OtherSpaces. An agent writes what it has read into its run's space, whose members may have
// no role in the others.
func (h host) HidesOtherSpaces(request uint64) bool {
	return h.n.agents.Makes(request) && len(h.n.journal.Logs()) > 1
}

// HidesOtherSpaces implements module.OtherSpaces. A tool is shown what the user would be.
func (h *readOnlyHost) HidesOtherSpaces(uint64) bool { return false }
