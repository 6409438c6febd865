package stamps

import (
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/journal"
)

// FollowCharter gives a graph the times and the placeholders of op.CharterV3, if its log has that version and the graph lacks
// them. Call it for an empty graph, and for each upgrade. It changes nothing that the graph shows, since older operations have
// no time and hold no placeholder.
func FollowCharter(g *graph.Graph, log *journal.Log, checkpoints Checkpoints) {
	if Applies(log) && !g.KeepsPlaceholders() {
		g.OrderBy(TimesOf(log, checkpoints))
		g.KeepPlaceholders(log.BeforeUpgrade)
	}
}
