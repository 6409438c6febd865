package node

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A snapshot of a space's graph is cached whenever its log has grown by a quarter, so that all of them together cost five times the
// last one at most.
const (
	stateCache  = "state/" // and the space
	leastGrowth = 256      // operations
	longText    = 256      // characters; a shorter one is replayed
)

func (n *Node) emptyGraph(l *journal.Log) *graph.Graph {
	g := graph.Over(n.readable(l), n.cfg.Kernel.Known)
	if n.cfg.Index {
		g.IndexWords()
	}
	if sealed(l) {
		g.Conceal()
	}
	return g
}

// cachedGraph is the graph of a log that was read back, as a former life left it; else an empty one.
func (n *Node) cachedGraph(l *journal.Log) *graph.Graph {
	g, saved := n.emptyGraph(l), n.journal.Cached(stateCache+l.ID.String(), n.out)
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
	n.cached[l] = len(past)
	return g
}

// outgrown tells whether a log is due for another snapshot. A sealed one never is: the disk would have it in plain.
func (n *Node) outgrown(l *journal.Log) bool {
	return l.Count()-n.cached[l] >= max(leastGrowth, n.cached[l]/4) && !sealed(l)
}

// planCaches has what is worth it cached, in a while.
func (n *Node) planCaches() {
	if n.journal.Unverified() || slices.ContainsFunc(n.journal.Logs(), n.outgrown) {
		n.scheduler.Soon(keepCaches, cacheDelay, n.out)
	}
}

func (n *Node) keepCaches() {
	if n.journal.Unverified() {
		n.journal.KeepVerified(n.out)
	}
	for _, l := range n.journal.Logs() {
		if !n.outgrown(l) {
			continue
		}
		n.cached[l] = l.Count()
		if saved := n.graphs[l].Save(l.Heads(), longText); saved != nil {
			n.journal.Cache(stateCache+l.ID.String(), saved, n.out)
		}
	}
}
