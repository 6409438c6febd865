package overlay

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// anchorRotation is the interval at which a view replaces its oldest sampled anchor.
const anchorRotation = 30 * time.Minute

// anchorSample holds the anchors of a view that reaches none from an invitation. They are drawn from the introductions of the
// signaling services, which no peer can influence. Attackers register there too, so two rules keep them from holding every place:
//   - a sampled anchor is no neighbour, so a ring needs further members for these places;
//   - the oldest is replaced regularly, so no draw is final.
type anchorSample struct {
	sampled   []*Link // oldest first; some may await their handshakes
	draws     bucket
	rotatedAt time.Duration // or when the sample was last incomplete
}

// Introduce takes a signaling service's sample of the replicas of a space.
func (o *Overlay) Introduce(s op.SpaceID, peers []step.Addr, out *step.Effects) {
	if v := o.view(s); v != nil {
		v.learn(peers, nil)
		v.sampleAnchors(peers, out)
	}
}

// IsSampledAnchor reports whether a link is kept as a sampled anchor, and for no pinned peer or contact.
func (o *Overlay) IsSampledAnchor(l *Link) bool {
	return o.isSampled(l) && !slices.Contains(o.pinned, l.Peer) && !o.isAnchor(l.Peer)
}

// isSampled reports whether any view has a link in its sample. It forgets the views that have dropped the link as it meets them.
func (o *Overlay) isSampled(l *Link) bool {
	for len(l.sampledBy) > 0 && !slices.Contains(l.sampledBy[0].sampled, l) {
		l.sampledBy = l.sampledBy[1:]
	}
	return len(l.sampledBy) > 0
}

// sampleAnchors drops the sampled anchors that no longer serve, and draws others from an introduction.
func (v *view) sampleAnchors(introduced []step.Addr, out *step.Effects) {
	if v.reachesAnchor() {
		v.sampled = nil
		return
	}
	if len(v.neighbours) == 0 { // the introduced peers are needed as neighbours
		return
	}
	v.sampled = slices.DeleteFunc(v.sampled, func(l *Link) bool {
		lacksSpace := l.Version != 0 && !l.Open(v.space)
		return lacksSpace || v.neighbour(l.Peer) != nil
	})
	candidates := v.pickRandom(slices.Clone(introduced), len(introduced), v.isCandidate)
	if v.hasRoomForAnchor() {
		v.rotatedAt = v.now
	}
	for _, p := range candidates {
		if p == v.cfg.Self || slices.ContainsFunc(v.sampled, func(l *Link) bool { return l.Peer == p }) {
			continue
		}
		if len(v.sampled) > 0 && v.now >= v.rotatedAt+anchorRotation {
			v.sampled, v.rotatedAt = slices.Delete(v.sampled, 0, 1), v.now
		}
		if !v.hasRoomForAnchor() || !v.draws.take(v.now, anchorDialInterval, 2*v.cfg.Dials) {
			return
		}
		if l := v.linkTo(p, out); l != nil {
			v.sampled = append(v.sampled, l)
			l.sampledBy = append(without(l.sampledBy, v), v)
		}
	}
}

// reachesAnchor reports whether the link to an anchor from an invitation is open for the space.
func (v *view) reachesAnchor() bool {
	return slices.ContainsFunc(v.links, func(l *Link) bool { return l.Open(v.space) && v.isAnchor(l.Peer) })
}

// hasRoomForAnchor reports whether the view has less than its share of the links to anchors, and the node has one to spare.
func (v *view) hasRoomForAnchor() bool {
	inUse := 0
	for _, l := range v.links {
		if v.isSampled(l) || l.Version != 0 && v.isAnchor(l.Peer) {
			inUse++
		}
	}
	share := min(v.cfg.Dials, max(1, maxAnchors/len(v.views)))
	return len(v.sampled) < share && inUse < maxAnchors
}
