package overlay

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A leaf's bridges take the place of its anchors, so no peer may choose them (SEC-5). They are the invitation's contacts, in turn.
// Other peers get a turn only after all of those.

// bridgeTurns is the state with which a leaf chooses its bridges in one space.
type bridgeTurns struct {
	tried      []step.Addr // in this round
	replacedAt time.Duration
	inquiry    inquiry
}

// wantedBridges returns how many bridges a leaf keeps: one more than a write needs, since one may be full or Byzantine. Beacons
// give the receipts where there are any, so there it keeps only one.
func (v *view) wantedBridges() int {
	if slices.ContainsFunc(v.links, func(l *Link) bool { return l.Open(v.space) && v.isPinnedBeacon(l.Peer) }) {
		return 1
	}
	return v.cfg.Least + 1
}

// isPinnedBeacon reports whether a peer is pinned, and the space has beacons. In a space without any, the beacon of another space is a
// replica like the others, whose receipt a leaf gets only over a bridge.
func (v *view) isPinnedBeacon(p step.Addr) bool {
	return slices.Contains(v.pinned, p) && v.hasBeacons()
}

func (v *view) hasBeacons() bool { return v.cfg.HasBeacons != nil && v.cfg.HasBeacons(v.space) }

// adoptBridges chooses a new leaf's bridges among its open links, so that it need not dial through its queue.
func (v *view) adoptBridges() {
	v.bridgeTurns = bridgeTurns{replacedAt: v.now}
	v.visits, v.unvisited = nil, nil
	for _, l := range slices.Clone(v.bridges) {
		v.removeBridge(l)
	}
	peers := slices.Clone(v.contacts)
	for _, m := range v.active {
		if m.outbound {
			peers = append(peers, m.Peer)
		}
	}
	for _, l := range v.neighbours {
		peers = append(peers, l.Peer)
	}
	for _, p := range peers {
		if l := v.LinkTo(p); l != nil && l.usesViews && len(v.bridges) < v.wantedBridges() && v.mayBridgeTo(p) {
			v.tried = append(v.tried, p)
			v.offerBridge(l)
		}
	}
}

// mayBridgeTo reports whether a peer could be a further bridge.
func (v *view) mayBridgeTo(p step.Addr) bool {
	leadsThere := func(l *Link) bool { return l.Peer == p }
	isTaken := slices.ContainsFunc(v.bridges, leadsThere) || slices.ContainsFunc(v.visits, leadsThere) || v.isPinnedBeacon(p)
	return p != v.cfg.Self && !isTaken && !v.avoids(p)
}

// renewBridges dials a bridge for each free place, and regularly one that replaces the oldest. It runs once per tick.
func (v *view) renewBridges(out *step.Effects) {
	free := v.wantedBridges() - len(v.bridges)
	if v.now >= v.replacedAt+timing.LeafRotation {
		v.replacedAt = v.now
		free = max(free, 1)
	}
	for i := 0; i < free && len(v.visits) < v.cfg.Dials && v.mayDialBridge(); i++ {
		if p := v.nextBridge(); p != 0 {
			v.visit(p, out)
		}
	}
	v.inquireIfShort(out)
}

// nextBridge returns the next peer to try as a bridge, or 0. A round tries every contact, and then as many other peers, in case
// the contacts are gone.
func (v *view) nextBridge() step.Addr {
	isUntried := func(p step.Addr) bool { return v.mayBridgeTo(p) && !slices.Contains(v.tried, p) }
	if len(v.tried) >= 2*max(len(v.contacts), v.cfg.Dials) || !slices.ContainsFunc(slices.Concat(v.contacts, v.passive), isUntried) {
		v.tried = v.tried[:0]
		v.inquiry.isDue = true
	}
	var next step.Addr
	if i := slices.IndexFunc(v.contacts, isUntried); i >= 0 {
		next = v.contacts[i]
	} else if others := v.pickRandom(v.passive, 1, isUntried); len(others) > 0 {
		next = others[0]
	} else {
		next = v.remembered.next(isUntried)
	}
	v.tried = append(v.tried, next)
	return next
}

// mayDialBridge reports whether a leaf may look for another bridge now. On a slow link, the spaces together open one connection at a
// time. Each begins with the first frames of all spaces, and several would queue those for longer than their keep-alive checks may wait.
func (v *view) mayDialBridge() bool {
	isOpening := func(l *Link) bool { return l.dialed && l.Version == 0 }
	return len(v.views) == 1 || !v.Pace().OneDial || !slices.ContainsFunc(v.links, isOpening)
}
