package overlay

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Limits of the search for bridges.
const (
	visitsPerTick    = 2
	maxPendingVisits = 6 // in one space
	roundPauseCycles = 6 // between two rounds, unless the node lacks peers for its receipts
)

// bridgeSearch is the state with which a view works around outdated neighbours, which refuse the new operations of its space
// and relay none. They stay neighbours, since they must still hand in their own writes.
//
// A node that has such a neighbour visits all the peers that it knows, in rounds. The latest that are not outdated become
// its bridges: links outside the active view, which carry reconciliation and receipt requests. The rounds go on when there are
// enough bridges, because a peer with only outdated neighbours cannot know that it lacks anything until it is visited.
type bridgeSearch struct {
	required  uint8       // peers with an older protocol are outdated; 0 if none are
	bridges   []*Link     // open, oldest first
	visits    []*Link     // these await their handshakes
	unvisited []step.Addr // the rest of this round
	visitedAt time.Duration
	lostPeer  bool // a bridge or a neighbour that is not outdated has left since this round began
}

// Require declares that only peers with at least this protocol accept the new operations of a space.
func (o *Overlay) Require(s op.SpaceID, protocol uint8) {
	if v := o.view(s); v != nil && !o.cfg.Static {
		v.required = protocol
	}
}

// Serves reports whether the link leads to a neighbour in a space, or is a bridge there.
func (l *Link) Serves(s op.SpaceID) bool { return l.First(s) || l.bridged.has(s) }

func (v *view) isOutdated(l *Link) bool { return l.Version < v.required }

func (v *view) countOutdated() (n int) {
	for _, l := range v.neighbours {
		if v.isOutdated(l) {
			n++
		}
	}
	return n
}

// maintainBridges keeps the bridges from idling out, and continues the visits. It runs once per tick.
func (v *view) maintainBridges(out *step.Effects) {
	v.trimBridges()
	for _, l := range v.bridges {
		l.lastUsed = v.now
	}
	if v.isLeaf {
		v.renewBridges(out)
		return
	}
	if v.countOutdated() == 0 {
		return
	}
	if len(v.unvisited) == 0 && v.isRoundDue() {
		v.beginRound()
	}
	for i := 0; i < visitsPerTick && len(v.unvisited) > 0 && len(v.visits) < maxPendingVisits; i++ {
		v.visit(v.unvisited[0], out)
		v.unvisited, v.visitedAt = v.unvisited[1:], v.now
	}
}

func (v *view) isRoundDue() bool {
	pause := v.cfg.Membership.Cycle
	if len(v.neighbours)-v.countOutdated()+len(v.bridges) >= v.cfg.Least {
		pause *= roundPauseCycles
	}
	return v.visitedAt == 0 || v.lostPeer || v.now >= v.visitedAt+pause
}

// beginRound lists the known peers that are no neighbours, in random order.
func (v *view) beginRound() {
	known := slices.Concat(v.passive, v.contacts)
	for _, l := range v.links {
		if l.Open(v.space) {
			known = append(known, l.Peer)
		}
	}
	slices.Sort(known)
	known = slices.Compact(known)
	v.unvisited, v.lostPeer = v.pickRandom(known, len(known), v.isCandidate), false
}

// visit finds out which protocol a peer speaks now.
func (v *view) visit(p step.Addr, out *step.Effects) {
	switch l := v.linkTo(p, out); {
	case l == nil:
	case l.Version != 0:
		v.offerBridge(l)
	case !slices.Contains(v.visits, l):
		v.visits = append(v.visits, l)
	}
}

// endVisit takes a link that has completed its handshake.
func (v *view) endVisit(l *Link) {
	if slices.Contains(v.visits, l) {
		v.visits = without(v.visits, l)
		v.offerBridge(l)
	}
}

// offerBridge makes a link the newest bridge, if its peer can be one.
func (v *view) offerBridge(l *Link) {
	if v.isOutdated(l) || !l.Open(v.space) {
		return
	}
	if i := slices.IndexFunc(v.bridges, func(k *Link) bool { return k.Peer == l.Peer }); i >= 0 {
		v.removeBridge(v.bridges[i])
	}
	v.bridges = append(v.bridges, l)
	l.bridged.add(v.space)
	v.trimBridges()
	if v.isLeaf && v.cfg.Bridged != nil {
		v.cfg.Bridged(l, v.space)
	}
}

// trimBridges removes the bridges to neighbours, and then the oldest. It leaves one for each outdated neighbour, up to the
// number of peers that a view or a write needs. A leaf has a number of its own.
func (v *view) trimBridges() {
	if v.isLeaf {
		for len(v.bridges) > v.wantedBridges() {
			v.removeBridge(v.bridges[0])
		}
		return
	}
	for _, l := range slices.Backward(v.bridges) {
		if v.neighbour(l.Peer) != nil {
			v.removeBridge(l)
		}
	}
	for len(v.bridges) > min(v.countOutdated(), max(v.minActive, v.cfg.Least)) {
		v.removeBridge(v.bridges[0])
	}
}

func (v *view) removeBridge(l *Link) {
	v.bridges = without(v.bridges, l)
	l.bridged.remove(v.space)
}

// forgetBridge forgets a closed link as a visit and as a bridge.
func (v *view) forgetBridge(l *Link) {
	v.visits = without(v.visits, l)
	if slices.Contains(v.bridges, l) {
		v.removeBridge(l)
		v.lostPeer = true
	}
}

// dialedForVisit reports whether a link serves only to find out the peer's protocol. One before 3 would make it a neighbour for good.
func (o *Overlay) dialedForVisit(l *Link) bool {
	return l.dialed && !o.needed(l) && slices.ContainsFunc(o.views, func(v *view) bool { return slices.Contains(v.visits, l) })
}
