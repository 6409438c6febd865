package durability

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// owedReceipt is a receipt that one honest host has requested of another. It is due in the step in which the operation
// becomes strictly committed on the other's disk. If it already is, the receipt is due at once, or after it is
// rewritten as a record that must not be evicted (REP-3). An author that gets no receipt soon asks other hosts, so a
// forgotten receipt would otherwise show only as latency.
type owedReceipt struct {
	tracked *trackedOp
	to      sim.HostID
	conn    step.Conn
	event   string  // in which it was requested
	due     sim.Key // the step in which it must be given; zero until that is known

	optional  bool // the host need not give it, but it may count towards the host's limit
	isApplied bool // the operation was, by the end of the request's step
}

// hostState is what the checker tracks of one host between a boot and the next crash.
type hostState struct {
	otherCommitAt time.Duration // when it last committed its device key or its user's consent to compute
	caches        caches
	budget        budgetState
	content       []contentCommit
	contentSample contentSample
	owed          []owedReceipt
	dueCount      int              // how many of owed are due
	applied       container.Bitset // operations that it has applied since the boot
	found         container.Bitset // operations on its disk at boot; the checker does not see when they are applied again
	buffered      container.Bitset // those of found that waited for their dependencies
	unread        bool             // it has not yet reported reading found
	needStrict    []owedReceipt    // requested in the step at due, for operations that it had already written
	unflushed     unflushed
}

// onReceiptRequest checks what was due before a packet, and records the receipts that the packet requests.
func (d *Checker) onReceiptRequest(e *sim.Event) {
	k := &d.hosts[e.Host]
	if k.dueCount > 0 {
		d.checkReceiptsGiven(k, e)
	}
	if len(k.needStrict) > 0 {
		d.checkStrictCommit(e)
	}
	in := e.Input.(*step.Packet)
	for _, p := range d.noteRequests(e) {
		earlier := slices.IndexFunc(k.owed, func(x owedReceipt) bool { return x.tracked == p && x.conn == in.Conn })
		if earlier >= 0 && !k.owed[earlier].optional {
			continue
		}
		if earlier >= 0 {
			k.dropOwed(func(x *owedReceipt) bool { return x.tracked == p && x.conn == in.Conn })
		}
		x := owedReceipt{tracked: p, to: e.Key.Src, conn: in.Conn, event: e.ID(), optional: k.found.Has(p.number)}
		x.isApplied = k.applied.Has(p.number)
		if owedOn(k.owed, in.Conn) >= d.History.Truth.Limit(e.Host, e.Life, truth.OwedReceipts) {
			d.props.receiptOnCommit.Skip("too many receipts owed")
			p.noteDeclined(e.Host, e.Key.At)
			x.optional = true // a host may drop the request, and is asked again
			d.excuseDisplaced(e, in.Conn)
		}
		k.owed = append(k.owed, x)
		if x.optional {
			continue
		}
		disk := d.disks[e.Host]
		// A record from before the boot may be damaged, and an evictable copy is written again.
		strictly := p.safe.Has(int(e.Host)) && e.Life == 1 && (disk == nil || !disk.isWriting(p))
		grouped := truth.Speaks(d.History.Truth.Host(e.Host), 3, e.Life) && disk.strictPending() // it shares the next strict commit
		if strictly && !grouped || disk.onlyRelaxed(p) {
			x.due = e.Key
			k.needStrict = append(k.needStrict, x)
		}
		d.receiptsOwed++
	}
}

