package byzantine

import (
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// pacedPushes pushes large operations to each peer only as fast as its connection drains. Pushed at once, they would overflow
// the send buffer of a slow connection, which then closes before any has arrived.
type pacedPushes struct {
	queue []queuedPush
	conns map[step.Conn]pushProgress // those that were open when an operation was added
	grew  bool                       // since the last send
}

type queuedPush struct {
	space     op.SpaceID
	operation []byte
}

type pushProgress struct {
	next     int // index in the queue
	buffered int // bytes that may not have left the host
}

func (p *pacedPushes) add(space op.SpaceID, operations [][]byte) {
	if p.conns == nil {
		p.conns = map[step.Conn]pushProgress{}
	}
	for _, o := range operations {
		p.queue = append(p.queue, queuedPush{space, o})
		p.grew = true
	}
}

// send pushes what each connection has room for after an input.
func (p *pacedPushes) send(l *wrapper, in step.Input, kind string, out *step.Effects) {
	drained, isDrained := in.(*step.Drained)
	if !p.grew && !isDrained {
		return
	}
	for _, link := range l.node.Insides().Links {
		progress, isKnown := p.conns[link.Conn]
		if !isKnown && !p.grew {
			continue
		}
		if isDrained && drained.Conn == link.Conn {
			progress.buffered = max(0, progress.buffered-step.SendCredit)
		}
		for ; progress.next < len(p.queue) && progress.buffered < step.SendCredit; progress.next++ {
			next := p.queue[progress.next]
			if link.Open(next.space) {
				push(link, next.space, kind, out, next.operation)
				progress.buffered += len(next.operation)
			}
		}
		p.conns[link.Conn] = progress
	}
	p.grew = false
}
