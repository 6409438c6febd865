package node

import (
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
)

// Insides are the parts of a node that a Byzantine wrapper needs in order to misbehave. An honest node does not use them.
type Insides struct {
	Signer  journal.Signer
	Journal *journal.Journal
	Overlay *overlay.Overlay
	Links   []*overlay.Link
}

// Insides returns the node's internals, or the zero value before its boot.
func (n *Node) Insides() Insides {
	if n.journal == nil {
		return Insides{}
	}
	return Insides{Signer: &n.keys, Journal: n.journal, Overlay: n.overlay, Links: n.overlay.Links()}
}
