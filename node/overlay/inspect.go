package overlay

import (
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Queues tells how many peers the overlay keeps in mind.
func (o *Overlay) Queues(tell step.Gauge) {
	var passive, lost int
	for _, v := range o.views {
		passive, lost = max(passive, len(v.passive)), max(lost, len(v.lost))
	}
	tell("overlay.links", len(o.links), 0)
	tell("overlay.passive", passive, o.cfg.Membership.Passive)
	tell("overlay.lost", lost, maxLost)
	tell("overlay.anchors", len(o.anchors), maxAnchors)
	tell("overlay.budgets", len(o.spent), maxSpent)
}

// Queues tells how many offers wait, and how many of this period are remembered; a node without signaling has none.
func (s *Signaler) Queues(tell step.Gauge) {
	if s == nil {
		return
	}
	var callers, answers int
	for _, over := range slices.Sorted(maps.Keys(s.answered)) {
		answered := s.answered[over]
		callers = max(callers, len(answered))
		for _, peer := range slices.Sorted(maps.Keys(answered)) {
			answers = max(answers, len(answered[peer]))
		}
	}
	tell("signaling.offers", len(s.offers), 0)
	tell("signaling.callers", callers, answeredMax)
	tell("signaling.answers", answers, answersEach)
}
