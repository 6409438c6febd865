package module

import (
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// OtherSpaces lets a view read the spaces into which its own has links. A node's host has it, and so has the one that serves a
// view to a tool.
type OtherSpaces interface {
	// OtherSpace returns a space's log, or nil if the node does not replicate it, and the host through which to read it.
	OtherSpace(op.SpaceID) (Host, *journal.Log)
	// HidesOtherSpaces reports whether the node has other spaces of which the reply to a request must show nothing.
	HidesOtherSpaces(request uint64) bool
}