// noteRequests returns the tracked operations for which a packet between honest hosts requests receipts, and records
// the requests of any sender.
func (d *Checker) noteRequests(e *sim.Event) []*trackedOp {
	in := e.Input.(*step.Packet)
	if in.Channel != step.Reliable || decode.FrameKind(in.Bytes) != decode.PushFrame || !d.History.Truth.Host(e.Host).Honest {
		return nil
	}
	f, _ := decode.OpenFrame(in.Bytes)
	receipt, ops := f.Push()
	if !receipt {
		return nil
	}
	if !d.History.Truth.Host(e.Key.Src).Honest {
		d.askedByByzantine.Add(int(e.Host))
	}
	var requested []*trackedOp // the loop moves it to the heap, so it is declared after the returns that most packets take
	for raw := range ops {
		p := d.requestedOp(raw)
		if p == nil {
			continue
		}
		p.askedToKeep.Add(int(e.Host))
		if !d.History.Truth.Host(e.Key.Src).Honest {
			continue
		}
		if p.op.Host == e.Key.Src {
			p.noteAsked(e.Host, e.Key.At)
		}
		requested = append(requested, p)
	}
	return requested
}

// requestedOp returns the tracked operation that an item of a request for receipts carries or names, or nil.
func (d *Checker) requestedOp(item []byte) *trackedOp {
	if len(item) == len(decode.Key{}) {
		return d.tracked[decode.Key(item)]
	}
	return d.opInValue(item)
}

// onlyRelaxed reports whether an operation was written, and no strict commit covers it or is pending.
func (k *commits) onlyRelaxed(p *trackedOp) bool {
	if k == nil || k.strictPending() {
		return false
	}
	return slices.Contains(k.relaxed, p) || k.isWriting(p)
}

// strictPending reports whether a strict commit is pending.
func (k *commits) strictPending() bool {
	return k != nil && slices.ContainsFunc(k.pending, func(t transaction) bool { return t.strict })
}

// deferOwed handles a group commit of node release 3, which waited for the commit that completed in this step. Receipts
// for the operations that it rewrites are due only after it.
func (d *Checker) deferOwed(e *sim.Event, ops []*trackedOp) {
	k := &d.hosts[e.Host]
	for i := range k.owed {
		if x := &k.owed[i]; x.due == e.Key && slices.Contains(ops, x.tracked) {
			x.due = sim.Key{}
			k.dueCount--
		}
	}
}

// isWriting reports whether an operation is in a pending commit, or was refused and must be written again.
func (k *commits) isWriting(p *trackedOp) bool {
	return slices.ContainsFunc(k.pending, func(t transaction) bool { return slices.Contains(t.ops, p) }) ||
		slices.ContainsFunc(k.refused, func(r refusedWrite) bool { return r.tracked == p })
}

// checkStrictCommit checks the receipts requested in earlier steps for operations that were already written. The host
// had to give them or start a strict commit in that step; otherwise they wait until it happens to write something else.
func (d *Checker) checkStrictCommit(e *sim.Event) {
	k := &d.hosts[e.Host]
	for i := range k.needStrict {
		x := &k.needStrict[i]
		if x.due == e.Key {
			continue
		}
		d.props.commitOnRequest.Check()
		if slices.ContainsFunc(k.owed, func(y owedReceipt) bool { return !y.optional && y.tracked == x.tracked && y.conn == x.conn }) {
			d.props.commitOnRequest.Fail(report.At(x.due.At, e.Host, x.to).Event(x.event).Ops(x.tracked.op.ID),
				"host %d neither gave host %d a receipt for operation %s, which it had written, nor began a strict commit",
				e.Host, x.to, x.tracked.op)
		}
	}
	k.needStrict = slices.DeleteFunc(k.needStrict, func(x owedReceipt) bool { return x.due != e.Key })
}

// owedOn counts the receipts owed on one connection.
func owedOn(owed []owedReceipt, c step.Conn) (n int) {
	for i := range owed {
		if owed[i].conn == c {
			n++
		}
	}
	return n
}

// markDue makes receipts due for operations that now survive a power loss. Those being rewritten may wait for that
// write.
func (d *Checker) markDue(e *sim.Event, disk *commits, ops []*trackedOp) {
	k := &d.hosts[e.Host]
	for i := range k.owed {
		if x := &k.owed[i]; x.due == (sim.Key{}) && slices.Contains(ops, x.tracked) && !disk.isWriting(x.tracked) {
			x.due = e.Key
			k.dueCount++
		}
	}
}

