package gossip

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Priorities, most urgent first.
const (
	priorityRights = iota
	prioritySmall
	priorityLarge
	numPriorities
)

const (
	smallBytes = limits.SmallOpBytes // an operation up to this size is small
	maxQueued  = limits.OutboxBytes  // bytes of operations queued for one peer (I16)
)

// outbox queues data for a peer until the end of the step, so that it can share frames, and until the link has credit.
type outbox struct {
	topic  *Topic
	queues [numPriorities][]queuedOp
	bytes  int
	haves  []wire.Mention
	wants  []wire.Mention
	listed bool // it is in Broadcast.busy
}

// queuedOp is an operation and its hop count on arrival at the peer.
type queuedOp struct {
	op    *op.Operation
	entry uint32
	hops  uint16

	isRequested bool // by the peer, perhaps because it could not resolve a reference
}

func priority(o *op.Operation) int {
	switch {
	case o.IsRights(), o.Certified != nil, o.Kind == op.RightsErasure:
		return priorityRights
	case len(o.Bytes) <= smallBytes:
		return prioritySmall
	}
	return priorityLarge
}

func classOf(priority int) flow.Class {
	if priority == priorityRights {
		return flow.Control
	}
	return flow.Pushes
}

// Push sends an operation to a peer as soon as the link has credit and nothing more urgent is queued. If the queue
// overflows, the least urgent operations are announced instead.
func (t *Topic) Push(p *Peer, r *Rumour) {
	t.enqueue(p, queuedOp{op: r.Entry.Op, entry: r.Entry.Index, hops: r.Mention().Hops})
}

// Announce announces an operation to a peer, in the next batch for which the link has credit.
func (t *Topic) Announce(p *Peer, m wire.Mention) {
	if t.node.limits.Allows(limits.AnnouncementsLimit, len(p.haves)+1) {
		p.haves = append(p.haves, m)
	}
	b := t.node
	if b.markBusy(p); b.announceAt == 0 {
		b.announceAt = b.now + b.policy.Batch
	}
}

func (t *Topic) enqueue(p *Peer, x queuedOp) {
	k := priority(x.op)
	p.queues[k] = append(p.queues[k], x)
	p.bytes += len(x.op.Bytes)
	t.node.markBusy(p)
	for k := priorityLarge; p.bytes > maxQueued; {
		if q := p.queues[k]; len(q) == 0 {
			k--
		} else {
			x, p.queues[k] = q[len(q)-1], q[:len(q)-1]
			p.bytes -= len(x.op.Bytes)
			t.Announce(p, wire.Mention{ID: shortID(x.op.ID), Hops: x.hops})
		}
	}
}

// cancel removes a queued operation that the peer has shown it already has.
func (o *outbox) cancel(id wire.ShortID) {
	for k, q := range &o.queues {
		if i := slices.IndexFunc(q, func(x queuedOp) bool { return shortID(x.op.ID) == id }); i >= 0 {
			o.bytes -= len(q[i].op.Bytes)
			o.queues[k] = slices.Delete(q, i, i+1)
		}
	}
}

func (b *Broadcast) markBusy(p *Peer) {
	if !p.listed {
		p.listed, b.busy = true, append(b.busy, p)
	}
}

// send drains the outboxes as far as credit allows. Priorities apply across all outboxes, because spaces share links
// and links share the uplink. A link without credit carries no announcements, so an overloaded node attracts no further
// requests.
func (b *Broadcast) send() {
	for k := range numPriorities {
		for _, p := range b.busy {
			for len(p.queues[k]) > 0 && p.Link.Roomy() && !b.holdsBack(p, k) {
				b.push(p, k)
			}
		}
	}
	if b.announceAt <= b.now {
		b.announceAt = 0
	}
	b.busy = slices.DeleteFunc(b.busy, func(p *Peer) bool {
		for len(p.wants) > 0 {
			p.wants = b.sendMentions(p, (*wire.IWant)(&b.ihave), p.wants)
		}
		for len(p.haves) > 0 && b.announceAt == 0 && p.Link.Roomy() {
			p.haves = b.sendMentions(p, &b.ihave, p.haves)
		}
		p.listed = p.bytes > 0 || len(p.haves) > 0
		return !p.listed
	})
}

// holdsBack reports whether a peer's copies must wait for the window of its link, or for small ones there in any space. Without
// the window, the neighbours of a slow peer would fill its downlink for minutes before it could leave the mesh.
//
// Large copies also wait for the peer's pull. It would lack their ancestors until then, and its causal buffer may not keep them.
func (b *Broadcast) holdsBack(p *Peer, priority int) bool {
	if !p.Link.Upload().Allows(classOf(priority), b.now) {
		b.overlay.Probe(p.Link, b.out) // the requests under way may never be answered
		return true
	}
	holdsSmall := func(q *Peer) bool { return q.Link == p.Link && len(q.queues[prioritySmall]) > 0 }
	return priority == priorityLarge && (slices.ContainsFunc(b.busy, holdsSmall) || b.isSupplying(p))
}

// push sends one frame of operations with priority k.
func (b *Broadcast) push(p *Peer, k int) {
	f, size := &b.gossip, 0
	f.Space, f.Ops = p.topic.Space, f.Ops[:0]
	most := pushBytes
	if k != priorityRights {
		most = min(most, p.Link.Upload().PushBytes(b.now))
	}
	for _, x := range p.queues[k] {
		raw := x.op.Bytes
		if b.mayName(p, x) {
			raw = x.op.ID[:]
		}
		if len(f.Ops) == pushOps || len(f.Ops) > 0 && size+len(raw) > most {
			break
		}
		f.Ops = append(f.Ops, wire.Payload{Hops: x.hops, Op: raw})
		size += len(raw)
	}
	record := b.copies.forFrame(p.Link, p.topic.log, size)
	for i, x := range p.queues[k][:len(f.Ops)] {
		if !f.Ops[i].IsReference() {
			record.add(x.entry)
		}
		p.bytes -= len(x.op.Bytes)
	}
	p.queues[k] = slices.Delete(p.queues[k], 0, len(f.Ops))
	b.overlay.SendData(p.Link, f, size, b.out)
}

// sendMentions sends the start of a list in frame f, which must alias b.ihave, and returns the rest.
func (b *Broadcast) sendMentions(p *Peer, f wire.Frame, list []wire.Mention) []wire.Mention {
	n := min(len(list), wire.MaxIDs)
	b.ihave = wire.IHave{Space: p.topic.Space, Ops: list[:n]}
	p.topic.Send(p, f)
	return slices.Delete(list, 0, n)
}
