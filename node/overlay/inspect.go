package overlay

import (
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Queues reports the sizes of the overlay's peer lists.
func (o *Overlay) Queues(report step.Gauge) {
	var passive, lost, requests, suggested, legacyIn, legacyOut int
	for _, v := range o.views {
		passive, lost = max(passive, len(v.passive)), max(lost, len(v.lost))
		requests, suggested = max(requests, len(v.requests)), max(suggested, len(v.unsolicited))
	}
	for _, l := range o.links {
		switch {
		case l.Version == 0 || l.usesViews || !o.hasMembership():
		case l.dialed:
			legacyOut++
		default:
			legacyIn++
		}
	}
	report("overlay.requests", requests, 3*o.cfg.Membership.Active)
	report("overlay.suggested", suggested, o.cfg.Membership.Passive/4)
	report("overlay.legacy-inbound", legacyIn, SideLinks/2)
	report("overlay.legacy-outbound", legacyOut, 0)
	report("overlay.links", len(o.links), 0)
	report("overlay.passive", passive, o.cfg.Membership.Passive)
	report("overlay.lost", lost, maxLost)
	report("overlay.anchors", len(o.anchors), maxAnchors)
	report("overlay.budgets", len(o.retainedBudgets), maxRetainedBudgets)
	report("overlay.incompatible", len(o.incompatible), maxIncompatible)
	total, largest, _ := o.reassemblyBytes()
	report("overlay.reassembly-bytes", total, maxReassemblyBytes)
	report("overlay.link-reassembly-bytes", largest, wire.MaxFrame)
}

// Queues reports the numbers of pending offers and of offers answered in this period. A nil Signaler reports nothing.
func (s *Signaler) Queues(report step.Gauge) {
	if s == nil {
		return
	}
	var callers, answers int
	for _, via := range slices.Sorted(maps.Keys(s.answered)) {
		answered := s.answered[via]
		callers = max(callers, len(answered))
		for _, peer := range slices.Sorted(maps.Keys(answered)) {
			answers = max(answers, len(answered[peer]))
		}
	}
	report("signaling.offers", len(s.offers), 0)
	report("signaling.callers", callers, maxAnsweredPeers)
	report("signaling.answers", answers, maxAnswersPerPeer)
}
