package overlay

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A few nodes can end up with only each other as neighbours, as the survivors of a mass failure do. No walk leaves such a closed
// component, and nobody searches while the views are full. So each node compares two things that it sees anyway:
//
//   - The path of a shuffle names peers that are two and three hops away, and thus in its component. If every peer at three hops
//     has also been seen within two, nothing lies further out. In a large overlay that never holds.
//   - Its links to anchors and other peers show who is up. If the shuffles never name one of them, that is an outsider.
//
// Only a node that sees both asks an outsider to become its neighbour, and both ends make room. Peers can forge paths, but gain
// less than urgent requests would give them. Evidence counts only at about the rate of honest shuffles, so each eviction takes over a
// cycle. It also counts against the limit on evictions, and spares the same neighbours.

// The evidence that a node needs is counted in how often shuffles should have named an outsider, had it been in the component.
// Chance explains that none did with a probability of about e^-n.
const (
	missesOfClosed   = 8  // since the last new peer was named
	missesWhileUp    = 3  // of those, while outsiders were linked: one that has just joined needs time to be named
	missesOfUnlinked = 16 // before a peer without a link is dialled, which has probably left
)

const (
	maxSightings = 6  // that count in a cycle; honest shuffles bring three on average
	maxNearby    = 32 // with views of five, at most 20 peers are two hops away
	nearbyCycles = 60 // a peer that no shuffle has named for this long is forgotten
	cliqueCycles = 3  // between two attempts of a node whose neighbours are all searching
)

// component is what shuffles have shown of a view's part of the overlay since its neighbours last changed.
type component struct {
	nearby    []nearbyPeer // no neighbours
	sightings int          // of known peers, since the last of a new one
	missed    int          // the sum of the linked outsiders at each of those, since there was none
	pace      bucket       // of sightings
}

// reset forgets the evidence.
func (c *component) reset() { c.nearby, c.sightings, c.missed = c.nearby[:0], 0, 0 }

type nearbyPeer struct {
	peer    step.Addr
	unnamed uint8 // cycles since a shuffle named it
	isFar   bool  // it has been seen only three hops away
}

// notePath takes the peers that a shuffle has passed before the neighbour that delivered it.
func (v *view) notePath(path []step.Addr) {
	if len(path) > 1 && path[0] == path[1] { // malformed: no walk passes a peer twice
		return
	}
	c := &v.component
	for i, p := range path {
		if !v.sight(p, i < len(path)-1) {
			c.sightings, c.missed = 0, 0
			continue
		}
		if !c.pace.take(v.now, v.cfg.Membership.Cycle/maxSightings, maxSightings) {
			continue
		}
		c.sightings++
		if linked := v.linkedOutsiders(); len(linked) > 0 {
			c.missed += len(linked)
		} else {
			c.missed = 0
		}
	}
}

// sight records a peer of the component, and reports whether it was known as one.
func (v *view) sight(p step.Addr, isFar bool) bool {
	c := &v.component
	if i := c.index(p); i >= 0 {
		c.nearby[i] = nearbyPeer{peer: p, isFar: isFar && c.nearby[i].isFar}
		return true
	}
	if v.neighbour(p) != nil {
		return true
	}
	if len(c.nearby) < maxNearby {
		c.nearby = append(c.nearby, nearbyPeer{peer: p, isFar: isFar})
	}
	return false
}

func (c *component) index(p step.Addr) int {
	return slices.IndexFunc(c.nearby, func(n nearbyPeer) bool { return n.peer == p })
}

// age runs once per cycle. It forgets the peers that have left the component, so that they can count as outsiders.
func (c *component) age() {
	for i := range c.nearby {
		c.nearby[i].unnamed++
	}
	c.nearby = slices.DeleteFunc(c.nearby, func(n nearbyPeer) bool { return n.unnamed > nearbyCycles })
}

