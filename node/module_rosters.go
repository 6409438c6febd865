package node

import (
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// Roster implements module.Rosters.
func (h host) Roster(log *journal.Log) rights.Roster { return h.n.rights.Roster(log) }

// Roster implements module.Rosters.
func (h *readOnlyHost) Roster(log *journal.Log) rights.Roster { return h.n.rights.Roster(log) }

// Rooms implements module.Rosters.
func (h host) Rooms(log *journal.Log) *rights.Groups { return h.n.enforcers[log].Rooms() }

// Rooms implements module.Rosters.
func (h *readOnlyHost) Rooms(log *journal.Log) *rights.Groups { return h.n.enforcers[log].Rooms() }
