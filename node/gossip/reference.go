package gossip

import (
	"bytes"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// An author sends a new operation to some neighbours with a request for a receipt. If the broadcast takes the same link, it
// sends a reference, which is the operation's id in the place of its bytes. The channel is ordered, so the neighbour has
// the operation by then, and its strategy sees an ordinary copy. The same goes for a copy in an earlier step; see copies.go.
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
	b.recordCopies(l, space, ops)
	_, p := b.peer(l, space)
	if p == nil || !l.TakesReferences {
		return
	}
	for _, raw := range ops {
		b.carried = append(b.carried, carriedOp{p, raw})
	}
}

// recordCopies adds the operations that another layer sends to the link's record.
func (b *Broadcast) recordCopies(l *overlay.Link, space op.SpaceID, ops [][]byte) {
	log := b.journal.Log(space)
	if log == nil {
		return
	}
	record := b.copies.forFrame(l, log, totalBytes(ops))
	if record == nil {
		return
	}
	for _, raw := range ops {
		o, err := b.store.Reopen(raw)
		if err != nil {
			continue
		}
		if i, ok := log.Number(o.ID); ok {
			record.add(i)
		}
	}
}

// referToCarried sends references in place of the queued copies of the carried operations. They need no credit of their own, since
// each follows a frame that had it.
func (b *Broadcast) referToCarried() {
	for len(b.carried) > 0 {
		p, f := b.carried[0].peer, &b.gossip
		f.Ops = f.Ops[:0]
		b.carried = slices.DeleteFunc(b.carried, func(c carriedOp) bool {
			if c.peer != p || len(f.Ops) == pushOps {
				return false
			}
			if x, isQueued := b.takeCarried(c); isQueued {
				f.Ops = append(f.Ops, wire.Payload{Hops: x.hops, Op: x.op.ID[:]})
			}
			return true
		})
		if len(f.Ops) > 0 {
			f.Space = p.topic.Space
			p.topic.Send(p, f)
			moveBehindCopy(b.out)
		}
	}
}

// takeCarried removes a carried operation from its peer's outbox, and reports whether it was there.
func (b *Broadcast) takeCarried(c carriedOp) (x queuedOp, isQueued bool) {
	p := c.peer
	for k, queue := range &p.queues {
		if i := slices.IndexFunc(queue, func(x queuedOp) bool { return bytes.Equal(x.op.Bytes, c.raw) }); i >= 0 {
			x = queue[i]
			p.queues[k], p.bytes = slices.Delete(queue, i, i+1), p.bytes-len(c.raw)
			return x, true
		}
	}
	return x, false
}

// moveBehindCopy moves the frame that was sent last to just behind the last copy on its connection. A reference would otherwise
// leave the uplink after the copies for all other links, and its receiver would pass the operation on no sooner.
func moveBehindCopy(out *step.Effects) {
	last := len(out.List) - 1
	reference := out.List[last].(*step.Send)
	for i := last - 1; i >= 0; i-- {
		previous, isSend := out.List[i].(*step.Send)
		if isSend && previous.Conn == reference.Conn && !isProbe(previous) {
			copy(out.List[i+2:], out.List[i+1:last])
			out.List[i+1] = reference
			return
		}
	}
}

func isProbe(s *step.Send) bool { return wire.KindName(s.Bytes) == "neighbour" }

// onReference handles a reference as a copy or, if the journal has not kept the operation, as an announcement.
func (t *Topic) onReference(p *Peer, x wire.Payload) {
	id := op.ID(x.Op)
	if o := t.log.Held(id); o != nil {
		t.onCopy(p, o, x.Hops)
	} else if p != nil {
		t.onAnnounced(p, wire.Mention{ID: shortID(id), Hops: x.Hops})
	}
}
