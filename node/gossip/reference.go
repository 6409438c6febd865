package gossip

import (
	"bytes"

	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// An author sends a new operation to some neighbours with a request for a receipt. If the broadcast takes the same link, it
// sends a reference, which is the operation's id in the place of its bytes. The channel is ordered, so the neighbour has
// the operation by then, and its strategy sees an ordinary copy.
//
// Nodes of v0.4 speak the same protocol, but would refuse a reference and forward nothing. So a node invites references
// with an empty announcement, which those nodes ignore and never send.

// carriedOp is an operation that another layer has sent to a peer in this step.
type carriedOp struct {
	peer *Peer
	raw  []byte
}

// inviteReferences tells a new neighbour that this node resolves references.
func (t *Topic) inviteReferences(p *Peer) {
	if feature.References.InProtocol(p.Link.Version) {
		t.Send(p, &wire.IHave{Space: t.Space})
	}
}

// Carried records that another layer sends operations on a link's reliable channel in this step.
func (b *Broadcast) Carried(l *overlay.Link, space op.SpaceID, ops [][]byte) {
	_, p := b.peer(l, space)
	if p == nil || !l.TakesReferences {
		return
	}
	for _, raw := range ops {
		b.carried = append(b.carried, carriedOp{p, raw})
	}
}

// referToCarried turns the queued copies of the carried operations into references.
func (b *Broadcast) referToCarried() {
	for _, c := range b.carried {
		for _, queue := range &c.peer.queues {
			for i := range queue {
				if bytes.Equal(queue[i].op.Bytes, c.raw) {
					queue[i].byReference = true
				}
			}
		}
	}
	b.carried = nil
}

func (x queuedOp) payload() wire.Payload {
	if x.byReference {
		return wire.Payload{Hops: x.hops, Op: x.op.ID[:]}
	}
	return wire.Payload{Hops: x.hops, Op: x.op.Bytes}
}

// onReference handles a reference as a copy or, if the journal has not kept the operation, as an announcement.
func (t *Topic) onReference(p *Peer, x wire.Payload) {
	id := op.ID(x.Op)
	if o := t.log.Held(id); o != nil {
		t.onCopy(p, o, x.Hops)
	} else if p != nil {
		t.onAnnounced(p, wire.Mention{ID: shortID(id), Hops: x.Hops})
	}
}
