package durability

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/keepers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// queuedRetries is the number of retry periods for which an author need not repeat a request that may still be queued.
const queuedRetries = 4

// checkLatency checks each accepted write against a deadline of its own.
func (d *Checker) checkLatency(end sim.End) {
	for _, r := range d.History.Requests {
		switch p, property := d.tracked[r.Op], d.props.durableLatency; {
		case !isAcceptedWrite(r) || p == nil:
		case end.Cut != "":
			property.Skip(skipCutShort)
		case d.atBeacons(p): // the availability checker times it
		case timeToDurable(r) <= d.History.Truth.Promise(1):
			property.Check()
		default:
			d.checkSlowWrite(r, p, end)
		}
	}
}

// checkSlowWrite checks a request that took more than one attempt. If no deadline applies, it is due after a round of retries,
// and has an excuse.
func (d *Checker) checkSlowWrite(r *model.Request, p *trackedOp, end sim.End) {
	now := end.At
	due := d.operationDeadline(r, p, now)
	if sequel := d.savedSequel(r); sequel != nil { // the reply waits for both, and a neighbour may have had room for only one
		due = max(due, d.operationDeadline(r, sequel, now))
	}
	var excuse *report.Excuse
	switch {
	case !d.canBeDurable(r.Space):
		excuse = d.props.excuses.tooFewHosts
	case keepers.MayWait(d.History, r, end):
		excuse = d.props.excuses.content
	case due == truth.Forever, d.History.TooFarFromReplicas(r.Host, r.Space):
		excuse = d.props.excuses.tooFewPeers
	}
	if due == truth.Forever {
		_, round := d.askInterval(r.Host)
		due = r.RepliedAt + round
	}
	switch property, allowed := d.props.durableLatency, due-r.RepliedAt; {
	case timeToDurable(r) <= allowed:
		property.Check()
	case due > now:
		property.Skip(skipNotDue)
	case r.HostDown && r.HostDownAt <= due: // it has forgotten its clients
		property.Skip(skipHostDown)
	default:
		got := "never"
		if r.DurableAt > 0 {
			got = timeToDurable(r).Round(time.Millisecond).String()
		}
		allowed = allowed.Round(time.Millisecond)
		v := report.At(now, r.Host).Event(r.Event).Request(r.ID).Ops(r.Op).Shortfall(allowed, !d.History.Truth.Disturbed(r.RepliedAt, due))
		property.FailUnless(excuse, v.Want("within %v", allowed).Got("%s", got),
			"request %d (%s), which host %d accepted at %v, did not become durable in time", r.ID, r.Kind, r.Host, r.RepliedAt)
	}
}

// savedSequel returns the second operation of a request if its author has saved one, or nil.
func (d *Checker) savedSequel(r *model.Request) *trackedOp {
	if r.Sequel == nil {
		return nil
	}
	if p := d.tracked[r.Sequel.ID]; p != nil && p.saved > 0 {
		return p
	}
	return nil
}

// operationDeadline returns the earliest deadline that applies to one operation of a request, or truth.Forever.
func (d *Checker) operationDeadline(r *model.Request, p *trackedOp, now time.Duration) time.Duration {
	return min(d.firstAttemptDeadline(r, p, now), d.calmDeadline(r, p, now), d.retryDeadline(r, p, now))
}

// firstAttemptDeadline allows one attempt if it had to succeed, whichever neighbours the author asked. Like the other
// deadlines, it is truth.Forever if it does not apply.
func (d *Checker) firstAttemptDeadline(r *model.Request, p *trackedOp, now time.Duration) time.Duration {
	due := r.RepliedAt + d.History.Truth.Promise(1)
	if d.byzantine || d.History.Truth.Disturbed(0, due) || len(p.receiptSources) < d.History.Truth.Receipts {
		return truth.Forever
	}
	for _, w := range p.receiptSources {
		if !d.lasts(p, w, due) || d.receiptClock(p, now, w.host).Paused(p.saved, due) {
			return truth.Forever
		}
	}
	return due
}

// calmDeadline allows two attempts if every request must become durable and no fault is near. A lack of neighbours is then
// no excuse, because the author had to find them.
func (d *Checker) calmDeadline(r *model.Request, p *trackedOp, now time.Duration) time.Duration {
	if d.History.Truth.MinDurable < 1 || d.classOf(r) != faultFree {
		return truth.Forever
	}
	due := d.receiptClock(p, now, d.History.Conns.Stalls.Peers(r.Host)...).Deadline(r.RepliedAt, d.History.Truth.Promise(2))
	if d.History.Truth.Disturbed(r.RepliedAt, due) || d.History.Truth.WasRetired(r.Host, r.RepliedAt, due) {
		return truth.Forever
	}
	return due
}

// retryDeadline returns when enough lasting neighbours have had the time to be asked in turn and to answer. It holds under
// faults too. A neighbour may miss its turn in a pause, so the round then starts again.
func (d *Checker) retryDeadline(r *model.Request, p *trackedOp, now time.Duration) time.Duration {
	_, round := d.askInterval(r.Host)
	var answers []time.Duration
	for _, w := range p.receiptSources {
		clock, allowed := d.receiptClock(p, now, w.host), round
		if clock.Paused(p.saved, r.RepliedAt+round) {
			allowed += queuedRetries * d.History.Truth.Node.Retry
		}
		due := clock.Uninterrupted(r.RepliedAt, allowed)
		if d.lasts(p, w, due) && d.History.Truth.PathWorks(r.Host, w.host, truth.IntactPackets, p.saved, due) {
			answers = append(answers, due)
		}
	}
	needed := max(d.History.Truth.Receipts, 1)
	if len(answers) < needed {
		return truth.Forever
	}
	slices.Sort(answers)
	return answers[needed-1]
}

