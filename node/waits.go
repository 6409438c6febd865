package node

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/internal/wait"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// inspectWaits appends the answer to step.InspectWaits. The layers before protocol 3 state no waits.
func (n *Node) inspectWaits(answer, query []byte) []byte {
	var q step.WaitQuery
	if !n.replicates() || codec.Lenient.Decode(query, &q) != nil {
		return nil
	}
	var stated []step.Wait
	for _, w := range n.waits(q) {
		stated = append(stated, w.Stated())
	}
	return append(answer, codec.EncodeNilAsEmpty(stated)...)
}

// waits asks the layers that hold a kind of work.
func (n *Node) waits(q step.WaitQuery) []wait.Wait {
	log, isOwn := n.journal.Log(q.Space), q.For == 0
	switch {
	case q.Work == step.WorkRequest:
		return n.requestWaits(q, log)
	case q.Work == step.WorkTask && isOwn:
		return n.tasks.TaskWaits(q.ID)
	case q.Work == step.WorkTask:
		return n.tasks.JobWaits(q.For, q.Request)
	case log == nil:
		return wait.Wait{Reason: wait.SpaceMissing}.List()
	case q.Work == step.WorkDelivery:
		return n.deliveryWaits(log, q.ID, q.For)
	case q.Work == step.WorkDurability && isOwn:
		return n.writeWaits(log, q.ID)
	case q.Work == step.WorkDurability:
		return n.receiptWaits(log, q.ID, q.For)
	case q.Work == step.WorkRead:
		return n.beacon.Waits(log.ID, q.For, false)
	case q.Work == step.WorkContent && isOwn:
		return n.content.DownloadWaits(log, q.ID, contentLinks{n.overlay})
	case q.Work == step.WorkContent:
		return n.content.ServeWaits(log, q.ID, q.For, contentLinks{n.overlay})
	case q.Work == step.WorkNeighbours:
		return n.overlay.NeighbourWaits(log.ID)
	}
	return nil
}

// requestWaits returns what holds back the last reply to a client's request. log is nil unless the request has signed an operation.
func (n *Node) requestWaits(q step.WaitQuery, log *journal.Log) []wait.Wait {
	if slices.ContainsFunc(n.writeQueue, func(w queuedWrite) bool { return w.ID == q.Request }) {
		return wait.Wait{Reason: wait.WriteQueue, Since: q.At}.List()
	}
	if log != nil {
		return append(n.writeWaits(log, q.ID), n.finalWaits(log, q.Request)...)
	}
	return slices.Concat(n.content.FetchWaits(q.Request, contentLinks{n.overlay}), n.replica.ReadWaits(q.At), n.remoteSpaces.Waits(q.At, n.overlay))
}

// deliveryWaits returns what keeps the node from admitting an operation or, if a peer is given, from passing it on to that.
func (n *Node) deliveryWaits(log *journal.Log, id op.ID, peer step.Addr) []wait.Wait {
	_, isAdmitted := log.Number(id)
	switch {
	case isAdmitted:
		return append(n.broadcast.PushWaits(id, peer), n.reconciler.SupplyWaits(log, peer)...)
	case n.isCommitting(log, id):
		return wait.Wait{Reason: wait.Commit}.List()
	case peer != 0:
		return wait.Wait{Reason: wait.OperationMissing, Next: step.WaitQuery{Work: step.WorkDelivery, Space: log.ID, ID: id}}.List()
	case log.Waiting(id):
		return parentWait(log, id).List()
	}
	return n.reconciler.FetchWaits(log, id)
}

func (n *Node) isCommitting(log *journal.Log, id op.ID) bool {
	return slices.ContainsFunc(n.journal.Pending(log), func(o *op.Operation) bool { return o.ID == id })
}

// parentWait returns the wait of an operation in the causal buffer, or none.
func parentWait(log *journal.Log, id op.ID) wait.Wait {
	ancestor, isBuffered := log.MissingAncestor(id)
	if !isBuffered {
		return wait.Wait{}
	}
	next := step.WaitQuery{Work: step.WorkDelivery, Space: log.ID, ID: ancestor}
	return wait.Wait{Reason: wait.ParentMissing, Detail: ancestor.String()[:12], Next: next}
}

// writeWaits returns what keeps an own operation, or its content, from becoming durable.
func (n *Node) writeWaits(log *journal.Log, id op.ID) []wait.Wait {
	if n.isCommitting(log, id) {
		return wait.Wait{Reason: wait.Commit}.List()
	}
	e, isAdmitted := log.Get(id)
	if !isAdmitted {
		return nil
	}
	return append(n.replica.WriteWaits(e), n.content.UploadWaits(log, id, contentLinks{n.overlay})...)
}

// receiptWaits returns what holds back the receipt that a peer wants for an operation.
func (n *Node) receiptWaits(log *journal.Log, id op.ID, peer step.Addr) []wait.Wait {
	switch e, isAdmitted := log.Get(id); {
	case log.Waiting(id):
		return parentWait(log, id).List()
	case isAdmitted && n.isWithheld(e.Op):
		return wait.Wait{Reason: wait.PayloadMissing}.List()
	case n.beacon != nil:
		return n.beacon.Waits(log.ID, peer, true)
	case isAdmitted && n.replica.Owes(id):
		return wait.Wait{Reason: wait.Commit}.List()
	case isAdmitted && n.journal.LacksRoomToPromise(log, e):
		return wait.Wait{Reason: wait.StorageBudget}.List()
	}
	return nil
}

// finalWaits returns a wait for each voter, if a request awaits a checkpoint, or else that for a key.
func (n *Node) finalWaits(log *journal.Log, request uint64) (waits []wait.Wait) {
	s := n.checkpointed(log)
	if s == nil {
		return nil
	}
	i := slices.IndexFunc(s.awaited, func(w awaitedWrite) bool { return w.request == request })
	switch {
	case i < 0:
		return nil
	case s.finalizing(s.awaited[i].entry) != nil:
		return []wait.Wait{{Reason: wait.DecidingKey}}
	}
	for _, m := range s.index.Now().Latest.Voters.Members {
		waits = append(waits, wait.Wait{Reason: wait.Checkpoint, Peer: m.Addr})
	}
	return waits
}

// contentLinks implements content.Links.
type contentLinks struct{ *overlay.Overlay }

// SendWait follows the order of the conditions in host.SendDirect.
func (o contentLinks) SendWait(peer step.Addr, space op.SpaceID, bytes int) wait.Wait {
	if w := o.ReachWait(peer, space); w.Reason != wait.None {
		return w
	}
	l := o.LinkTo(peer)
	if reason := l.Upload().Wait(classOf(content.Topic, step.Reliable, bytes), o.Now()); reason != wait.None {
		return wait.Wait{Reason: reason, Peer: peer}
	}
	return o.DirectWait(l, bytes+directOverhead)
}
