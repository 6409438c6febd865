package overlay

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// protectedOutbound is the number of self-chosen neighbours that no other peer can evict (SEC-5), like GossipSub's D_out.
const protectedOutbound = 2

// view holds the active and passive views of one space. When no frames are in flight, both ends of a link agree on
// whether they are neighbours: an end that lists the other has last sent Neighbour or Welcome, and an end that does not
// add the sender answers either with Disconnect, unless one is already under way.
type view struct {
	*Overlay
	space                op.SpaceID
	minActive, maxActive int // size of the active view; below minActive, requests are urgent

	active      []member
	neighbours  []*Link // the active view, plus peers on older releases
	passive     []step.Addr
	offered     []step.Addr // the peers sent in the last shuffle
	unsolicited []step.Addr // the part of passive added by the last Hearsay
	evictions   bucket
	remembered  rememberedPeers
	component   component
	census      census
	neighbourSearch
	bridgeSearch
	bridgeTurns
	anchorSample
}

// member is an entry of the active view.
type member struct {
	*Link
	outbound bool // this node chose it

	seeksUntil time.Duration // its last walk shows that it has a free slot, until about then
}

func newView(o *Overlay, s op.SpaceID) *view {
	most := max(protectedOutbound+1, min(o.cfg.Membership.Active, (o.cfg.Degree-SideLinks)/len(o.cfg.Spaces)))
	v := &view{Overlay: o, space: s, maxActive: most, minActive: min(max(o.cfg.Least, (most+1)/2), most-1)}
	for _, c := range o.cfg.Contacts {
		if slices.Contains(c.Spaces, s) {
			v.contacts = append(v.contacts, c.Peer)
		}
	}
	if o.cfg.Static {
		v.minActive = min(len(v.contacts), most)
	}
	v.learn(v.contacts, nil)
	return v
}

// size counts the active view plus the peers on older releases that this node dialled.
func (v *view) size() (n int) {
	for _, l := range v.neighbours {
		if l.usesViews || l.dialed {
			n++
		}
	}
	return n
}

func (v *view) full() bool { return len(v.active) >= v.maxActive }

// neighbour returns the link on which a peer is a neighbour, or nil.
func (v *view) neighbour(p step.Addr) *Link {
	for _, l := range v.neighbours {
		if l.Peer == p {
			return l
		}
	}
	return nil
}

// onNeighbour answers a peer's request to become a neighbour.
func (v *view) onNeighbour(l *Link, f *wire.Neighbour, out *step.Effects) {
	if l.First(v.space) {
		v.Send(l, step.Reliable, &wire.Welcome{Space: v.space}, out)
		return
	}
	w := v.requestFor(l.Peer)
	crossed := w != nil && w.link != l && w.link.Version != 0 && w.tieBreak <= f.Lot
	if crossed || !v.admits(l.Peer, f.Urgent) {
		v.noteRefusal(l, f)
		v.takeRequest(l) // the Disconnect also cancels any slot that the peer is granting
		v.Send(l, step.Reliable, &wire.Disconnect{Space: v.space, Peers: v.sample(l.Peer)}, out)
		v.learn([]step.Addr{l.Peer}, nil)
		return
	}
	v.withdrawCrossedProbe(l, v.space)
	v.Send(l, step.Reliable, &wire.Welcome{Space: v.space}, out)
	v.addActive(l, w != nil && w.outbound, out)
	if f.Join && v.allowsWalk(l) {
		v.announce(l, out)
	}
}

// admits reports whether the view has room for a peer, or makes it.
func (v *view) admits(p step.Addr, isUrgent bool) bool {
	switch {
	case v.isLeaf:
		return false
	case v.neighbour(p) != nil: // the peer lost its other link, or restarted
		return true
	}
	return !v.full() || isUrgent && v.mayEvict()
}

// mayEvict rate-limits evictions on behalf of other peers: a burst of one full view, then one per tick.
func (v *view) mayEvict() bool {
	return v.evictions.take(v.now, v.cfg.Membership.Cycle/Ticks, v.maxActive)
}

// onWelcome accepts the slot that a peer granted, if it is still wanted.
func (v *view) onWelcome(l *Link, out *step.Effects) {
	if l.First(v.space) {
		return
	}
	if w := v.takeRequest(l); w != nil && (w.evicts || !v.full()) {
		v.addActive(l, w.outbound, out)
	} else {
		v.Send(l, step.Reliable, &wire.Disconnect{Space: v.space}, out)
	}
}

// onDisconnect handles a refused request or an eviction.
func (v *view) onDisconnect(l *Link, f *wire.Disconnect, out *step.Effects) {
	if l.First(v.space) {
		v.removeActive(l, out)
		v.learn([]step.Addr{l.Peer}, nil)
	} else if w := v.takeRequest(l); w != nil {
		v.onRefused(w)
		v.learn(f.Peers[:min(len(f.Peers), sampleActive+samplePassive)], nil)
	}
	v.fill(out)
}

