package node

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
)

// maxReceiptsPerPush limits the operations of one push that get receipts. An honest author asks for no more.
const maxReceiptsPerPush = limits.ReceiptsPerPush

// openRequested returns the ids of the operations that a request for receipts has carried. The log had countBefore entries until then.
func (n *Node) openRequested(l *overlay.Link, log *journal.Log, ops [][]byte, countBefore int) (ids []op.ID) {
	for _, b := range ops[:min(len(ops), maxReceiptsPerPush)] {
		o, err := n.cfg.Store.Open(b)
		if err != nil {
			continue
		}
		ids = append(ids, o.ID)
		if i, isAdmitted := log.Number(o.ID); isAdmitted && int(i) < countBefore {
			n.replica.NoteNeedlessCopy(l, o, n.out)
		}
	}
	return ids
}

// issueReceipts sends, or records as owed, a receipt for each requested operation. A receipt needs a strict commit, so
// it starts one at once for those operations, and for newly admitted ones whose receipts were already owed.
func (n *Node) issueReceipts(l *overlay.Link, log *journal.Log, requested []op.ID, admitted []*journal.Entry) {
	commit := false
	for _, e := range admitted {
		if n.replica.Owes(e.Op.ID) && n.mayPromise(e) {
			n.journal.Secure(log, e)
			commit = true
		}
	}
	for _, id := range requested[:min(len(requested), maxReceiptsPerPush)] {
		if e, ok := log.Get(id); !ok {
			if log.Waiting(id) {
				n.replica.Owe(l, log.ID, id)
			}
		} else if n.mayPromise(e) && !n.replica.Asked(l, log.ID, e, n.out) {
			n.journal.Secure(log, e)
			commit = true
		}
	}
	if commit && n.replicates() {
		n.journal.Sync(n.out)
	} else if commit {
		n.journal.Flush(true, n.out)
	}
}

// mayPromise reports whether the node's copy is whole, and the storage budget has room for a receipt. If not, none is owed, and the author asks others.
func (n *Node) mayPromise(e *journal.Entry) bool {
	if !n.isWithheld(e.Op) && n.journal.MayPromise(e, n.out) {
		return true
	}
	n.replica.Decline(e.Op.ID)
	return false
}

// resumeReceipts requests receipts for own operations from before the last boot.
func (n *Node) resumeReceipts(own []*journal.Entry) {
	if len(own) > 0 {
		n.replica.Recovered(own)
		n.scheduler.Soon(requestReceipts, retryDelay, n.out)
	}
}
