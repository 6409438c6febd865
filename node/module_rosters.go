package node

import (
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// Roster implements module.Rosters.
func (h host) Roster(log *journal.Log) rights.Roster { return h.n.rights.Roster(log) }

// Roster implements module.Rosters.
func (h *readOnlyHost) Roster(log *journal.Log) rights.Roster { return h.n.rights.Roster(log) }
