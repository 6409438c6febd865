package delivery

import (
	"cmp"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const skipNotDue = "not yet due"

func (d *Checker) onAuthored(n *step.Note) {
	if o := d.History.Ops[n.Op]; o != nil && o.Honest && d.tracked[n.Op] == nil {
		t := &trackedOp{op: o, saved: -1}
		d.tracked[n.Op] = t
		d.order = append(d.order, t)
		d.index.add(t)
	}
}

func (d *Checker) onSaved(e *sim.Event, n *step.Note) {
	t := d.tracked[n.Op]
	if t == nil || t.saved >= 0 || t.op.Host != e.Host {
		return
	}
	t.saved = e.Key.At
	if s := d.History.SpaceByID[decode.ToKey(t.op.Header.Space)]; s != nil {
		d.extendSeries(e.Key.At)
		d.due += d.numHonest[s.Number]
		t.space = s
		d.backlog.spreading = append(d.backlog.spreading, t)
		d.expectReceiptRequest(e, t, s)
	}
}

func (d *Checker) onDurable(e *sim.Event, n *step.Note) {
	if t := d.tracked[n.Op]; t != nil && t.op.Host == e.Host && t.durableAt == 0 {
		t.durableAt = max(e.Key.At, 1)
	}
}

// onApplied checks and counts one delivery. It runs for every operation on every host, so it must stay cheap.
func (d *Checker) onApplied(e *sim.Event, n *step.Note) {
	if r := &d.sync.received[e.Host]; r.step == e.Key {
		r.broughtNew = true
	}
	if len(d.linkUse) > 0 {
		d.countFirstCopy(e, n.Op)
	}
	t := d.tracked[n.Op]
	if t == nil {
		return
	}
	s := d.History.SpaceByID[decode.ToKey(t.op.Header.Space)]
	if s == nil || !d.replicas[s.Number].Has(int(e.Host)) {
		return
	}
	at, saved := e.Key.At, t.saved
	if saved < 0 { // the author saves and applies in one step
		saved = at
	}
	d.checkTimely(e, t, saved)
	d.countIfMissed(e, t)
	d.timeRecovery(e, t, saved)
	t.holders.Add(int(e.Host))
	if t.reached.Has(int(e.Host)) {
		return
	}
	if t.reached == nil {
		t.reached = make(container.Bitset, len(d.replicas[s.Number]))
	}
	t.reached.Add(int(e.Host))
	t.count++
	d.extendSeries(at)
	d.done++
	d.Checked++
	t.last = at
	all := d.numHonest[s.Number]
	if t.count == (all+1)/2 {
		t.t50 = at
	}
	if t.count == (99*all+99)/100 {
		t.t99 = at
	}
	if e.Host != t.op.Host {
		d.props.readableOperations.Check()
		d.measureDelivery(delays.Work{Host: e.Host, Op: t.op.ID, Begin: saved}.EndingAt(at))
	}
}

// checkTimely checks a delivery against its deadline.
func (d *Checker) checkTimely(e *sim.Event, t *trackedOp, saved time.Duration) {
	p, at := d.props.timelyDelivery, e.Key.At
	if at <= saved+d.spread || at <= d.deadline(t, saved, e.Host) {
		p.Check()
		return
	}
	x, due := &d.props.excuses, d.deadline(t, saved, e.Host)
	excuse := cmp.Or(x.outsideCore.If(!d.History.Truth.InCore(e.Host)), x.authorOutsideCore.If(!d.History.Truth.InCore(t.op.Host)))
	v := report.On(e, e.Host, t.op.Host).Ops(t.op.ID).Late(due).Known(d.lateDefect(e.Host, t, at))
	p.FailUnless(excuse, v.Want("by %v", due).Got("%v", at),
		"operation %s (%s), authored at %v by host %d, reached host %d late", t.op, t.op.Kind, t.op.At, t.op.Host, e.Host)
}

// deadline returns the time by which an operation that was saved at the given time must have reached a host.
func (d *Checker) deadline(t *trackedOp, saved time.Duration, h sim.HostID) time.Duration {
	onLinks := d.linkTime(t.op.Host, h, saved) + d.History.RelayTime(decode.ToKey(t.op.Header.Space))
	return d.History.Truth.Due(saved, max(d.bootedAt[h], d.bootedAt[t.op.Host])) + onLinks
}

// checkMissing checks that no replica lacks an operation that was due by the end. It returns the number of missing
// deliveries that were not yet due.
func (d *Checker) checkMissing(s *model.Snapshot, end sim.End) (notDue int) {
	savedIn := map[decode.Key]int{} // by space
	for _, t := range d.order {
		if t.saved >= 0 && t.op.Header.Space != nil {
			savedIn[decode.ToKey(t.op.Header.Space)]++
		}
	}
	p, unseen := d.props.eventualDelivery, d.due
	missingFrom, union := map[*model.OpSet][]*trackedOp{}, d.History.CoreUnion(s)
	stranded := d.History.StrandedAt(end.View, union)
	for i := range s.Replicas {
		r := &s.Replicas[i]
		unseen -= savedIn[r.Space.ID]
		if r.Set == nil {
			p.SkipN("operation set unreadable", savedIn[r.Space.ID])
			continue
		}
		missing, known := missingFrom[r.Set]
		if !known {
			missing = d.missingOps(r.Space.ID, r.Set)
			missingFrom[r.Set] = missing
		}
		p.CheckN(max(savedIn[r.Space.ID]-len(missing), 0))
		for _, t := range missing {
			due := d.deadline(t, t.saved, r.Host)
			if due > end.At {
				notDue++
				p.Skip(skipNotDue)
				continue
			}
			excuse := d.props.excuses.outsideCore
			if d.History.Truth.InCore(r.Host) {
				excuse = d.excuseForLoss(t, union[r.Space.Number], stranded, end.View)
			}
			if excuse == d.props.excuses.onlyAuthor {
				d.withAuthor[t.op.ID] = true
			}
			if excuse == nil {
				d.missRecovery(r.Host, t) // it may have had the operation once
			}
			v := report.At(due, r.Host, t.op.Host).Ops(t.op.ID).Missing(due).Known(d.missingDefect(r.Host, t.op, stranded))
			p.FailUnless(excuse, v.Want("delivery by %v", due).Got("none"),
				"operation %s (%s), authored at %v by host %d, never reached host %d", t.op, t.op.Kind, t.op.At, t.op.Host, r.Host)
		}
	}
	p.SkipN(skipHostDown, max(unseen, 0))
	return notDue
}

// excuseForLoss returns why no replica in the core can get an operation, or nil. inCore has the operations of those replicas.
// The durability checker decides whether a write may be lost.
func (d *Checker) excuseForLoss(t *trackedOp, inCore container.Bitset, stranded *model.Stranded, v sim.View) *report.Excuse {
	switch author, nowhere := t.op.Host, t.op.Index < 0 || !inCore.Has(t.op.Index); {
	case nowhere && !d.History.Truth.InCore(author):
		return d.props.excuses.authorOutsideCore
	case nowhere && (d.History.MayHaveLostWrite(author, t.saved) || !v.Up(author)):
		return d.props.excuses.onlyAuthor
	}
	return d.props.excuses.stranded.If(stranded.Has(t.op))
}

// missingOps returns the saved operations of a space that are not in a set.
func (d *Checker) missingOps(space decode.Key, set *model.OpSet) (missing []*trackedOp) {
	for _, t := range d.order {
		if t.saved >= 0 && t.op.Header.Space != nil && decode.ToKey(t.op.Header.Space) == space && !set.Has(t.op.ID) {
			missing = append(missing, t)
		}
	}
	return missing
}

// checkReadable checks that an honest node does not refuse as malformed what another honest node sent it, whatever
// their releases (VER-4).
func (d *Checker) checkReadable(e *sim.Event, refusal *step.Note) {
	from := sim.HostOf(refusal.Peer)
	if refusal.Text != step.RefuseMalformed || refusal.Peer == 0 || !d.honest(e.Host) || !d.honest(from) {
		return
	}
	p, excuse := d.props.readableOperations, d.ifCorrupted(e)
	if excuse == nil { // the history must not learn altered bytes
		if o := d.History.LearnCached(refusal.Data); o.Verified() && d.History.MayRefuse(e.Host, e.Life, o) {
			p.Check()
			return
		}
	}
	p.FailUnless(excuse, report.On(e, e.Host, from),
		"host %d could not decode the %d bytes that host %d sent it as an operation", e.Host, len(refusal.Data), from)
}

// ifCorrupted returns the excuse for what a host does with a packet that a fault may have altered, or nil.
func (d *Checker) ifCorrupted(e *sim.Event) *report.Excuse {
	return d.props.excuses.corrupted.If(!d.History.Truth.AllWork(truth.IntactPackets, e.Key.At))
}
