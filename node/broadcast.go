package node

import (
	"github.com/lifegraph-os/lgos-sim/node/gossip"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// bootBroadcast wires the broadcast, which has nothing to do until a neighbour speaks protocol 3.
func (n *Node) bootBroadcast() {
	policy := n.cfg.Broadcast
	if policy.Strategy == nil {
		policy = gossip.DefaultPolicy()
	}
	n.broadcast = gossip.NewBroadcast(policy, n.cfg.Store, n.journal, n.overlay, n.random)
	n.broadcast.Begin(n.now.Mono, n.out)
	n.gossip.Beside(n.broadcast)
}

// gossiped takes operations that broadcast brought.
func (n *Node) gossiped(l *overlay.Link, f *wire.Gossip) {
	log := n.journal.Log(f.Space)
	if log == nil || !l.Open(f.Space) {
		n.drop(l, "a space that is not shared", 0)
		return
	}
	n.broadcast.Gossip(l, f, func(raw []byte) { n.promise(l, log, new(wire.Push), n.receive(log, l, [][]byte{raw})) })
	n.missing(log)
}

// flushBroadcast ends a step. Its two jobs need do nothing but be steps.
func (n *Node) flushBroadcast() {
	announce, overdue := n.broadcast.Flush()
	if announce > 0 {
		n.scheduler.Soon(sendBatch, announce, n.out)
	}
	if overdue > 0 {
		n.scheduler.Soon(askOverdue, overdue, n.out)
	}
}
