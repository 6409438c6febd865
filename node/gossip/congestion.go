package gossip

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// While a node's uplink is congested, the copies that its requests for receipts carry are all that it can afford. Their receivers
// pass them on. The other neighbours get announcements, and only afterwards, or they would all ask this node.

// isCongested reports whether the uplink has no room for further copies.
func (b *Broadcast) isCongested() bool { return b.overlay.Uplink().IsCongested(b.now) }

// holdsBack reports whether a copy must wait for the uplink. A peer that has requested it may get it elsewhere meanwhile.
func (b *Broadcast) holdsBack(p *Peer, priority int) bool {
	return priority != priorityRights && p.Link.Upload().IsBackedUp(b.now)
}

// withdrawCopies removes the queued copies that no peer has requested, and announces them if asked to. A node that is cut off does
// not: its neighbours would all request its backlog when it returns, whereas their pulls can be turned away.
func (b *Broadcast) withdrawCopies(announces bool) {
	for _, p := range b.busy {
		for k := prioritySmall; k < numPriorities; k++ {
			p.queues[k] = slices.DeleteFunc(p.queues[k], func(x queuedOp) bool {
				if x.isRequested {
					return false
				}
				p.bytes -= len(x.op.Bytes)
				if announces {
					p.topic.Announce(p, wire.Mention{ID: shortID(x.op.ID), Hops: x.hops})
				}
				return true
			})
		}
	}
}

// takeAnnounced removes the waiting announcement of an operation that a link has carried, and reports whether there was one.
func (b *Broadcast) takeAnnounced(c carriedOp) (x queuedOp, isAnnounced bool) {
	o, err := b.store.Open(c.raw)
	if err != nil {
		return x, false
	}
	p := c.peer
	i := slices.IndexFunc(p.haves, func(m wire.Mention) bool { return m.ID == shortID(o.ID) })
	if i < 0 {
		return x, false
	}
	x = queuedOp{op: o, hops: p.haves[i].Hops}
	p.haves = slices.Delete(p.haves, i, i+1)
	return x, true
}
