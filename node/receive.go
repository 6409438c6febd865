package node

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// usefulWaitingBytes is how much of a peer's unrequested pushes may wait for their parents before further ones count as waste.
const usefulWaitingBytes = 96 << 10

// onPush receives the operations that a neighbour pushed, and handles its request for receipts.
func (n *Node) onPush(l *overlay.Link, f *wire.Push, ch step.Channel) {
	space := op.SpaceID(f.Space)
	log := n.journal.Log(space)
	if log == nil || !l.Open(space) {
		n.drop(l, "a space that is not shared", 0)
		return
	}
	requested := replica.TakeIDs(l, f) // first, since an id may look like a pack
	if l.Version >= wire.V2 {
		unpacked, damaged := op.Loose(f.Ops)
		if damaged > 0 || len(unpacked) > len(f.Ops) {
			n.out.Cost += op.CostPack * time.Duration(len(unpacked)+damaged)
		}
		if f.Ops = unpacked; damaged > 0 {
			n.drop(l, "a damaged pack", damaged)
		}
	}
	// New operations are pushed on another channel, or with a request for receipts.
	isResponse := ch == step.Reliable && !f.Receipt
	before, unwanted := log.Count(), log.UnwantedBytes(l.Peer)
	admitted := n.receive(log, l, f.Ops, isResponse)
	if added := log.UnwantedBytes(l.Peer) - max(unwanted, usefulWaitingBytes); added > 0 {
		n.overlay.NoteWaste(l, added)
	}
	if f.Receipt {
		requested = append(requested, n.openRequested(l, log, f.Ops, before)...)
	}
	n.issueReceipts(l, log, requested, admitted)
	n.scheduleRepair(log)
	if isResponse {
		n.gossip.Pushed(l, space, len(f.Ops), log.Count()-before, n.now.Mono, n.out)
	}
}

// receiveUnprompted receives operations that are no response and come without a request for receipts. Receipts may
// still be owed for waiting operations that they unblock.
func (n *Node) receiveUnprompted(log *journal.Log, l *overlay.Link, ops [][]byte) (admitted []*journal.Entry) {
	admitted = n.receive(log, l, ops, false)
	n.issueReceipts(l, log, nil, admitted)
	return admitted
}

// receive offers operations to the journal, applies and forwards those that it admits, and returns them. Two sorts are
// not forwarded, so that peers learn of them through anti-entropy: a response to a pull, and operations that the
// client imported, which have no link.
func (n *Node) receive(log *journal.Log, l *overlay.Link, ops [][]byte, isResponse bool) (admitted []*journal.Entry) {
	var peer step.Addr
	if l != nil {
		peer = l.Peer
	}
	if isResponse && l != nil && n.reconciler != nil {
		n.reconciler.Responded(l, log.ID, ops, n.now.Mono)
	}
	n.cfg.Store.Preload(ops)
	refused := n.journal.RefusedBytes()
	for _, b := range ops {
		for _, e := range n.journal.ReceiveFor(log, peer, b, n.out) {
			n.apply(e, n.out)
			admitted = append(admitted, e)
		}
	}
	if l != nil {
		n.out.Cost += n.cfg.Validation * time.Duration(len(admitted))
	}
	if added := n.journal.RefusedBytes() - refused; added > 0 && l != nil {
		n.overlay.NoteMalformed(l, added)
	}
	if len(admitted) > 0 {
		if l != nil && !(isResponse && n.wasPulled(l, log, admitted)) {
			n.gossip.Push(log.ID, admitted, l.Conn, n.out)
		}
		n.resumeReceipts(n.journal.Regained(log, admitted, n.out))
		n.scheduler.Soon(flushDisk, flushDelay, n.out)
		n.changed()
	}
	return admitted
}

// apply passes an admitted operation to the state that derives from the log: rights, domain rules, graph, keyring and
// compute tasks. out is nil while the journal is replayed at boot.
func (n *Node) apply(e *journal.Entry, out *step.Effects) {
	log := n.journal.Log(e.Op.Space)
	g := n.graphs[log]
	byRights := n.rights.Admitted(log, e)
	byRules := n.enforcers[log].Admitted(e)
	if out != nil && e.Op.IsUpgrade() {
		n.followUpgrade(log, e)
	}
	n.updateTimes(g)
	n.updateEffect(log, byRights)
	n.updateEffect(log, byRules)
	void := n.isVoid(log, e.Index)
	if out == nil && !void {
		g.Revive(e.Op, *log.Author(e)) // a snapshot may have it as invalidated
	}
	if n.cfg.Kernel.Known(e.Op) {
		g.Apply(e.Op, *log.Author(e), void)
	} else if out != nil {
		note := out.Note(step.NoteUnknown)
		note.Op, note.Text = e.Op.ID, e.Op.Kind
	}
	n.unseal(log, e)
	n.applyToCompute(log, e, out)
}
