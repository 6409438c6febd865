package node

import (
	"github.com/lifegraph-os/lgos-sim/node/gossip"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// bootReconciler creates the reconciler of a node from kernel 3 on. Older kernels have none; their gossip layer catches
// up by exchanging summaries.
func (n *Node) bootReconciler() {
	if n.cfg.Kernel.Max >= wire.V3 {
		n.reconciler = gossip.NewReconciler(n.gossip, n.random, n.broadcast.Awaited)
	}
}

// sendHeads advertises the node's heads over a link that has just opened.
func (n *Node) sendHeads(l *overlay.Link) {
	if n.reconciler == nil {
		n.gossip.Greet(l, n.out)
	} else {
		n.reconciler.Opened(l, n.now.Mono, n.out)
	}
}

// compareHeads runs one round of anti-entropy: it advertises the heads to the neighbours that are next in turn.
func (n *Node) compareHeads() {
	if n.reconciler == nil {
		n.gossip.Compare(n.out)
	} else {
		n.reconciler.Compare(n.now.Mono, n.out)
	}
}

// scheduleRepair schedules fetchMissing if operations of a log wait for their dependencies.
func (n *Node) scheduleRepair(log *journal.Log) {
	if log.Waits() {
		n.scheduler.Soon(fetchMissing, repairDelay, n.out)
	}
}

// fetchMissing requests missing operations, and reports whether any are still missing.
func (n *Node) fetchMissing() bool {
	if n.reconciler == nil {
		return n.gossip.Repair(n.now.Mono, n.out)
	}
	return n.reconciler.Repair(n.now.Mono, n.out)
}

// onReconcileFrame handles a frame of set reconciliation. Kernels without a reconciler cannot decode one.
func (n *Node) onReconcileFrame(l *overlay.Link, f wire.Frame) {
	if n.reconciler.Take(l, f, n.now.Mono, n.out) {
		n.scheduler.Soon(fetchMissing, repairDelay, n.out)
	}
}

// wasPulled tells the reconciler of operations that arrived in a response, and reports whether it had pulled them.
func (n *Node) wasPulled(l *overlay.Link, log *journal.Log, admitted []*journal.Entry) bool {
	return n.reconciler != nil && n.reconciler.Supplied(l, log.ID, admitted, n.now.Mono)
}

// hasAdvertised reports whether a link's peer is known to have admitted an entry.
func (n *Node) hasAdvertised(l *overlay.Link, e *journal.Entry) bool {
	return n.reconciler != nil && n.reconciler.Holds(l, e)
}

// resumePulls continues the responses to pulls over a link that has send credit again.
func (n *Node) resumePulls(c step.Conn) {
	if l := n.overlay.Link(c); l != nil && n.reconciler != nil {
		n.reconciler.Drained(l, n.now.Mono, n.out)
	}
}
