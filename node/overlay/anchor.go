package overlay

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Limits of anchors.
const (
	maxAnchors  = 12               // over all spaces
	anchorEvery = 15 * time.Second // between two dials of one, after the first two
)

// anchor is one of the first contacts of an invitation, to which a link is kept beside the active view (SEC-5; I17), as Heilman et
// al. advise against eclipses (USENIX Security 2015, countermeasure 5). Others fill the views, and where a share f of a space lies,
// chance alone gives one node in f^-5 no honest neighbour; nobody has a say in its anchors. No broadcast goes over them, only reconciliation.
type anchor struct {
	peer  step.Addr
	dials bucket
}

// chooseAnchors takes up to Dials contacts of each space, the spaces in turn.
func (o *Overlay) chooseAnchors() {
	for rank := range o.cfg.Dials {
		for _, v := range o.views {
			if rank < len(v.contacts) && len(o.anchors) < maxAnchors && !o.anchored(v.contacts[rank]) {
				o.anchors = append(o.anchors, anchor{peer: v.contacts[rank]})
			}
		}
	}
}

func (o *Overlay) anchored(p step.Addr) bool {
	return slices.ContainsFunc(o.anchors, func(a anchor) bool { return a.peer == p })
}

// dialAnchors dials those to which there is no link.
func (o *Overlay) dialAnchors(out *step.Effects) {
	for i := range o.anchors {
		if a := &o.anchors[i]; !o.knows(a.peer) && a.dials.take(o.now, anchorEvery, 2) {
			o.linkTo(a.peer, out)
		}
	}
}
