package membership

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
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

// leavesAmongByzantine returns the leaves of a space whose own choice of bridges has led to a Byzantine replica, and to no honest host
// of the mesh. A leaf keeps fewer bridges than an invitation needs anchors to be sure of an honest one, and cannot tell which are.
// The property delivery/leaf-catches-up bounds for how long that keeps news from it.
//
// A connection that an attacker has opened counts only if the invitation names that attacker. There must also be enough Byzantine hosts
// and other leaves for all the places, or one would be free for a host of the mesh.
func (o *Overlay) leavesAmongByzantine(space decode.Key) (leaves []sim.HostID) {
	replicas := o.truth.HostsOf(space)
	isInMesh := func(h sim.HostID) bool { return o.truth.Host(h).Honest && !o.hosts[h].isLeaf }
	outsideMesh := len(replicas) - container.CountFunc(replicas, isInMesh)
	for _, h := range replicas {
		if !o.hosts[h].isLeaf {
			continue
		}
		isByzantineBridge := func(c *model.Conn) bool {
			isContact := o.truth.Contacts != nil && slices.Contains(o.truth.Contacts(space, h), c.Peer)
			return !o.truth.Host(c.Peer).Honest && slices.Contains(replicas, c.Peer) && (c.Dialed || isContact)
		}
		leadsToMesh := func(c *model.Conn) bool { return slices.Contains(replicas, c.Peer) && isInMesh(c.Peer) }
		conns, others := o.conns.AllOpen(h), outsideMesh-1
		if others > o.truth.Receipts && slices.ContainsFunc(conns, isByzantineBridge) && !slices.ContainsFunc(conns, leadsToMesh) {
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
