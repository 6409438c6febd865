package node

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/enforce"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
)

// newEnforcer returns an enforcer of the applications' domain rules that has seen nothing of a log.
func (n *Node) newEnforcer(l *journal.Log) *enforce.Enforcer {
	return enforce.New(module.RouterOf(n).Rules(), enforce.Space{Log: l, Plain: n.decrypted(l), Rights: n.rights, Known: n.cfg.Kernel.Known})
}

// isVoid reports whether an entry has no effect on the graph: the rights invalidate it, or it breaks a domain rule.
func (n *Node) isVoid(l *journal.Log, index uint32) bool {
	return n.rights.IsVoid(l, index) || n.enforcers[l].Forbidden(index)
}

// updateEffect tells the graph of the entries that may have lost or regained their effect. They may include the one being
// applied, because a snapshot may already contain it.
func (n *Node) updateEffect(log *journal.Log, changed []uint32) {
	n.effectChanges += uint64(len(changed))
	for _, i := range changed {
		if g, x := n.graphs[log], log.Entry(i); n.isVoid(log, i) {
			g.SetVoid(x.Op)
		} else {
			g.Revive(x.Op, *log.Author(x))
		}
	}
}
