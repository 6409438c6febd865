package node

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/lens"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/internal/stamps"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A snapshot of a space's graph is cached whenever its log has grown by a quarter, so that all snapshots together cost
// at most five times the last one.
const snapshotPrefix = "state/" // of the cache key; the space's id follows

// lenses returns the lenses of the node's schema.
func (n *Node) lenses() lens.Set { return module.RouterOf(n).Lenses(n.cfg.Kernel.Schema) }

func (n *Node) emptyGraph(l *journal.Log) *graph.Graph {
	g := graph.Over(n.decrypted(l), n.cfg.Kernel.Known)
	g.ReadThrough(n.lenses(), lens.OrderOf(l))
	stamps.FollowCharter(g, l, n.rights.Checkpoints)
	g.ReadAs(n.cfg.Kernel.Schema)
	if n.cfg.Index {
		g.IndexWords()
	}
	if module.Sealed(l) {
		g.Conceal()
	}
	return g
}

// loadGraph returns the graph of a recovered log from its snapshot, or an empty graph if there is no usable snapshot.
func (n *Node) loadGraph(l *journal.Log) *graph.Graph {
	g, saved := n.emptyGraph(l), n.journal.Cached(snapshotPrefix+l.ID.String(), n.out)
	if saved == nil {
		return g
	}
	var past []graph.Authored
	err := g.Load(saved, func(heads []op.ID) []graph.Authored {
		for e := range l.Past(heads) {
			past = append(past, graph.Authored{Op: e.Op, Author: l.Author(e)})
		}
		return past
	})
	if err != nil || past == nil {
		n.out.Note(step.NoteCache).Text = step.CacheStale
		return n.emptyGraph(l)
	}
	n.out.Note(step.NoteCache).Text = step.CacheState
	n.snapshotSize[l] = len(past)
	return g
}

// snapshotDue reports whether a log needs a new snapshot. A sealed one never does: it would put plaintext on the disk.
func (n *Node) snapshotDue(l *journal.Log) bool {
	growth := l.Count() - n.snapshotSize[l]
	return growth >= n.snapshotSize[l]/4 && !module.Sealed(l) && n.limits.Reaches(limits.SnapshotThresholdLimit, growth)
}

// scheduleCaches schedules writeCaches if it has work to do.
func (n *Node) scheduleCaches() {
	if n.journal.Unverified() || slices.ContainsFunc(n.journal.Logs(), n.snapshotDue) {
		n.scheduler.Soon(writeCaches, cacheDelay, n.out)
	}
}

// writeCaches writes the journal's record of verified operations, and the snapshots that are due.
func (n *Node) writeCaches() {
	if n.journal.Unverified() {
		n.journal.KeepVerified(n.out)
	}
	for _, l := range n.journal.Logs() {
		if !n.snapshotDue(l) {
			continue
		}
		n.snapshotSize[l] = l.Count()
		if saved := n.graphs[l].Save(l.Heads(), n.limits.Of(limits.SnapshotThresholdLimit)); saved != nil {
			n.journal.Cache(snapshotPrefix+l.ID.String(), saved, n.out)
		}
	}
}