// seemsClosed reports whether the shuffles have shown no peer beyond two hops. They do not pass neighbours on releases before 3.
func (v *view) seemsClosed() bool {
	hasFarPeer := slices.ContainsFunc(v.component.nearby, func(n nearbyPeer) bool { return n.isFar })
	return !hasFarPeer && len(v.neighbours) == len(v.active)
}

func (v *view) isOutsider(p step.Addr) bool {
	return p != v.cfg.Self && v.component.index(p) < 0 && v.isCandidate(p)
}

// linkedOutsiders returns the replicas to which a link is open, although they are not in a component that seems closed.
func (v *view) linkedOutsiders() []step.Addr {
	if !v.seemsClosed() {
		return nil
	}
	return v.linkedPeers(v.isOutsider)
}

// linkedPeers returns the matching replicas that have views, and to which a link is open.
func (v *view) linkedPeers(matches func(step.Addr) bool) (peers []step.Addr) {
	for _, l := range v.links {
		if l.usesViews && l.Open(v.space) && matches(l.Peer) && !slices.Contains(peers, l.Peer) {
			peers = append(peers, l.Peer)
		}
	}
	return peers
}

// mergeComponent asks an outsider to become a neighbour, once there is enough evidence. It runs once per tick. A view with
// several free slots needs none, since fill is still asking.
func (v *view) mergeComponent(out *step.Effects) {
	isSearching := v.size() < v.maxActive-1 || len(v.requests) > 0
	if isSearching || v.now < v.pausedUntil || !v.seemsClosed() {
		return
	}
	v.askOutsider(v.provenOutsiders(), out)
}

// askOutsider asks one of some peers to become a neighbour, if there are any. Both ends make room.
func (v *view) askOutsider(outsiders []step.Addr, out *step.Effects) {
	if len(outsiders) == 0 || !v.mayEvict() {
		return
	}
	v.component.sightings, v.component.missed = 0, 0
	v.request(outsiders[v.cfg.Random.IntN(len(outsiders))], neighbourRequest{urgent: true, evicts: true}, out)
}

// provenOutsiders returns the peers that the shuffles have missed too often. If k outsiders belonged to a component of n other
// peers, each sighting would name one of them with a probability of k/(n+k).
func (v *view) provenOutsiders() []step.Addr {
	c, linked := &v.component, v.linkedOutsiders()
	n, k := len(v.active)+len(c.nearby), len(linked)
	switch {
	case k == 0 && c.sightings >= missesOfUnlinked*(n+1):
		known := slices.Concat(v.passive, v.contacts, v.remembered.recent)
		return slices.DeleteFunc(known, func(p step.Addr) bool { return !v.isOutsider(p) })
	case c.sightings*k < missesOfClosed*(n+k), c.missed < missesWhileUp*(n+k):
		return nil
	}
	return v.preferAnchors(linked)
}

// preferAnchors returns the anchors among some linked peers, since no peer can choose those. If there are none, it returns all.
func (v *view) preferAnchors(linked []step.Addr) []step.Addr {
	anchors := slices.DeleteFunc(slices.Clone(linked), func(p step.Addr) bool { return !v.Pinned(v.LinkTo(p)) })
	if len(anchors) > 0 {
		return anchors
	}
	return linked
}

// mayBeInClique reports whether all neighbours are searching too. If they have only each other, no walk can find anyone else.
// This shows sooner than a closed component does in the shuffles, of which three nodes exchange few.
func (v *view) mayBeInClique() bool {
	return !slices.ContainsFunc(v.active, func(m member) bool { return v.now >= m.seeksUntil })
}

// leaveClique asks a peer of the passive view to make room, which is otherwise not done for the last free slot.
func (v *view) leaveClique(out *step.Effects) {
	if v.size() != v.maxActive-1 || len(v.requests) > 0 || v.now < v.pausedUntil {
		return
	}
	for _, p := range v.pickRandom(v.passive, 1, v.isCandidate) {
		v.request(p, neighbourRequest{urgent: true, evicts: true, outbound: true}, out)
	}
}
