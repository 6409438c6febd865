package durability

import (
	"cmp"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// commits tracks a host's disk transactions that contain tracked operations.
type commits struct {
	pending []transaction
	relaxed []*trackedOp   // completed, but not yet covered by a strict commit
	refused []refusedWrite // not yet written again

	evictedIn      sim.Key // the last step that evicted operations
	retryRefusedIn sim.Key // the last step in which a commit that followed an eviction exceeded the quota
}

// refusedWrite is an operation that the host must write again, because its disk refused or evicted it.
type refusedWrite struct {
	tracked *trackedOp
	at      time.Duration
	strict  bool
}

type transaction struct {
	id     uint64
	strict bool
	ops    []*trackedOp
	stale  int // how many of ops the disk had refused before

	followsEviction bool // it was issued in a step that evicted operations
}

// onBoot records what a host finds on its disk. A relaxed commit from before the boot survives a crash of the tab, and
// the next strict commit makes it safe like any other.
func (d *Checker) onBoot(h sim.HostID, in *step.Boot) {
	k := &commits{}
	d.hosts[h].caches.keys = cacheKeys(in.Disk)
	var found container.Bitset
	for _, o := range d.History.DiskAtBoot(h).Ops {
		p := d.tracked[o.ID]
		if p == nil {
			continue
		}
		if !p.safe.Has(int(h)) {
			k.relaxed = append(k.relaxed, p)
		}
		found.Add(p.number)
	}
	d.hosts[h].found = found
	d.hosts[h].unread = d.readable(h, in.Life) > 0
	if len(k.relaxed) > 0 {
		d.disks[h] = k
	}
}

// forgetLostCopies handles a boot that the history has recorded. If a fault has wiped, restored or damaged the disk since the
// previous boot, only what this boot can find is still safe there. Without such a fault a missing copy stays owed.
func (d *Checker) forgetLostCopies(e *sim.Event, previousBoot time.Duration) {
	h, now := e.Host, e.Key.At
	isLost := now > 0 && d.History.DiskLostAt[h] == now
	isAltered := d.History.Truth.RestoreUndid(h, previousBoot, now, now) || d.History.Truth.DiskDamaged(h, previousBoot, now)
	if !isLost && !isAltered {
		return
	}
	for _, p := range d.authored {
		isKept := !isLost && d.History.OnDiskSinceBoot(h, p.op)
		if p.safe.Has(int(h)) && !isKept {
			p.loseCopy(h, now)
		}
	}
}

// readable returns how many of the operations on a host's disk at boot its release can read. The migration checker decides
// whether format 1 should have had more.
func (d *Checker) readable(h sim.HostID, life uint32) int {
	ops := d.History.DiskAtBoot(h).ReadableBy(truth.ReleaseIn(d.History.Truth.Host(h), life))
	return container.CountFunc(ops, func(o *model.Operation) bool { return d.tracked[o.ID] != nil })
}

// checkRecovery checks that a host reads back every intact operation on its disk, even if other records are damaged
// (NODE-4).
func (d *Checker) checkRecovery(e *sim.Event, n *step.Note) {
	k := &d.hosts[e.Host]
	d.props.completeRecovery.Check()
	want := d.readable(e.Host, e.Life)
	if k.unread = false; int(n.N) < want {
		d.props.completeRecovery.Fail(report.On(e, e.Host).Want("%d", want).Got("%d", n.N),
			"host %d read back fewer operations than are intact on its disk, and reported %s", e.Host, cmp.Or(n.Text, "no damage"))
	}
}

// commit records which tracked operations a transaction writes. Operations in a pack were written before, and are
// ignored.
func (d *Checker) commit(e *sim.Event, c *step.Commit) {
	d.hosts[e.Host].caches.commit(c)
	if needStrict := &d.hosts[e.Host].needStrict; c.Strict && len(*needStrict) > 0 {
		d.checkStrictCommit(e)
		d.props.commitOnRequest.CheckN(len(*needStrict)) // requested in this step
		*needStrict = (*needStrict)[:0]
	}
	k := d.disks[e.Host]
	if k == nil {
		k = &commits{}
		d.disks[e.Host] = k
	}
	t := transaction{id: c.ID, strict: c.Strict, ops: make([]*trackedOp, 0, len(c.Put)), followsEviction: k.evictedIn == e.Key}
	for i := range c.Put {
		if v := c.Put[i].Value; decode.IsJournalKey(c.Put[i].Key) && len(v) > 0 && v[0] == model.PackMarker {
			d.packs++
		}
		if p := d.opInValue(c.Put[i].Value); p != nil && !d.isCopy(e, k, &t, &c.Put[i], p) {
			t.ops = append(t.ops, p)
		}
	}
	other := func(key string) bool { return key == "device" || strings.HasPrefix(key, "refusal/") }
	if len(c.Put) > 0 && other(c.Put[0].Key) || len(c.Delete) > 0 && other(c.Delete[0]) {
		d.hosts[e.Host].otherCommitAt = e.Key.At
	}
	if t.strict && truth.Speaks(d.History.Truth.Host(e.Host), 3, e.Life) {
		d.deferOwed(e, t.ops)
	}
	d.checkRetries(e, k, &t)
	d.onWrite(e, t.ops)
	d.budgetCommit(e, c, t.ops)
	if len(t.ops) > 0 || t.strict {
		k.pending = append(k.pending, t)
	}
}

// isCopy reports whether a record only stores an operation in a second disk format: beside the record before it, or by
// migrating one that has been on the disk since the boot. Nobody waits for such a write.
func (d *Checker) isCopy(e *sim.Event, k *commits, t *transaction, r *step.Record, p *trackedOp) bool {
	if n := len(t.ops); n > 0 && t.ops[n-1] == p {
		return true
	}
	return !t.strict && d.History.OnDiskSinceBoot(e.Host, p.op) && decode.IsJournalKey(r.Key) &&
		truth.ReleaseIn(d.History.Truth.Host(e.Host), e.Life).DiskFormat() > 1 &&
		!slices.ContainsFunc(k.refused, func(x refusedWrite) bool { return x.tracked == p })
}

// checkRetries checks that a refused write is retried soon, and strictly again if a peer waits for a receipt.
func (d *Checker) checkRetries(e *sim.Event, k *commits, t *transaction) {
	n := &d.History.Truth.Node
	k.refused = slices.DeleteFunc(k.refused, func(r refusedWrite) bool {
		if !slices.Contains(t.ops, r.tracked) {
			return false
		}
		t.stale++
		op, limit := r.tracked.op, n.Retry+n.BatchFlush+n.StepCPU
		d.rewritten++
		if e.Key.At <= r.at+limit {
			d.props.writeRetry.Check()
		} else {
			excuse := d.props.excuses.paused.If(e.Key.At <= d.History.Truth.Clock(e.Host, truth.Commits).Deadline(r.at, limit))
			d.props.writeRetry.FailUnless(excuse, report.On(e, e.Host).Ops(op.ID).Want("at most %v", limit).Got("%v", e.Key.At-r.at),
				"host %d was late to retry the write of operation %s, which its disk refused at %v", e.Host, op, r.at)
		}
		if !r.strict || !slices.ContainsFunc(d.hosts[e.Host].owed, func(x owedReceipt) bool { return !x.optional && x.tracked == r.tracked }) {
			return true
		}
		if t.strict {
			d.props.strictRetry.Check()
		} else {
			d.props.strictRetry.FailUnless(d.props.excuses.commitPending.If(len(k.pending) > 0), report.On(e, e.Host).Ops(op.ID),
				"host %d owed a receipt for operation %s, which its disk refused at %v, and retried with a relaxed commit", e.Host, op, r.at)
		}
		return true
	})
}

// fullDiskDenial holds the circumstances in which a host denied a request for a full disk.
type fullDiskDenial struct {
	retryWasRefused  bool // the host had evicted, and the disk refused the write again
	spaceReturnsLate bool // the disk does not free deleted space at once
}

// checkDiskFullDenial checks that a host does not deny a request for a full disk while it could evict an operation of
// another host that it was never asked to keep (NODE-4, VM-7).
func (d *Checker) checkDiskFullDenial(e *sim.Event, out *step.Reply) {
	r := d.History.RequestByID[model.RequestID{Host: e.Host, ID: out.Request}]
	if r == nil || out.Status != step.Denied || !r.CommitRefused {
		return
	}
	if r.Traits.RunsTask || r.Kind == "cancel_task" || r.Kind == "add_operand" { // a private task is no data of the user's, and displaces none
		d.props.roomForOwnWrites.Skip("private task")
		return
	}
	// A commit that was aborted behind a refused one counts too, unless that one held the device key or the user's
	// consent, on which it may depend.
	full, ever := d.History.DiskFullAt[e.Host]
	if soon := e.Key.At - time.Second; full != e.Key && (!ever || full.At < soon || d.hosts[e.Host].otherCommitAt >= soon) {
		d.props.roomForOwnWrites.Skip("other cause possible")
		return
	}
	d.checkCachesEvicted(e, "denied a request")
	excuse := d.props.excuses.laterFormat.If(d.readable(e.Host, e.Life) < d.hosts[e.Host].found.Count())
	disk := d.disks[e.Host]
	denial := fullDiskDenial{retryWasRefused: disk != nil && disk.retryRefusedIn == full}
	if reclaim, hidden := d.History.Truth.QuotaRule(e.Host, d.History.DiskFullAt[e.Host].At); reclaim > 0 && excuse == nil {
		denial.spaceReturnsLate = true
		d.checkReserve(e, r, reclaim, hidden)
		excuse = d.props.excuses.unreclaimed.If(d.awaitsReclaim(e.Host, e.Key.At, reclaim))
	}
	damaged, k := d.History.Truth.DiskDamaged(e.Host, 0, e.Key.At), &d.hosts[e.Host]
	for _, p := range d.authored {
		mayBeKept := p.op.Host == e.Host || p.askedToKeep.Has(int(e.Host)) || d.isEssential(e.Host, p) || d.mayBePromised(e.Host, p)
		if old := k.found.Has(p.number); p.safe.Has(int(e.Host)) && !mayBeKept &&
			(old && !k.buffered.Has(p.number) || !old && !damaged) {
			d.props.roomForOwnWrites.FailUnless(excuse, report.At(e.Key.At, e.Host).Event(r.Event).Request(r.ID).Ops(p.op.ID).Known(d.evictionDefect(e, denial)),
				"host %d denied request %d (%s) because its disk was full, but could have evicted operation %s", e.Host, r.ID, r.Kind, p.op)
			return
		}
	}
	d.props.roomForOwnWrites.Check()
}

// checkEviction checks that the operation evicted to make room for a user's write is not one that any host relies on
// (REP-3, NODE-4).
func (d *Checker) checkEviction(e *sim.Event, p *trackedOp) {
	if d.keepsBudget(e.Host) {
		d.hosts[e.Host].budget.hasEvicted = true
	}
	if p == nil || !d.History.Truth.Host(e.Host).Honest {
		return
	}
	d.evictions++
	d.checkCachesEvicted(e, "evicted an operation")
	d.props.safeEviction.Check()
	reliedOn := func(r receipt) bool { return r.host == e.Host && !d.History.MayHaveLostWrite(r.host, r.at) }
	if reliedOn(receipt{host: p.op.Host, at: max(p.op.At, p.saved)}) ||
		slices.ContainsFunc(p.receipts, reliedOn) || slices.ContainsFunc(p.holders, reliedOn) {
		d.props.safeEviction.Fail(report.On(e, e.Host).Ops(p.op.ID),
			"host %d evicted operation %s from its full disk, although the author relies on that copy", e.Host, p.op)
	}
	p.safe.Remove(int(e.Host))
	budgeted := d.keepsBudget(e.Host)
	if budgeted {
		d.props.noEvictionChurn.Check()
		d.hosts[e.Host].budget.evicted.Add(p.number)
	}
	if k := d.disks[e.Host]; k != nil {
		k.evictedIn = e.Key
		if k.relaxed = slices.DeleteFunc(k.relaxed, func(q *trackedOp) bool { return q == p }); !budgeted {
			k.refused = append(k.refused, refusedWrite{p, e.Key.At, false})
		}
	}
}

// opsInRecord yields the tracked operations in a record.
func (d *Checker) opsInRecord(r *step.Record) iter.Seq[*trackedOp] {
	return func(yield func(*trackedOp) bool) {
		for o := range d.History.OpsInRecord(r) {
			if p := d.tracked[o.ID]; p != nil && !yield(p) {
				return
			}
		}
	}
}

// opInValue returns the tracked operation that ends a record's value, or nil.
func (d *Checker) opInValue(value []byte) *trackedOp {
	if o := d.History.OpInValue(value); o != nil {
		return d.tracked[o.ID]
	}
	return nil
}

// committed ends a transaction. Commits complete in order, so a strict one also makes the earlier relaxed ones safe.
func (d *Checker) committed(e *sim.Event, in *step.Committed) {
	h := e.Host
	d.hosts[h].caches.committed(in)
	if host := &d.hosts[h]; host.dueCount > 0 {
		d.checkReceiptsGiven(host, e)
	}
	k := d.disks[h]
	if k == nil {
		return
	}
	i := slices.IndexFunc(k.pending, func(t transaction) bool { return t.id == in.ID })
	if i < 0 {
		return
	}
	t := k.pending[i]
	k.pending = slices.Delete(k.pending, i, i+1)
	if t.followsEviction && in.Err == step.QuotaExceeded {
		k.retryRefusedIn = e.Key
	}
	switch {
	case in.Err != 0 && !d.History.Truth.Host(h).Honest: // it owes no retry
	case in.Err != 0:
		for _, p := range t.ops {
			if p.op.Host != h || p.saved > 0 || d.hosts[h].found.Has(p.number) { // a crash may precede the note that it is saved
				k.refused = append(k.refused, refusedWrite{p, e.Key.At, t.strict})
			} else if d.props.separateRetry.Check(); t.stale > 0 { // alone, the user's operation might have fitted (NODE-4)
				d.props.separateRetry.Fail(report.On(e, h).Ops(p.op.ID),
					"host %d committed its user's operation %s together with %d refused before, and the disk refused them all", h, p.op, t.stale)
			}
		}
	case t.strict:
		d.markSafe(h, k.relaxed, e.Key.At)
		d.markSafe(h, t.ops, e.Key.At)
		d.markDue(e, k, k.relaxed)
		d.markDue(e, k, t.ops)
		k.relaxed = nil
	default:
		k.relaxed = append(k.relaxed, t.ops...)
	}
}

// scanDisk returns the tracked operations on a disk.
func (d *Checker) scanDisk(disk []step.Record) container.Bitset {
	on := make(container.Bitset, (len(d.authored)+63)/64)
	for i := range disk {
		for p := range d.opsInRecord(&disk[i]) {
			on.Add(p.number)
		}
	}
	return on
}
