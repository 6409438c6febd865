package gossip

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// While a node's uplink is congested, the copies that its requests for receipts carry are all that it can afford. Their receivers
// pass them on. The other neighbours get announcements, and only afterwards, or they would all ask this node.

// burstBytes is the size from which the copies that are queued for a peer are a burst, as when a missing parent has arrived.
const burstBytes = 8 << 10

// isCongested reports whether the uplink has no room for further copies.
func (b *Broadcast) isCongested() bool {
	uplink := b.overlay.Uplink()
	return uplink.IsCongested(b.now) || uplink.IsNarrow() && uplink.HasLongQueue(b.now)
}

// holdsBack reports whether a peer's next copy must wait, for the uplink or for the peer. It may get it elsewhere meanwhile.
func (b *Broadcast) holdsBack(p *Peer, priority int) bool {
	if priority == priorityRights {
		return false
	}
	holdsSmall := func(q *Peer) bool { return q.Link == p.Link && len(q.queues[prioritySmall]) > 0 }
	if priority == priorityLarge && slices.ContainsFunc(b.busy, holdsSmall) { // in any space
		return true
	}
	if b.pushRoom(p, priority) <= 0 {
		b.overlay.Probe(p.Link, b.out) // the requests under way may never be answered
		return true
	}
	return p.Link.Upload().IsBackedUp(b.now)
}

// pushRoom returns how many bytes of a peer's next copies the windows allow. Copies that come one by one need no room, until the
// shared window is blocked.
func (b *Broadcast) pushRoom(p *Peer, priority int) int {
	queue := p.queues[priority]
	isBurst := len(queue) > 1 && p.bytes >= burstBytes
	uplink, room := b.overlay.Uplink(), pushBytes
	if priority == priorityRights {
		return room
	}
	if isBurst || queue[0].isRequested {
		room = min(room, p.Link.Upload().PushRoom(queue[0].isRequested, b.now))
	}
	if len(queue) > 1 || uplink.IsBlocked(b.now) {
		room = min(room, uplink.SharedRoom())
	}
	return room
}

// copies selects queued copies.
type copies uint8

const (
	unrequestedCopies copies = iota
	allCopies
)

// withdrawCopies keeps unrequested copies from a congested uplink. A peer that lags gets none, since it will have asked others or
// pulled them by the time they arrive. One that has lagged lately gets only those that it requests.
func (b *Broadcast) withdrawCopies() {
	if len(b.busy) == 0 {
		return
	}
	isCutOff, isCongested := b.overlay.IsCutOff(), b.isCongested()
	for _, p := range b.busy {
		switch {
		case p.bytes == 0:
		case p.Link.IsLagging(b.now):
			p.withdraw(allCopies, !isCutOff)
		case isCutOff || isCongested || p.Link.Upload().HasLagged(b.now):
			p.withdraw(unrequestedCopies, !isCutOff)
		}
	}
}

// withdraw removes queued copies, and announces the unrequested ones if asked to. A node that is cut off does not:
// its neighbours would all request its backlog when it returns, whereas their pulls can be turned away.
func (p *Peer) withdraw(which copies, announces bool) {
	for k := prioritySmall; k < numPriorities; k++ {
		p.queues[k] = slices.DeleteFunc(p.queues[k], func(x queuedOp) bool {
			if x.isRequested && which == unrequestedCopies {
				return false
			}
			p.bytes -= len(x.op.Bytes)
			if announces && !x.isRequested {
				p.topic.Announce(p, wire.Mention{ID: shortID(x.op.ID), Hops: x.hops})
			}
			return true
		})
	}
}

// dropStaleAnnouncements forgets the announcements that have been held back for so long that the peer has had time to pull them.
func (b *Broadcast) dropStaleAnnouncements(p *Peer) {
	if b.now >= p.havesSince+b.policy.Batch+timing.LongestSilence {
		p.haves = nil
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
