package launcher

import (
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// relay passes an input to the node, and follows the node's connections.
func (l *Launcher) relay(in step.Input) {
	switch in := in.(type) {
	case *step.Request:
		if l.deny(in) {
			return
		}
	case *step.ConnUp:
		if l.node == nil {
			l.out.Close(in.Conn)
			return
		}
		l.addLink(in.Conn, in.Peer)
	case *step.ConnDown:
		l.removeLink(in.Conn)
	case *step.Drained:
		if k := l.byConn[in.Conn]; k != nil && !k.drained() {
			return
		}
	case *step.Loaded:
		inner := *in
		inner.Records = withoutOwn(in.Records)
		l.pass(&inner)
		return
	}
	l.pass(in)
	if p, ok := in.(*step.Packet); ok && wire.Class(p.Bytes) == wire.ClassHello {
		if k := l.byConn[p.Conn]; k != nil && !k.greeted { // the peer is a node, not a server, and ours has accepted it
			k.greeted = true
			l.send(k, l.have())
		}
	}
	if l.sourceLost {
		l.sourceLost = false
		l.advance()
	}
}

// pass steps the node, and records what it does to its connections and to the format of its disk.
func (l *Launcher) pass(in step.Input) {
	if l.node == nil {
		return
	}
	first := len(l.out.List)
	l.node.Step(l.now, in, l.out)
	for _, e := range l.out.List[first:] {
		switch e := e.(type) {
		case *step.Dial:
			l.addLink(e.Conn, e.Peer)
		case *step.Commit:
			l.followStamps(e.Put, e.Delete)
		case *step.Close:
			l.removeLink(e.Conn)
		case *step.Send:
			if k := l.byConn[e.Conn]; k != nil {
				k.queued += len(e.Bytes)
				k.nodeQueued += len(e.Bytes)
			}
		}
	}
}

// drained records a Drained, and reports whether the node should get it.
//
// The input counts the launcher's bytes too. The node gets it whenever it has sent more than it was credited for. Its
// credit thus never exceeds twice SendCredit, and it never waits in vain: it is passed over only while it has a full
// credit, and using that up causes another Drained.
func (k *link) drained() bool {
	k.queued -= step.SendCredit
	if k.nodeQueued <= 0 {
		return false
	}
	k.nodeQueued -= step.SendCredit
	return true
}