// addActive makes a peer a neighbour, evicting another if necessary.
func (v *view) addActive(l *Link, own bool, out *step.Effects) {
	for existing := v.neighbour(l.Peer); existing != nil; existing = v.neighbour(l.Peer) { // a duplicate may replace a legacy link
		v.evict(existing, out)
	}
	if v.full() {
		v.evict(v.victim(), out)
	}
	v.active = append(v.active, member{Link: l, outbound: own})
	l.active = append(l.active, v.space)
	l.activeSet.add(v.space)
	v.attach(l, out)
}

// victim picks a random member of the active view, sparing the last protectedOutbound that this node chose itself.
func (v *view) victim() *Link {
	others := slices.DeleteFunc(slices.Clone(v.active), func(m member) bool { return m.outbound })
	if len(v.active)-len(others) > protectedOutbound {
		others = v.active
	}
	return others[v.cfg.Random.IntN(len(others))].Link
}

func (v *view) evict(l *Link, out *step.Effects) {
	if !l.usesViews { // a link from the peer's previous release
		v.closeLink(l, false, out)
		return
	}
	v.sendLeave(l, out)
	v.removeActive(l, out)
	v.learn([]step.Addr{l.Peer}, nil)
}

// sendLeave tells a neighbour that it is none any more.
func (v *view) sendLeave(l *Link, out *step.Effects) {
	if l.grantsIn(v.space) {
		l.paths.hasLeft = true
	}
	v.Send(l, step.Reliable, &wire.Disconnect{Space: v.space}, out)
}

func (v *view) attach(l *Link, out *step.Effects) {
	v.neighbours = append(v.neighbours, l)
	v.passive = without(v.passive, l.Peer)
	v.onNeighbourFound(l.Peer)
	v.changed(l, true, out)
}

func (v *view) removeActive(l *Link, out *step.Effects) {
	v.active = slices.DeleteFunc(v.active, func(m member) bool { return m.Link == l })
	v.neighbours, l.active = without(v.neighbours, l), without(l.active, v.space)
	l.activeSet.remove(v.space)
	v.refusals, l.lastUsed = 0, v.now
	v.lostPeer = v.lostPeer || !v.isOutdated(l)
	v.changed(l, false, out)
}

func (v *view) changed(l *Link, up bool, out *step.Effects) {
	v.vacantCycles = 0
	v.component.reset()
	v.scheduleCensus(!up)
	n := out.Note(step.NoteNeighbour)
	if n.Op, n.Peer, n.N = v.space, l.Peer, int64(l.Conn); !up {
		n.N = -n.N
	}
	v.cfg.Changed(l, v.space, up)
}

// onHello sends any request that was waiting for the link. A peer on an older release treats every link as a
// neighbour's, so this node does the same for it.
func (v *view) onHello(l *Link, out *step.Effects) {
	if w := v.requestFor(l.Peer); w != nil && w.link == l {
		v.sendRequest(w, out)
	}
	if l.First(v.space) {
		v.attach(l, out)
	}
	v.endVisit(l)
}

// onLinkDown forgets a link. A peer that fell silent may be behind a partition; any other is down or does not want the link.
func (v *view) onLinkDown(l *Link, silent bool, out *step.Effects) {
	v.forgetBridge(l)
	v.sampled = without(v.sampled, l)
	if slices.Contains(v.neighbours, l) {
		v.removeActive(l, out)
		v.onUnreachable(l.Peer, silent)
	} else if v.takeRequest(l) != nil {
		v.onUnreachable(l.Peer, silent)
	}
	for _, k := range v.links { // a duplicate link may have taken its place
		if k.Peer == l.Peer && k.First(v.space) && v.neighbour(k.Peer) == nil {
			v.attach(k, out)
		}
	}
}

// learn adds peers to the passive view. If it is full, they first replace the entries that were given in exchange, then
// random ones.
func (v *view) learn(peers, given []step.Addr) {
	for _, p := range peers {
		if p == 0 || slices.Contains(v.passive, p) || v.neighbour(p) != nil {
			continue
		}
		if len(v.passive) < v.cfg.Membership.Passive {
			v.passive = append(v.passive, p)
			continue
		}
		i := slices.IndexFunc(v.passive, func(q step.Addr) bool { return slices.Contains(given, q) })
		if i < 0 {
			i = v.cfg.Random.IntN(len(v.passive))
		}
		v.passive[i] = p
	}
}

func without[T comparable](list []T, x T) []T {
	return slices.DeleteFunc(list, func(y T) bool { return y == x })
}
