package gossip

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Priorities, most urgent first.
const (
	rightsFirst = iota
	smallNext
	largeLast
	priorities
)

const (
	smallBytes = 1 << 10   // an operation up to this size is small
	maxQueued  = 256 << 10 // bytes of operations that wait for one peer (I16)
)

// outbox is what waits for a peer: for the end of the step, so that it shares frames, and for the link's credit.
type outbox struct {
	topic  *Topic
	queues [priorities][]parcel
	bytes  int
	haves  []wire.Mention
	wants  []wire.Mention
	listed bool // among the busy
}

// parcel is an operation, and the links that it will have crossed.
type parcel struct {
	op   *op.Operation
	hops uint16
}

func priority(o *op.Operation) int {
	switch {
	case o.IsRights():
		return rightsFirst
	case len(o.Bytes) <= smallBytes:
		return smallNext
	}
	return largeLast
}

// Push sends an operation to a peer, as soon as the link has credit and nothing more urgent waits. Where too much waits, the
// least urgent is announced instead.
func (t *Topic) Push(p *Peer, r *Rumour) { t.enqueue(p, parcel{r.Entry.Op, r.Mention().Hops}) }

// Announce tells a peer of an operation, with the next batch for which the link has credit.
func (t *Topic) Announce(p *Peer, m wire.Mention) {
	if len(p.haves) < maxAwaited {
		p.haves = append(p.haves, m)
	}
	b := t.node
	if b.wake(p); b.batch == 0 {
		b.batch = b.now + b.policy.Batch
	}
}

func (t *Topic) enqueue(p *Peer, x parcel) {
	k := priority(x.op)
	p.queues[k] = append(p.queues[k], x)
	p.bytes += len(x.op.Bytes)
	t.node.wake(p)
	for k := largeLast; p.bytes > maxQueued; {
		if q := p.queues[k]; len(q) == 0 {
			k--
		} else {
			x, p.queues[k] = q[len(q)-1], q[:len(q)-1]
			p.bytes -= len(x.op.Bytes)
			t.Announce(p, wire.Mention{ID: shortID(x.op.ID), Hops: x.hops})
		}
	}
}

// cancel takes back an operation that waits: the peer has shown that it has it.
func (o *outbox) cancel(id wire.ShortID) {
	for k, q := range &o.queues {
		if i := slices.IndexFunc(q, func(x parcel) bool { return shortID(x.op.ID) == id }); i >= 0 {
			o.bytes -= len(q[i].op.Bytes)
			o.queues[k] = slices.Delete(q, i, i+1)
		}
	}
}

func (b *Broadcast) wake(p *Peer) {
	if !p.listed {
		p.listed, b.busy = true, append(b.busy, p)
	}
}

// send empties the outboxes as far as credit goes, by priority over all of them: spaces share links, and links the uplink. Who
// cannot keep up announces nothing, and so is not asked for more.
func (b *Broadcast) send() {
	for k := range priorities {
		for _, p := range b.busy {
			for len(p.queues[k]) > 0 && p.Link.Roomy() {
				b.push(p, k)
			}
		}
	}
	if b.batch <= b.now {
		b.batch = 0
	}
	b.busy = slices.DeleteFunc(b.busy, func(p *Peer) bool {
		for len(p.wants) > 0 {
			p.wants = b.mention(p, (*wire.IWant)(&b.ihave), p.wants)
		}
		for len(p.haves) > 0 && b.batch == 0 && p.Link.Roomy() {
			p.haves = b.mention(p, &b.ihave, p.haves)
		}
		p.listed = p.bytes > 0 || len(p.haves) > 0
		return !p.listed
	})
}

// push sends one frame of operations of a priority.
func (b *Broadcast) push(p *Peer, k int) {
	f, size := &b.gossip, 0
	f.Space, f.Ops = p.topic.Space, f.Ops[:0]
	for _, x := range p.queues[k] {
		if len(f.Ops) == pushOps || len(f.Ops) > 0 && size+len(x.op.Bytes) > pushBytes {
			break
		}
		f.Ops = append(f.Ops, wire.Payload{Hops: x.hops, Op: x.op.Bytes})
		size += len(x.op.Bytes)
	}
	p.queues[k], p.bytes = slices.Delete(p.queues[k], 0, len(f.Ops)), p.bytes-size
	p.topic.Send(p, f)
}

// mention sends the beginning of a list in a frame that lies in b.ihave, and returns the rest.
func (b *Broadcast) mention(p *Peer, f wire.Frame, list []wire.Mention) []wire.Mention {
	n := min(len(list), wire.MaxIDs)
	b.ihave = wire.IHave{Space: p.topic.Space, Ops: list[:n]}
	p.topic.Send(p, f)
	return slices.Delete(list, 0, n)
}
