package broadcast

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// grove is the overlay of one space, and the tree in it as the wire shows it: an end of a link is eager from when it enters the
// active view or sees a graft, sent or received, until it sees a prune.
type grove struct {
	views   map[sim.HostID][]branch // of the hosts that are up
	holders int                     // up or not
	mixed   bool                    // not all its hosts are honest and of kernel 3
	changed []time.Duration         // when the overlay did, ascending
	bent    []time.Duration         // when the tree did
	stirred time.Duration           // when a wave or the tree last moved
	resting time.Duration           // until when a survey keeps waves from pruning
	failed  time.Duration           // when a host first went down; 0 if none did
	latest  *wave
	known   *canopy // until something changes
}

// branch is one end of a link.
type branch struct {
	peer  sim.HostID
	eager bool
}

// canopy is what the tree is like at an instant.
type canopy struct {
	spans bool // eager links connect all hosts that are up, and both ends agree on every link
	links int  // that are eager, if it does
}

// live takes in a boot or a crash.
func (g *grove) live(e *sim.Event) {
	g.changed, g.known = append(g.changed, e.Key.At), nil
	if g.views[e.Host] = nil; e.Kind == sim.OnCrash {
		delete(g.views, e.Host)
		if g.failed == 0 {
			g.failed = e.Key.At
		}
	}
}

func (g *grove) neighbour(e *sim.Event, peer sim.HostID, up bool) {
	g.changed, g.known = append(g.changed, e.Key.At), nil
	view := slices.DeleteFunc(g.views[e.Host], func(b branch) bool { return b.peer == peer })
	if up {
		view = append(view, branch{peer, true})
	}
	g.views[e.Host] = view
}

// bend takes in a graft or a prune.
func (g *grove) bend(e *sim.Event, peer sim.HostID, eager bool) {
	g.bent, g.stirred, g.known = append(g.bent, e.Key.At), e.Key.At, nil
	if i := slices.Index(g.views[e.Host], branch{peer, !eager}); i >= 0 {
		g.views[e.Host][i].eager = eager
	}
}

// surveyRest is for how many timeouts a survey lays the tree, and no wave does.
const surveyRest = 3

func (g *grove) surveyed(until time.Duration) {
	if g.resting = until; g.latest != nil {
		g.latest.quiet = false
	}
}

// canopy walks the tree from any host, which costs less than the broadcast that it is asked for.
func (g *grove) canopy(from sim.HostID) canopy {
	if g.known != nil {
		return *g.known
	}
	g.known = &canopy{}
	var seen container.Bitset
	seen.Add(int(from))
	found, ends := []sim.HostID{from}, 0
	for i := 0; i < len(found); i++ {
		for _, b := range g.views[found[i]] {
			if !slices.Contains(g.views[b.peer], branch{found[i], b.eager}) {
				return canopy{}
			}
			if !b.eager {
				continue
			}
			if ends++; !seen.Has(int(b.peer)) {
				seen.Add(int(b.peer))
				found = append(found, b.peer)
			}
		}
	}
	*g.known = canopy{len(found) == len(g.views), ends / 2}
	return *g.known
}
