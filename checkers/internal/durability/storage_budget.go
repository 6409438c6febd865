package durability

import (
	"cmp"
	"maps"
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

// reactionTime is how long a node may take to act on its storage estimate. It refreshes the estimate every second.
const reactionTime = 3 * time.Second

// quotaState is what the checker tracks of a host's reported quota (NODE-4, VM-7). It outlasts a restart, as does
// unreclaimed space.
type quotaState struct {
	step.Estimate // the latest

	squeezed   bool          // the quota once fell so far that the usage reached into its last quarter
	squeezedAt time.Duration // the latest such time, or a later boot before it had recovered, or one after an upgrade
	own        []ownWrite    // the successful ones, while the quota was known
	ownTotal   int64         // the bytes of the user's operations and tasks, and of the content, that it ever began to write
	freed      bool          // a commit that only deletes records other than caches has succeeded
	freedAt    time.Duration
	launcher   map[string]int // the sizes of the records that its launcher found at boot or has written since

	pinsEssentials bool // it has known a quota, in a release that keeps the essential operations
	essential      essentialOps
}

// ownWrite is the space that a commit took for anything but caches and other hosts' operations.
type ownWrite struct {
	at    time.Duration
	bytes int64
}

// budgetState is what the checker tracks of a host's budget within one boot.
type budgetState struct {
	pending  []quotaCommit
	evicted  container.Bitset // under the present quota
	withheld []*trackedOp     // and not written since, oldest first

	hasEvicted bool // any operation under the present quota, also a Byzantine one, which is not tracked

	excess, spare lasting // it is over its budget; it withholds operations from a nearly empty disk
}

// quotaCommit is a commit in flight that was issued under a known quota, or that only deletes.
type quotaCommit struct {
	id         uint64
	bytes, own int64
	frees      bool
}

// lasting is a condition that has held, for the same subject, at every sample since some time.
type lasting struct {
	subject string
	since   time.Duration
}

// holds takes the subject at a sample, or "" if the condition does not hold, and returns since when it has held.
func (l *lasting) holds(subject string, at time.Duration) time.Duration {
	if subject == "" || subject != l.subject {
		*l = lasting{subject, at}
	}
	return l.since
}

// onEstimate takes the storage estimate of a boot or of a commit's result.
func (d *Checker) onEstimate(e *sim.Event, now step.Estimate) {
	q := &d.quotas[e.Host]
	if now.Quota == 0 || now.Quota > q.Quota {
		d.hosts[e.Host].budget.evicted = nil
		d.hosts[e.Host].budget.hasEvicted = false
	}
	if now.Quota > 0 && now.Usage > now.Quota-now.Quota/4 {
		fell := q.Quota == 0 || now.Quota < q.Quota
		inherited := e.Kind == sim.OnBoot && e.Life > 1 && (d.recovering(e.Host, d.crashedAt[e.Host]) ||
			truth.ReleaseIn(d.History.Truth.Host(e.Host), e.Life-1).DiskFormat() < truth.ReleaseIn(d.History.Truth.Host(e.Host), e.Life).DiskFormat())
		if fell || inherited {
			q.squeezed, q.squeezedAt = true, e.Key.At
		}
	}
	q.Estimate = now
	q.pinsEssentials = q.pinsEssentials || now.Quota > 0 && d.History.KeepsEssentials(e.Host)
}

// recovering reports whether a host has not yet had the time to free space after its quota fell.
func (d *Checker) recovering(h sim.HostID, at time.Duration) bool {
	q := &d.quotas[h]
	reclaim, _ := d.History.Truth.QuotaRule(h, at)
	return q.squeezed && at-d.History.Truth.Clock(h, truth.Commits).Deadline(q.squeezedAt, reactionTime) <= reclaim
}

// budgetCommit records a commit, and checks that it does not write back what was evicted under the same quota.
func (d *Checker) budgetCommit(e *sim.Event, c *step.Commit, ops []*trackedOp) {
	q, k := &d.quotas[e.Host], &d.hosts[e.Host].budget
	x := quotaCommit{id: c.ID}
	x.frees = len(c.Put) == 0 && slices.ContainsFunc(c.Delete, func(key string) bool { return !decode.IsCacheKey(key) })
	for i := range c.Put {
		r := &c.Put[i]
		size := int64(len(r.Key) + len(r.Value))
		_, _, isContent := decode.ContentKey(r.Key)
		if isContent || strings.HasPrefix(r.Key, "task/") {
			q.ownTotal += size
		}
		if q.Quota == 0 {
			continue
		}
		x.bytes += size
		p := d.opInValue(r.Value)
		isBookkeeping := p == nil && !decode.IsCacheKey(r.Key) && (len(r.Value) == 0 || r.Value[0] != model.PackMarker)
		if isContent || isBookkeeping || p != nil && (p.op.Host == e.Host || d.isEssential(e.Host, p)) {
			x.own += size
		}
	}
	if q.Quota > 0 || x.frees {
		k.pending = append(k.pending, x)
	}
	if len(k.withheld) > 0 {
		k.withheld = slices.DeleteFunc(k.withheld, func(p *trackedOp) bool { return slices.Contains(ops, p) })
	}
	for _, p := range ops {
		if asked := p.askedToKeep.Has(int(e.Host)); k.evicted.Has(p.number) && !asked && !d.isEssential(e.Host, p) {
			k.evicted.Remove(p.number)
			d.props.noEvictionChurn.Fail(report.On(e, e.Host).Ops(p.op.ID),
				"host %d wrote operation %s again after evicting it, although its quota had not grown", e.Host, p.op)
		}
	}
}

// budgetCommitted ends a commit.
func (d *Checker) budgetCommitted(e *sim.Event, in *step.Committed) {
	q, k := &d.quotas[e.Host], &d.hosts[e.Host].budget
	d.onEstimate(e, in.Storage)
	if len(k.pending) == 0 || k.pending[0].id != in.ID {
		return
	}
	x := k.pending[0]
	if k.pending = k.pending[1:]; in.Err != 0 {
		return
	}
	if x.frees {
		q.freed, q.freedAt = true, e.Key.At
	}
	if x.own > 0 {
		q.own = append(q.own, ownWrite{e.Key.At, x.own})
	}
}

// keepsBudget reports whether a host's release promises a budget, and knows the quota that it needs for one.
func (d *Checker) keepsBudget(h sim.HostID) bool {
	t := d.History.Truth.Host(h)
	return d.quotas[h].Quota > 0 && t.Honest && !t.Beacon && truth.ReleaseIn(t, d.History.Lives[h]).DiskFormat() >= 2
}

// recordBytes is the most that an operation takes on a disk: a record, and a copy for a rollback.
func recordBytes(p *trackedOp) int64 { return 2 * int64(len(p.op.Bytes)+64) }

// onWithheld excuses a host from writing an operation or giving a receipt for it, if its disk is filling up.
func (d *Checker) onWithheld(e *sim.Event, n *step.Note) {
	q, k, p := &d.quotas[e.Host], &d.hosts[e.Host], d.tracked[n.Op]
	if p == nil || !d.History.Truth.Host(e.Host).Honest {
		return
	}
	d.withheld++
	need := q.Usage + recordBytes(p)
	for _, x := range k.budget.pending {
		need += x.bytes
	}
	for _, x := range k.owed {
		if !x.optional {
			need += recordBytes(x.tracked)
		}
	}
	if n.N == step.WithheldPin {
		need += d.unwrittenEssentials(e.Host)
	}
	hasRoom := n.N != step.WithheldWrite && need <= q.Quota/2
	if hasRoom && n.N == step.WithheldReceipt {
		hasRoom = d.hasRoomForAncestors(e.Host, p, q.Quota/2-need)
	}
	if d.props.budgetUsed.Check(); q.Quota == 0 || hasRoom {
		d.props.budgetUsed.Fail(report.On(e, e.Host).Ops(p.op.ID),
			"host %d found no room for operation %s, although it knew of no quota that was half used", e.Host, p.op)
	}
	if n.N == step.WithheldPin {
		return
	}
	if n.N == step.WithheldReceipt {
		d.cancelOwed(e.Host, "no room in the budget", func(x *owedReceipt) bool { return x.tracked == p })
		return
	}
	k.budget.withheld = append(k.budget.withheld, p)
	if k.unflushed.first == p {
		d.props.batchFlush.Skip("no room in the budget")
		k.unflushed.first = nil
	}
	k.unflushed.ops = slices.DeleteFunc(k.unflushed.ops, func(x *trackedOp) bool { return x == p })
	if disk := d.disks[e.Host]; disk != nil {
		disk.refused = slices.DeleteFunc(disk.refused, func(r refusedWrite) bool { return r.tracked == p })
	}
}

// hasRoomForAncestors reports whether a host may write, in a number of bytes, the ancestors of an operation that are not safe on its
// disk. One that has evicted operations writes no more copies under the same quota.
func (d *Checker) hasRoomForAncestors(h sim.HostID, p *trackedOp, room int64) bool {
	hasEvicted := d.hosts[h].budget.hasEvicted
	if !d.History.Resolve(p.op) || p.op.Index < 0 { // its ancestors are not known yet
		return !hasEvicted
	}
	for _, i := range p.op.Space.PastOf(p.op).Members() {
		o := p.op.Space.Ops[i]
		ancestor := d.tracked[o.ID]
		if isGenesis := i == 0; isGenesis || ancestor != nil && ancestor.safe.Has(int(h)) {
			continue
		}
		room -= recordBytes(&trackedOp{op: o})
		if room < 0 || hasEvicted {
			return false
		}
	}
	return true
}

// onSaved counts an operation that the user's own host has stored.
func (d *Checker) onSaved(h sim.HostID, p *trackedOp) {
	q := &d.quotas[h]
	if q.ownTotal += int64(len(p.op.Bytes)); q.Quota > 0 {
		d.props.reserveForOwnWrites.Check()
	}
}

// checkReserve checks a denial for a full disk on which deleted space comes back late. A node that knows its quota must
// have kept a quarter of it for the user. The checker allows a fifth of that quarter for the node's bookkeeping.
func (d *Checker) checkReserve(e *sim.Event, r *model.Request, reclaim time.Duration, hidden bool) {
	q, property := &d.quotas[e.Host], d.props.reserveForOwnWrites
	var recent int64 // what the user wrote while an eviction would not yet have made room
	for _, w := range slices.Backward(q.own) {
		if e.Key.At-w.at-reactionTime > reclaim {
			break
		}
		recent += w.bytes
	}
	promised := q.ownTotal
	denied := int64(r.ContentBytes)
	for _, p := range d.authored {
		isKept := p.askedToKeep.Has(int(e.Host)) || p.op.Host != e.Host && (d.isEssential(e.Host, p) || d.mayBePromised(e.Host, p))
		if isKept && p.safe.Has(int(e.Host)) {
			promised += int64(len(p.op.Bytes))
		} else if p.op.Host == e.Host && p.saved == 0 && p.op.At >= r.At-time.Second {
			denied += recordBytes(p) // the denied write, and those that shared its fate
		}
	}
	recent += denied
	var excuse *report.Excuse
	switch {
	case hidden || q.Quota == 0:
		property.Skip("quota not reported")
		return
	case d.History.Truth.Host(e.Host).Beacon:
		property.Skip("beacon")
		return
	case d.recovering(e.Host, e.Key.At):
		excuse = d.props.excuses.quotaFell
	case recent > q.Quota/5:
		excuse = d.props.excuses.reserveUsed
	case !d.reserveWasFree(e.Host, promised, denied):
		excuse = d.props.excuses.promised
	}
	property.FailUnless(excuse, report.At(e.Key.At, e.Host).Event(r.Event).Request(r.ID).Known(d.reserveDefect(e)),
		"host %d denied request %d (%s) for lack of room; its user had written %d bytes, with a quota of %d, in the last %v",
		e.Host, r.ID, r.Kind, recent, q.Quota, reclaim)
}

// reserveWasFree reports whether the reserve cannot have been used up for good: by the user's writes since the quota
// became known, or by records that were promised, or a launcher's, before it fell.
func (d *Checker) reserveWasFree(h sim.HostID, promised, denied int64) bool {
	q := &d.quotas[h]
	return d.knowsPromises(h) && q.leavesReserve(promised) || !q.squeezed && q.ownWritesFitReserve(denied)
}

// ownWritesFitReserve reports whether the reserve has room for all that the user wrote under the quota, with the essential
// operations, and for a denied write of some bytes.
func (q *quotaState) ownWritesFitReserve(denied int64) bool {
	var own int64
	for _, w := range q.own {
		own += w.bytes
	}
	return own <= q.Quota/8 || own+denied <= q.Quota/5
}

// leavesReserve reports whether the records that a node cannot evict leave a quarter of the quota. promised counts values
// only, and keys and copies for a rollback may triple it.
func (q *quotaState) leavesReserve(promised int64) bool {
	fixed := 3 * promised
	for _, key := range slices.Sorted(maps.Keys(q.launcher)) {
		fixed += int64(q.launcher[key])
	}
	return fixed <= q.Quota-q.Quota/4
}

// MeterLauncher records the sizes of a launcher's records. One that it deletes counts until the next boot.
func (d *Checker) MeterLauncher(e *sim.Event) {
	q := &d.quotas[e.Host]
	var records []step.Record
	if boot, isBoot := e.Input.(*step.Boot); isBoot && e.Kind == sim.OnBoot {
		records, q.launcher = boot.Disk, map[string]int{}
	} else {
		records = e.Effect.(*step.Commit).Put
	}
	for _, r := range records {
		if strings.HasPrefix(r.Key, step.UpdatePrefix) {
			q.launcher[r.Key] = len(r.Key) + len(r.Value)
		}
	}
}

// awaitsReclaim reports whether a host has deleted records whose space has not come back yet.
func (d *Checker) awaitsReclaim(h sim.HostID, at, reclaim time.Duration) bool {
	return d.quotas[h].freed && at-d.quotas[h].freedAt < reclaim
}

// sampleBudgets checks that each host's records stay within five eighths of its quota while it could evict some, and
// that it does not keep operations off a nearly empty disk.
func (d *Checker) sampleBudgets(at time.Duration, v sim.View) {
	for i := range d.quotas {
		h, q, k := sim.HostID(i), &d.quotas[i], &d.hosts[i].budget
		if !d.keepsBudget(h) || !v.Up(h) {
			k.excess, k.spare = lasting{}, lasting{}
			continue
		}
		var used int64
		var victim, waiting string
		for _, r := range v.Disk(h) {
			if used += int64(len(r.Key) + len(r.Value)); victim == "" && d.evictable(h, &r) {
				victim = r.Key
			}
		}
		d.sampleContent(at, h, v.Disk(h))
		budget := q.Quota * 5 / 8
		if used <= budget {
			victim = ""
		}
		if len(k.withheld) > 0 && !k.hasEvicted && q.Usage+recordBytes(k.withheld[0]) < q.Quota/4 {
			waiting = k.withheld[0].op.String()
		}
		over, spare := k.excess.holds(victim, at), k.spare.holds(waiting, at)
		clock := d.History.Truth.Clock(h, truth.Commits)
		since := min(over, spare)
		wasPaused := clock.Paused(since, at) && at < clock.Deadline(since, reactionTime)
		excuse := cmp.Or(d.props.excuses.paused.If(wasPaused), d.props.excuses.diskLost.If(d.History.MayHaveLostDisk(h, d.bootedAt[h]+1)))
		isLate := func(from time.Duration) bool {
			return at >= clock.Deadline(from, reactionTime) || wasPaused && at >= from+reactionTime
		}
		switch {
		case isLate(over):
			d.props.withinBudget.FailUnless(excuse, report.At(at, h).Want("at most %d bytes", budget).Got("%d", used),
				"host %d was over its storage budget since %v, and did not evict record %.60s", h, over, victim)
		case isLate(spare):
			d.props.budgetUsed.FailUnless(excuse, report.At(at, h).Ops(k.withheld[0].op.ID),
				"host %d kept operation %s off its disk since %v, although it used only %d of %d bytes", h, waiting, spare, q.Usage, q.Quota)
		default:
			d.props.withinBudget.Check()
		}
	}
}

// evictable reports whether a host knows that nobody relies on a record: a cache, or admitted operations of other hosts
// that no requested receipt covers.
func (d *Checker) evictable(h sim.HostID, r *step.Record) bool {
	if decode.IsCacheKey(r.Key) {
		return true
	}
	found := false
	for p := range d.opsInRecord(r) {
		mayBePinned := p.op.Host == h || p.askedToKeep.Has(int(h)) || d.isEssential(h, p)
		if mayBePinned || d.hosts[h].buffered.Has(p.number) || d.mayBePromised(h, p) {
			return false
		}
		found = true
	}
	return found && d.knowsPromises(h)
}

// mayBePromised reports whether a host may keep an operation because a receipt that it was asked for covers it as an ancestor.
// A Byzantine request may cover any, and so may an operation behind a Byzantine one that no sample has shown yet. After a restart,
// a pinned essential may have a receipt, and a pack stays whole.
func (d *Checker) mayBePromised(h sim.HostID, p *trackedOp) bool {
	wasAsked := func(q *trackedOp) bool { return q.askedToKeep.Has(int(h)) && d.History.Resolve(q.op) }
	covers := func(q *trackedOp) bool {
		if !q.askedToKeep.Has(int(h)) || decode.ToKey(q.op.Header.Space) != decode.ToKey(p.op.Header.Space) {
			return false
		}
		return !d.History.Resolve(q.op) || p.op.Index >= 0 && q.op.Space.PastOf(q.op).Has(p.op.Index)
	}
	mayBeRecalled := d.hosts[h].found.Has(p.number) && (d.quotas[h].pinsEssentials || slices.ContainsFunc(d.authored, wasAsked))
	return d.askedByByzantine.Has(int(h)) || mayBeRecalled || slices.ContainsFunc(d.authored[p.number:], covers)
}

// knowsPromises reports whether the checker knows every record that a host must keep. It does not follow the receipts
// that Byzantine hosts request, nor damaged records.
func (d *Checker) knowsPromises(h sim.HostID) bool {
	return !d.History.HasByzantine && !d.History.Truth.DiskDamaged(h, 0, truth.Forever)
}

// checkBudgetView checks the figures of the budget in the storage view against the host's latest estimate.
func (d *Checker) checkBudgetView(e *sim.Event, out *step.Reply) {
	if out.Status != step.Shown || !d.keepsBudget(e.Host) {
		return
	}
	var view struct {
		Quota      int64 `cbor:"quota"`
		Budget     int64 `cbor:"budget"`
		Used       int64 `cbor:"used"`
		Reclaiming int64 `cbor:"reclaiming"`
	}
	q, r := &d.quotas[e.Host], d.History.RequestByID[model.RequestID{Host: e.Host, ID: out.Request}]
	if r == nil || r.Kind != "view_storage" {
		return
	}
	d.props.budgetView.Check()
	if d.History.CBOR.Unmarshal(out.Body, &view) != nil || view.Quota != q.Quota || view.Budget != q.Quota*5/8 || view.Used+view.Reclaiming != q.Usage {
		d.props.budgetView.Fail(report.At(e.Key.At, e.Host).Event(r.Event).Request(r.ID).
			Want("quota %d, budget %d, usage %d", q.Quota, q.Quota*5/8, q.Usage).
			Got("%d, %d, %d", view.Quota, view.Budget, view.Used+view.Reclaiming),
			"host %d answered request %d with wrong figures of its storage budget", e.Host, r.ID)
	}
}
