package overlay

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Anchor limits.
const (
	maxAnchors         = limits.Anchors   // over all spaces
	anchorDialInterval = 15 * time.Second // between dials of one anchor, after a burst of two
)

// anchor is one of an invitation's first contacts, to which the node keeps a link outside the active view (SEC-5; I17).
// Heilman et al. recommend this against eclipse attacks (USENIX Security 2015, countermeasure 5). Other peers fill the
// views, so if a fraction f of a space is Byzantine, chance alone leaves a fraction f^5 of nodes without an honest
// neighbour. No peer can influence a node's anchors. Anchor links carry reconciliation, but no broadcast.
type anchor struct {
	peer  step.Addr
	dials bucket
}

// chooseAnchors picks up to Dials contacts of each space, round-robin over the spaces.
func (o *Overlay) chooseAnchors() {
	for rank := range o.cfg.Dials {
		for _, v := range o.views {
			if rank < len(v.contacts) && len(o.anchors) < maxAnchors && !o.isAnchor(v.contacts[rank]) {
				o.anchors = append(o.anchors, anchor{peer: v.contacts[rank]})
			}
		}
	}
}

func (o *Overlay) isAnchor(p step.Addr) bool {
	return slices.ContainsFunc(o.anchors, func(a anchor) bool { return a.peer == p })
}

// dialAnchors dials the anchors that have no link.
func (o *Overlay) dialAnchors(out *step.Effects) {
	for i := range o.anchors {
		if a := &o.anchors[i]; !o.hasLinkTo(a.peer) && a.dials.take(o.now, anchorDialInterval, 2) {
			o.linkTo(a.peer, out)
		}
	}
}
