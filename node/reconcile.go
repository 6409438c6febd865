package node

import (
	"github.com/lifegraph-os/lgos-sim/node/gossip"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// bootReconciler gives a node of kernel 3 its reconciler. Older kernels have none, and their gossip catches up by summaries.
func (n *Node) bootReconciler() {
	if n.cfg.Kernel.Max >= wire.V3 {
		n.reconciler = gossip.NewReconciler(n.gossip, n.random, n.broadcast.Awaited)
	}
}

// greet tells the heads over a link that has opened.
func (n *Node) greet(l *overlay.Link) {
	if n.reconciler == nil {
		n.gossip.Greet(l, n.out)
	} else {
		n.reconciler.Opened(l, n.now.Mono, n.out)
	}
}

// compare tells them to those whose turn it is.
func (n *Node) compare() {
	if n.reconciler == nil {
		n.gossip.Compare(n.out)
	} else {
		n.reconciler.Compare(n.now.Mono, n.out)
	}
}

// repair asks for what is missing, and returns whether anything still is.
func (n *Node) repair() bool {
	if n.reconciler == nil {
		return n.gossip.Repair(n.now.Mono, n.out)
	}
	return n.reconciler.Repair(n.now.Mono, n.out)
}

// reconcile takes a frame of reconciliation, which no older kernel can decode.
func (n *Node) reconcile(l *overlay.Link, f wire.Frame) {
	if n.reconciler.Take(l, f, n.now.Mono, n.out) {
		n.scheduler.Soon(repairCauses, repairWait, n.out)
	}
}

// pulled tells whether new operations that came as an answer were pulled.
func (n *Node) pulled(l *overlay.Link, log *journal.Log, fresh []*journal.Entry) bool {
	return n.reconciler != nil && n.reconciler.Supplied(l, log.ID, fresh, n.now.Mono)
}

// supplyMore goes on answering pulls over a link that has credit again.
func (n *Node) supplyMore(c step.Conn) {
	if l := n.overlay.Link(c); l != nil && n.reconciler != nil {
		n.reconciler.Drained(l, n.now.Mono, n.out)
	}
}
