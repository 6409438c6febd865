package node

import (
	"github.com/lifegraph-os/lgos-sim/node/gossip"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// bootBroadcast creates the broadcast layer, which is idle until a neighbour speaks protocol 3.
func (n *Node) bootBroadcast() {
	policy := n.cfg.Broadcast
	if policy.Strategy == nil {
		policy = gossip.DefaultPolicy()
	}
	n.broadcast = gossip.NewBroadcast(policy, n.cfg.Store, n.journal, n.overlay, n.random)
	n.broadcast.Begin(n.now.Mono, n.out)
	n.gossip.Beside(n.broadcast)
}

// onGossip receives operations that arrive by broadcast.
func (n *Node) onGossip(l *overlay.Link, f *wire.Gossip) {
	log := n.journal.Log(f.Space)
	if log == nil || !l.Open(f.Space) {
		n.drop(l, "a space that is not shared", 0)
		return
	}
	n.broadcast.Gossip(l, f, func(raw []byte) { n.receiveBroadcast(log, l, raw) })
	n.scheduleRepair(log)
}

// receiveBroadcast receives one operation of a broadcast. NoteBroadcast alone decides whether it is waste, even if it must wait for
// its parents. Otherwise a new leaf would ban a former neighbour for what that had queued, and again for its next pushes, since only
// that peer may have the parents.
func (n *Node) receiveBroadcast(log *journal.Log, l *overlay.Link, raw []byte) {
	n.overlay.NoteBroadcast(l, len(raw))
	unwanted := log.UnwantedBytes(l.Peer)
	n.receiveUnprompted(log, l, [][]byte{raw})
	if log.UnwantedBytes(l.Peer) <= unwanted {
		return
	}
	if o, err := n.cfg.Store.Open(raw); err == nil {
		log.Excuse(o.ID)
	}
}

// flushBroadcast runs at the end of every step. It sends what is due, and schedules a step for what is due later.
func (n *Node) flushBroadcast() {
	announce, overdue := n.broadcast.Flush()
	if announce > 0 {
		n.scheduler.Soon(sendAnnouncements, announce, n.out)
	}
	if overdue > 0 {
		n.scheduler.Soon(requestOverdue, overdue, n.out)
	}
}
