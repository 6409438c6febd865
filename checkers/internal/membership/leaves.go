package membership

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A leaf has left the mesh because its link is slow. It gets news only by polling, so it must not stay one for ever.

// onLeafChange records that a host has become a leaf, or has rejoined the mesh.
func (o *Overlay) onLeafChange(e *sim.Event, h *hostState, isLeaf bool) {
	if isLeaf {
		o.leafStays++
	} else {
		o.props.leafRejoins.Check()
	}
	h.isLeaf, h.leafSince, o.leafChangedAt = isLeaf, e.Key.At, e.Key.At
}

// hasLeafChanged reports whether the views may still be adapting to a host that has left or rejoined the mesh.
func (o *Overlay) hasLeafChanged(at time.Duration) bool {
	return o.leafChangedAt != 0 && at < o.leafChangedAt+o.repairTime()
}

// checkLeafStay checks that a host has not been a leaf for too long, unless its user has chosen that.
func (o *Overlay) checkLeafStay(host sim.HostID, at time.Duration) {
	h := &o.hosts[host]
	if !h.up || !h.isLeaf || o.truth.Host(host).Leaf {
		return
	}
	limit := o.truth.Views.LeafStay + o.truth.Views.Cycle + truth.TimerSlack
	if at > o.truth.Clock(host, truth.Timers).Deadline(h.leafSince, limit) {
		o.props.leafRejoins.Check()
		o.props.leafRejoins.Fail(report.At(at, host).Want("at most %v", limit).Got("%v", at-h.leafSince),
			"host %d stayed out of the mesh for too long", host)
	}
}
