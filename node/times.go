package node

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/stamps"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// updateTimes reorders the writes whose times a new checkpoint has changed.
func (n *Node) updateTimes(g *graph.Graph) {
	reordered := g.UpdateTimes()
	n.effectChanges += uint64(reordered)
	n.out.Cost += op.CostAdmit * time.Duration(reordered)
}

// followLastWriter makes a draft depend on the head with the greatest stamp, if there are more heads than an operation has
// parents. With a slow clock, it could otherwise lose to a write that its author has seen.
func (n *Node) followLastWriter(l *journal.Log, d *op.Draft) {
	if stamps.Applies(l) && len(l.Heads()) > op.MaxDeps {
		d.About = append(slices.Clip(d.About), n.graphs[l].LastWriter(l.Heads()))
	}
}
