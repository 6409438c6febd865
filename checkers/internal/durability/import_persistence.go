package durability

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// unflushed tracks the operations that a host has applied and not yet begun to write. Imported operations must be
// written as soon as those from a neighbour: the user may close the tab at any time, and the file may be their only
// copy (VM-7, NODE-4).
type unflushed struct {
	step sim.Key       // of the last import request
	at   time.Duration // of the last import
	ops  []*trackedOp  // imported
	cost int           // operations that the imports have applied, including those of Byzantine authors, which are not tracked

	first *trackedOp    // the operation from a neighbour that has waited longest
	since time.Duration // when first was applied
	count int           // operations applied in that step and since

	lastStep sim.Key // that applied an operation
	inStep   int     // how many it has applied
}

// onRequest records the step in which a host imports a file.
func (d *Checker) onRequest(e *sim.Event, in *step.Request) {
	if r := d.History.RequestByID[model.RequestID{Host: e.Host, ID: in.ID}]; r != nil && r.Kind == "import_space" && d.History.Truth.Host(e.Host).Honest {
		k := &d.hosts[e.Host].unflushed
		k.step = e.Key
		if len(k.ops) == 0 {
			k.cost = 0
		}
	}
}

// onApplied records an operation that a host applies.
func (d *Checker) onApplied(e *sim.Event, id decode.Key) {
	k := &d.hosts[e.Host].unflushed
	if k.lastStep != e.Key {
		k.lastStep, k.inStep = e.Key, 0
	}
	if k.first == nil && e.Key.Src != e.Host && e.Key.Src != 0 && d.History.Truth.Host(e.Host).Honest {
		if p := d.tracked[id]; p != nil && !d.hosts[e.Host].found.Has(p.number) {
			k.first, k.since, k.count = p, e.Key.At, k.inStep
		}
	}
	k.count++
	k.inStep++
	if k.step == e.Key {
		k.cost++
	}
	// An operation that was on the disk at boot may have waited for the imported ones, and needs no write.
	if k.step != e.Key || d.tracked[id] == nil || d.hosts[e.Host].found.Has(d.tracked[id].number) {
		return
	}
	k.at, k.ops = e.Key.At, append(k.ops, d.tracked[id])
}

// onWrite checks how long the operations that a host begins to write have waited.
func (d *Checker) onWrite(e *sim.Event, ops []*trackedOp) {
	k := &d.hosts[e.Host].unflushed
	if k.first != nil && slices.Contains(ops, k.first) {
		d.checkBatchFlush(e, k)
	}
	if slices.ContainsFunc(k.ops, func(p *trackedOp) bool { return slices.Contains(ops, p) }) {
		d.checkImportFlush(e.Host, e.Key.At, e.ID())
		k.ops = k.ops[:0]
	}
}

// checkBatchFlush checks that the write of a neighbour's operation was not postponed by later arrivals; otherwise
// nothing would be written under steady traffic. A timer may be delayed by other work or throttled. Writes after a
// refused commit are left to checkRetries.
func (d *Checker) checkBatchFlush(e *sim.Event, k *unflushed) {
	n, now := &d.History.Truth.Node, e.Key.At
	refused := d.History.CommitRefusedAt[e.Host].At
	limit := n.BatchFlush + time.Duration(k.count)*n.Validation // the timer waits for the CPU
	switch {
	case now <= k.since+limit+truth.TimerSlack:
		d.props.batchFlush.Check()
	default:
		wasPaused := now <= d.History.Truth.Clock(e.Host, truth.Timers).Deadline(k.since, limit+truth.TimerSlack)
		wasRefused := refused != 0 && refused+n.Retry >= k.since
		excuse := cmp.Or(d.props.excuses.paused.If(wasPaused), d.props.excuses.commitRefused.If(wasRefused))
		d.props.batchFlush.FailUnless(excuse, report.On(e, e.Host).Ops(k.first.op.ID).Want("at most %v", limit).Got("%v", now-k.since),
			"host %d was late to begin writing operation %s, which it applied at %v", e.Host, k.first.op, k.since)
	}
	k.first = nil
}

// checkImportFlush checks how long imported operations stayed only in memory, until the host wrote them or crashed, or
// the run ended.
func (d *Checker) checkImportFlush(h sim.HostID, now time.Duration, event string) {
	k, n := &d.hosts[h].unflushed, &d.History.Truth.Node
	allowed := n.BatchFlush + n.StepCPU + time.Duration(k.cost)*n.OperationCPU
	switch {
	case len(k.ops) == 0:
	case now <= k.at+allowed:
		d.props.importFlush.Check()
	default:
		wasPaused := now <= d.History.Truth.Clock(h, truth.Timers).Deadline(k.at, allowed)
		wasRefused := d.History.CommitRefusedAt[h].At+n.Retry >= k.at && d.History.CommitRefusedAt[h].At > 0
		excuse := cmp.Or(d.props.excuses.paused.If(wasPaused), d.props.excuses.commitRefused.If(wasRefused))
		d.props.importFlush.FailUnless(excuse, report.At(now, h).Event(event).Ops(k.ops[0].op.ID).Want("at most %v", n.BatchFlush).Got("%v", now-k.at),
			"host %d kept %d operations imported at %v only in memory, the first being %s", h, len(k.ops), k.at, k.ops[0].op)
	}
}
