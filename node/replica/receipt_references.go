package replica

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// A neighbour often pulls a backlog before its author asks for the receipts, and the requests would carry it over the link again. So a
// request has only the id of a large operation that the neighbour has advertised. A false advertisement costs only that neighbour's
// receipt, which it could withhold anyway.
//
// Nodes up to v0.6 would take an id for a malformed operation. So a node invites such requests with an empty receipt, which those nodes
// ignore and never send. It does so only after a needless copy, which most links never carry.

// HoldsFunc reports whether a link's peer has advertised that it has admitted an entry.
type HoldsFunc func(l *overlay.Link, e *journal.Entry) bool

// UseAdvertisements sets the function that knows what the neighbours have. Without one, every request carries its operation.
func (r *Replica) UseAdvertisements(f HoldsFunc) { r.holds = f }

// isWorthNaming reports whether an id may stand for an operation. A small one costs little. One with payloads must be carried, since the
// neighbour's copy may lack them, and it then gives no receipt.
func isWorthNaming(o *op.Operation) bool {
	return len(o.Bytes) > limits.SmallOpBytes && len(o.Payloads) == 0
}

// asksByID reports whether the request for a write on a link has only its id.
func (r *Replica) asksByID(p *pendingWrite, l *overlay.Link) bool {
	return l.TakesRequestsByID && r.holds != nil && isWorthNaming(p.entry.Op) && r.holds(l, p.entry)
}

// requestFor returns what the request for a write on a link contains: the operation or its id.
func (r *Replica) requestFor(p *pendingWrite, l *overlay.Link) []byte {
	if r.asksByID(p, l) {
		return p.entry.Op.ID[:]
	}
	return p.entry.Op.Bytes
}

// NoteNeedlessCopy invites requests by id, once for each link. Call it when a request has carried an operation that was admitted before.
func (r *Replica) NoteNeedlessCopy(l *overlay.Link, o *op.Operation, out *step.Effects) {
	if l.MayRequestByID || !isWorthNaming(o) || !feature.References.InProtocol(l.Version) {
		return
	}
	l.MayRequestByID = true
	r.overlay.Send(l, step.Reliable, &wire.Receipt{Space: o.Space}, out)
}

// isID reports whether an item of a request is an id. No operation is so short.
func isID(item []byte) bool { return len(item) == len(op.ID{}) }

// TakeIDs removes the ids from a request for receipts, and returns them. Uninvited ones stay, and count as malformed operations.
func TakeIDs(l *overlay.Link, f *wire.Push) (ids []op.ID) {
	if !f.Receipt || !l.MayRequestByID {
		return nil
	}
	ops := f.Ops[:0]
	for _, b := range f.Ops {
		if isID(b) {
			ids = append(ids, op.ID(b))
		} else {
			ops = append(ops, b)
		}
	}
	clear(f.Ops[len(ops):])
	f.Ops = ops
	return ids
}
