package membership

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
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

// leavesAmongByzantine returns the leaves of a space that have a connection to a Byzantine replica. A leaf keeps fewer bridges than an
// invitation needs anchors to be sure of an honest one, so all may be Byzantine until their turns end. The property
// delivery/leaf-catches-up bounds for how long that keeps news from it.
func (o *Overlay) leavesAmongByzantine(space decode.Key) (leaves []sim.HostID) {
	replicates := func(h sim.HostID) bool { return slices.Contains(o.truth.Host(h).Spaces, [32]byte(space)) }
	isByzantine := func(c *model.Conn) bool { return !o.truth.Host(c.Peer).Honest && replicates(c.Peer) }
	for i := range o.hosts {
		h := sim.HostID(i)
		if o.hosts[h].isLeaf && replicates(h) && slices.ContainsFunc(o.conns.AllOpen(h), isByzantine) {
			leaves = append(leaves, h)
		}
	}
	return leaves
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
