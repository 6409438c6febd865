package broadcast

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// overlay is the overlay graph of one space, and its broadcast tree as the frames show it. An end of a link becomes
// eager when it enters the active view or sends or receives a graft, and lazy when it sends or receives a prune.
type overlay struct {
	views        map[sim.HostID][]linkEnd // of the hosts that are up
	replicas     int                      // up or down
	mixed        bool                     // some host is Byzantine or runs a release before 3
	viewChanges  []time.Duration          // ascending
	treeChanges  []time.Duration          // ascending
	lastActivity time.Duration            // of a broadcast or the tree
	rebuildUntil time.Duration            // until then a tree rebuild keeps broadcasts from pruning
	firstCrash   time.Duration            // 0 if no host has gone down
	latest       *broadcast
	cachedShape  *treeShape // nil after a change
}

// linkEnd is one end of a link.
type linkEnd struct {
	peer  sim.HostID
	eager bool
}

// treeShape describes the eager links at one time.
type treeShape struct {
	spans bool // eager links connect all hosts that are up, and both ends agree on every link
	links int  // the number of eager links, if spans
}

func (g *overlay) onBootOrCrash(e *sim.Event) {
	g.viewChanges, g.cachedShape = append(g.viewChanges, e.Key.At), nil
	if g.views[e.Host] = nil; e.Kind == sim.OnCrash {
		delete(g.views, e.Host)
		if g.firstCrash == 0 {
			g.firstCrash = e.Key.At
		}
	}
}

func (g *overlay) onViewChange(e *sim.Event, peer sim.HostID, added bool) {
	g.viewChanges, g.cachedShape = append(g.viewChanges, e.Key.At), nil
	view := slices.DeleteFunc(g.views[e.Host], func(l linkEnd) bool { return l.peer == peer })
	if added {
		view = append(view, linkEnd{peer, true})
	}
	g.views[e.Host] = view
}

// setEager records a graft or a prune.
func (g *overlay) setEager(e *sim.Event, peer sim.HostID, eager bool) {
	g.treeChanges, g.lastActivity, g.cachedShape = append(g.treeChanges, e.Key.At), e.Key.At, nil
	if i := slices.Index(g.views[e.Host], linkEnd{peer, !eager}); i >= 0 {
		g.views[e.Host][i].eager = eager
	}
}

// rebuildTimeouts is for how many timeouts a rebuild, and no broadcast, shapes the tree.
const rebuildTimeouts = 3

func (g *overlay) onRebuild(until time.Duration) {
	if g.rebuildUntil = until; g.latest != nil {
		g.latest.quiet = false
	}
}

// shape traverses the eager links from any host. That costs less than the broadcast for which it is called.
func (g *overlay) shape(from sim.HostID) treeShape {
	if g.cachedShape != nil {
		return *g.cachedShape
	}
	g.cachedShape = &treeShape{}
	var seen container.Bitset
	seen.Add(int(from))
	found, ends := []sim.HostID{from}, 0
	for i := 0; i < len(found); i++ {
		for _, l := range g.views[found[i]] {
			if !slices.Contains(g.views[l.peer], linkEnd{found[i], l.eager}) {
				return treeShape{}
			}
			if !l.eager {
				continue
			}
			if ends++; !seen.Has(int(l.peer)) {
				seen.Add(int(l.peer))
				found = append(found, l.peer)
			}
		}
	}
	*g.cachedShape = treeShape{len(found) == len(g.views), ends / 2}
	return *g.cachedShape
}
