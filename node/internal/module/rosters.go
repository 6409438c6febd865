package module

import (
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// Rosters lets a module read the rights of all users. A node's host has it, and so has the one that serves a view to a tool.
type Rosters interface {
	Roster(*journal.Log) rights.Roster
	// Rooms returns the rights of a space's rooms. It may be nil.
	Rooms(*journal.Log) *rights.Groups
}
