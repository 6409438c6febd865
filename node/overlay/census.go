package overlay

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Where views are small, evictions alone can close a component, without any fault. About one random graph in 500 is disconnected
// if a dozen nodes have three neighbours each, and fewer than one in 100,000 if they have four. The shuffles need a minute to show
// such a split (see component), which is longer than the repair of any fault takes.
//
// So a node with a small view takes a census after it has lost a neighbour. A token walks the overlay depth first, and lists the peers
// that it visits. It is dropped once the list is too long. If it returns, the list is the whole component. Every split follows a loss
// on each of its sides, so the smaller side finds out.
//
// The protocol has no frame for this. The token is a Shuffle whose path is too long for a walk, which older releases drop. Its peers
// are the list, and the path's first entry is the recipient's place in it. A forged token can cause one eviction for each census, which
// is less than urgent requests can.

const (
	maxCensusView = 3               // the largest view whose node takes a census
	maxCensus     = 8               // peers in a token; a larger component hardly ever closes by chance
	censusDelay   = 5 * time.Second // after the last change of neighbours, so that the evicted peers have found others
)

// census is the state of a view's own census. At most one field is set.
type census struct {
	dueAt      time.Duration // 0 if none is due
	isUnderWay bool
}

func isCensusToken(f *wire.Shuffle) bool {
	return !f.Reply && len(f.Path) == passiveWalk && len(f.Peers) > 0
}

// scheduleCensus takes a change of neighbours. A token that is under way would miss it, so that census begins again.
func (v *view) scheduleCensus(hasLost bool) {
	if v.maxActive > maxCensusView || v.cfg.Static {
		return
	}
	if hasLost || v.census != (census{}) {
		v.census = census{dueAt: v.now + censusDelay}
	}
}

// beginCensus sends a token if one is due, unless the shuffles have already named every linked peer. It runs once per tick.
func (v *view) beginCensus(out *step.Effects) {
	if v.census.dueAt == 0 || v.now < v.census.dueAt || len(v.requests) > 0 {
		return
	}
	v.census = census{}
	if len(v.active) == 0 || len(v.linkedPeers(v.isOutsider)) == 0 {
		return
	}
	v.census.isUnderWay = true
	v.passToken([]step.Addr{0}, 0, out) // a node may not know its own address
}

// onCensusToken takes a token from a neighbour.
func (v *view) onCensusToken(from *Link, f *wire.Shuffle, out *step.Effects) {
	if len(f.Peers) > maxCensus || f.Path[0] >= step.Addr(len(f.Peers)) {
		return
	}
	visited := slices.Clone(f.Peers)
	if visited[0] == 0 {
		visited[0] = from.Peer
	}
	v.passToken(visited, int(f.Path[0]), out)
}

// passToken sends a token to a neighbour that it has not visited, or else back. Each hop lengthens the list or leads to an earlier
// place in it, so even a forged token soon ends.
func (v *view) passToken(visited []step.Addr, ownPlace int, out *step.Effects) {
	isUnvisited := func(l *Link) bool { return !slices.Contains(visited, l.Peer) }
	if i := slices.IndexFunc(v.neighbours, isUnvisited); i >= 0 {
		if len(visited) < maxCensus {
			v.sendToken(v.neighbours[i], append(visited, v.neighbours[i].Peer), len(visited), out)
		}
		return
	}
	if ownPlace == 0 {
		v.endCensus(visited, out)
		return
	}
	// In a depth-first walk, the last neighbour that was visited before a node is the one from which the walk came.
	for place, p := range slices.Backward(visited[:ownPlace]) {
		if l := v.neighbour(p); l != nil {
			v.sendToken(l, visited, place, out)
			return
		}
	}
}

func (v *view) sendToken(l *Link, visited []step.Addr, place int, out *step.Effects) {
	if !l.usesViews || !l.Roomy() {
		return
	}
	path := make([]step.Addr, passiveWalk)
	path[0] = step.Addr(place)
	v.Send(l, step.Reliable, &wire.Shuffle{Space: v.space, Path: path, Peers: visited}, out)
}

// endCensus takes the whole component, and asks a linked peer outside it to become a neighbour.
func (v *view) endCensus(members []step.Addr, out *step.Effects) {
	if !v.census.isUnderWay {
		return
	}
	v.census = census{}
	isOutside := func(p step.Addr) bool { return !slices.Contains(members, p) && v.isCandidate(p) }
	v.askOutsider(v.preferAnchors(v.linkedPeers(isOutside)), out)
}