// receiptClock returns the clock for an operation's receipts from some peers. It pauses while the author cannot ask, a link
// is stalled, or a peer cannot store the operation.
func (d *Checker) receiptClock(p *trackedOp, now time.Duration, peers ...sim.HostID) truth.Clock {
	var pauses []truth.Pause
	for _, peer := range peers {
		pauses = append(pauses, d.History.Conns.Stalls.Between(p.op.Host, peer, now)...)
		pauses = append(pauses, d.History.Truth.Pauses(peer, truth.Storage)...)
		pauses = append(pauses, d.diskQueues[peer].stalls...)
		if w := p.source(peer); w != nil {
			pauses = append(pauses, d.sourcePauses(p, w, now)...)
		}
	}
	for _, x := range p.laterDeclines {
		if slices.Contains(peers, x.host) {
			pauses = append(pauses, truth.Pause{Begin: x.at, End: x.at + d.timeToRepeat(p.op.Host)})
		}
	}
	return d.History.Truth.Clock(p.op.Host, truth.Timers).Without(pauses...)
}

// sourcePauses returns when a neighbour that was asked could give no receipt: it had no room for the request, or lacked the
// operation's ancestors for longer than one repair takes. The delivery checker bounds the latter.
func (d *Checker) sourcePauses(p *trackedOp, w *receiptSource, now time.Duration) []truth.Pause {
	if w.askedAt == 0 {
		return nil
	}
	waiting := truth.Pause{Begin: w.askedAt + d.History.Truth.Node.Repair, End: now}
	if w.appliedAt > 0 {
		waiting.End = w.appliedAt
	}
	if w.declinedAt == 0 {
		return []truth.Pause{waiting}
	}
	return []truth.Pause{waiting, {Begin: w.askedAt, End: w.declinedAt + d.timeToRepeat(p.op.Host)}}
}

// timeToRepeat returns when an author repeats a request that got no answer. It is not told of a refusal. If round trips take
// seconds, it cannot tell that from a queue, and may wait as long as for a request that is still under way. A leaf spares the link
// that its user has declared slow.
func (d *Checker) timeToRepeat(author sim.HostID) time.Duration {
	switch t := d.History.Truth; {
	case d.History.Conns.Stalls.HasDistantPeer(author):
		return t.Node.LongestWait
	case t.Host(author).Leaf:
		return t.Node.LongestSilence
	default:
		return t.Node.Retry
	}
}

// diskQueue records when a host's commits took longer than a strict one does, because they waited for others.
type diskQueue struct {
	due    []time.Duration // of the pending commits, which complete in order
	stalls []truth.Pause
}

func (d *Checker) trackDiskQueue(e *sim.Event) {
	switch q := &d.diskQueues[e.Host]; {
	case e.Kind == sim.OnCommit:
		q.due = append(q.due, e.Key.At+d.History.Truth.Node.DiskStrict)
	case e.Kind == sim.OnBoot:
		q.due = nil
	case e.Kind == sim.OnCommitted && len(q.due) > 0:
		if e.Key.At > q.due[0] {
			q.stalls = append(q.stalls, truth.Pause{Begin: q.due[0], End: e.Key.At})
		}
		q.due = q.due[1:]
	}
}

// checkDurableReplies checks that each accepted write was answered as durable by the end, unless something kept that
// request from it.
func (d *Checker) checkDurableReplies(end sim.End, stranded *model.Stranded) {
	property := d.props.durableShare
	for _, r := range d.History.Requests {
		p := d.tracked[r.Op]
		if !isAcceptedWrite(r) || p == nil {
			continue
		}
		if p.at >= 0 && r.Sequel != nil && d.isNotDurable(r.Sequel) { // the reply waits for both operations
			p = d.tracked[r.Sequel.ID]
		}
		switch {
		case r.DurableAt > 0:
			property.Check()
		case r.HostDown: // its operation must still become durable
			property.Skip(skipHostDown)
		case p.at < 0 && d.whyNotOwed(p, end) != "":
			property.Skip(d.whyNotOwed(p, end))
		default:
			var excuse *report.Excuse
			if p.at < 0 {
				excuse = d.durabilityExcuse(p, end, stranded)
			}
			excuse = cmp.Or(excuse, d.props.excuses.content.If(keepers.MayWait(d.History, r, end)))
			property.FailUnless(excuse, report.At(end.At, r.Host).Event(r.Event).Request(r.ID).Ops(r.Op).Shortfall(0, false),
				"host %d accepted request %d (%s) at %v, stayed up and never answered it as durable", r.Host, r.ID, r.Kind, r.RepliedAt)
		}
	}
}

// isNotDurable reports whether an operation is tracked, and its author has not reported it as durable.
func (d *Checker) isNotDurable(o *model.Operation) bool {
	p := d.tracked[o.ID]
	return p != nil && p.at < 0
}