// onReceiptGiven settles an owed receipt. The note names no connection, so a required one goes first.
func (d *Checker) onReceiptGiven(e *sim.Event, p *trackedOp, to sim.HostID) {
	k := &d.hosts[e.Host]
	i := slices.IndexFunc(k.owed, func(x owedReceipt) bool { return x.tracked == p && x.to == to && !x.optional })
	if i < 0 {
		i = slices.IndexFunc(k.owed, func(x owedReceipt) bool { return x.tracked == p && x.to == to })
	}
	if i < 0 {
		return
	}
	if k.owed[i].due != (sim.Key{}) {
		k.dueCount--
	}
	if !k.owed[i].optional {
		d.receiptsGiven++
		d.props.receiptOnCommit.Check()
	}
	k.owed = slices.Delete(k.owed, i, i+1)
}

// excuseForgotten makes the receipts optional that a host owes for an operation that has left its causal buffer.
func (d *Checker) excuseForgotten(e *sim.Event, p *trackedOp) {
	for i := range d.hosts[e.Host].owed {
		x := &d.hosts[e.Host].owed[i]
		if x.tracked == p && !x.optional {
			x.optional = true
			p.noteDeclined(e.Host, e.Key.At)
			d.props.receiptOnCommit.Skip("operation forgotten")
		}
	}
}

// noteApplied records that a host has applied an operation.
func (k *hostState) noteApplied(e *sim.Event, p *trackedOp) {
	k.applied.Add(p.number)
	for i := range k.owed {
		if x := &k.owed[i]; x.tracked == p && x.event == e.ID() {
			x.isApplied = true
		}
	}
}

// excuseDisplaced handles a request beyond a connection's limit, for which some request must be dropped. The host may choose one
// whose operation had to wait for its parents.
func (d *Checker) excuseDisplaced(e *sim.Event, c step.Conn) {
	for i := range d.hosts[e.Host].owed {
		x := &d.hosts[e.Host].owed[i]
		if x.conn == c && !x.isApplied && !x.optional {
			x.optional = true
			x.tracked.noteDeclined(e.Host, e.Key.At)
			d.props.receiptOnCommit.Skip("too many receipts owed")
		}
	}
}

// cancelOwed drops the receipts that a host no longer owes, and counts them as skipped for the given reason.
func (d *Checker) cancelOwed(h sim.HostID, reason string, gone func(x *owedReceipt) bool) {
	d.props.receiptOnCommit.SkipN(reason, d.hosts[h].dropOwed(gone))
}

// dropOwed removes the owed receipts that match, and returns how many of them were not optional.
func (k *hostState) dropOwed(gone func(x *owedReceipt) bool) (required int) {
	k.owed = slices.DeleteFunc(k.owed, func(x owedReceipt) bool {
		if !gone(&x) {
			return false
		}
		if x.due != (sim.Key{}) {
			k.dueCount--
		}
		if !x.optional {
			required++
		}
		return true
	})
	return required
}

// checkReceiptsGiven reports the receipts that were due in earlier steps. The host has gone on, so those steps ran to
// their end.
func (d *Checker) checkReceiptsGiven(k *hostState, e *sim.Event) {
	for i := range k.owed {
		x := &k.owed[i]
		if x.optional || x.due == (sim.Key{}) || x.due == e.Key {
			continue
		}
		d.props.receiptOnCommit.Check()
		d.props.receiptOnCommit.Fail(report.At(x.due.At, e.Host, x.to).Event(x.event).Ops(x.tracked.op.ID),
			"host %d did not give host %d the requested receipt for operation %s when it was strictly committed at %v",
			e.Host, x.to, x.tracked.op, x.due.At)
	}
	k.dropOwed(func(x *owedReceipt) bool { return x.due != (sim.Key{}) && x.due != e.Key })
}
