package compute

import (
	"bytes"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// onTask handles an applied task.
func (c *Compute) onTask(p *spaceState, e *journal.Entry, a *op.Task) {
	if e.Op.Device == c.device {
		c.trackOwnTask(p, e, a)
	} else if p.offered {
		c.assign(p, e, e, a.Workers)
	}
}

// onExtend handles an applied extension, which counts only if it comes from the device that submitted the task.
func (c *Compute) onExtend(p *spaceState, e *journal.Entry, a *op.Extension) {
	if t := p.tasks[a.Task]; t != nil {
		if t.mine && e.Op.Device == c.device {
			c.commitDone(t)
			c.addWorkers(t, e, a.Workers)
		}
		return // a worker already has the task
	}
	f, ok := p.log.Get(a.Task)
	if !ok || !p.offered || f.Op.Device != e.Op.Device || e.Op.Device == c.device || !p.log.Before(f.Index, e.Index) {
		return
	}
	f = p.entry(f.Index)
	if _, ok := c.taskOf(f.Op); ok {
		c.assign(p, f, e, a.Workers)
	}
	if t := p.tasks[a.Task]; t != nil {
		c.replayDecisions(t, e)
	}
}

// replayDecisions applies the acceptances and closes of a task that came before the extension which assigned it, while
// this worker did not track the task. A requester that restarts without part of its log can sign both, concurrently.
func (c *Compute) replayDecisions(t *task, extension *journal.Entry) {
	l := t.space.log
	for _, e := range l.Entries[t.entry+1 : extension.Index] {
		e = t.space.entry(e.Index)
		if decides(e.Op, t.id) {
			c.Applied(l, e, nil)
		}
	}
}

// decides reports whether an operation is an acceptance or a close of a task.
func decides(o *op.Operation, task op.ID) bool {
	switch o.Kind {
	case op.ComputeAccept:
		a, ok := op.AcceptanceOf(o.Args)
		return ok && a.Task == task
	case op.ComputeClose:
		a, ok := op.ClosingOf(o.Args)
		return ok && a.Task == task
	}
	return false
}

// assign queues a task if this device wins its lottery, according to the offers in the causal past of by.
func (c *Compute) assign(p *spaceState, asked, by *journal.Entry, workers uint64) {
	id := asked.Op.ID
	if !p.offers.wins(p.log, id, c.device, asked.Op.Device, int(workers), c.effectiveInPast(p, by.Index)) {
		return
	}
	t := &task{space: p, id: id, entry: asked.Index, round: newRound(asked.Op)}
	p.tasks[id] = t
	c.queue = append(c.queue, t)
	c.dirty = true
}

// updateConsent reads the user's consent from this device's last effective offer.
func (c *Compute) updateConsent(p *spaceState, out *step.Effects) {
	at, ok := p.offers.last(p.log, c.device, c.effective(p))
	if !ok {
		return
	}
	a, _ := op.OfferOf(p.log.Entries[at].Op.Args)
	p.consent, p.limit = a.Consent && !p.withdrawn, a.MaxWork
	c.dirty = true
	c.noteConsent(out)
}

// signOffer signs the user's choice as an offer.
func (c *Compute) signOffer(p *spaceState, args []byte, request uint64) (err error) {
	p.lastOffer = nil
	p.lastOfferID, err = c.cfg.Author.Author(p.log.ID, op.Draft{Kind: op.ComputeOffer, Args: args}, request)
	return err
}

// offerSuperseded reports whether a different offer from an earlier boot now sorts after the user's latest one. That
// happens if the old offer was not in the log when the user chose, because the disk had lost it or its parents.
func (c *Compute) offerSuperseded(p *spaceState) bool {
	if p.lastOffer == nil {
		return false
	}
	at, ok := p.offers.last(p.log, c.device, c.effective(p))
	last := p.log.Entries[at].Op
	return ok && later(last, p.lastOffer) && !bytes.Equal(last.Args, p.lastOffer.Args)
}

// reoffer repeats an offer that was superseded, and retries at each timeout while the disk refuses it. It gives up if
// the user has lost the right to write.
func (c *Compute) reoffer(p *spaceState, now time.Duration) {
	if offer := p.lastOffer; now >= p.reofferAt && c.offerSuperseded(p) {
		c.serial++
		if c.signOffer(p, offer.Args, idPrefix|c.serial) == nil {
			p.lastOffer, p.reofferAt = offer, now+c.cfg.Patience
		}
	}
}

// Refuse stops running a space's tasks until the user consents again. Withdrawing consent does not wait for the disk.
// The results of running jobs are discarded.
func (c *Compute) Refuse(l *journal.Log, out *step.Effects) {
	p := c.spaceOf(l)
	p.consent, p.withdrawn = false, true
	c.noteConsent(out)
}

// Refused reports whether the user has withdrawn consent for a space.
func (c *Compute) Refused(l *journal.Log) bool { return c.spaceOf(l).withdrawn }

// WithdrawalWaits reports whether this device's last offer in a space is a withdrawal among early, the operations of earlier
// boots that still wait for their parents.
func (c *Compute) WithdrawalWaits(l *journal.Log, early []*op.Operation) bool {
	var last *op.Operation
	if at, ok := c.spaceOf(l).offers.last(l, c.device, func(uint32) bool { return true }); ok {
		last = l.Op(at)
	}
	withdraws := false
	for _, o := range early {
		isOffer := o.Kind == op.ComputeOffer && o.Space == l.ID
		if isOffer && (last == nil || later(o, last)) {
			a, _ := op.OfferOf(o.Args)
			last, withdraws = o, !a.Consent
		}
	}
	return withdraws
}

// noteConsent emits a note whenever it changes whether the user allows any tasks on this host.
func (c *Compute) noteConsent(out *step.Effects) {
	allowed := false
	for _, p := range c.order {
		allowed = allowed || p.consent
	}
	if out == nil || allowed == c.allowed {
		return
	}
	c.allowed = allowed
	n := out.Note(step.NoteConsent)
	if allowed {
		n.N = 1
	}
}

// startQueued starts queued tasks while the user allows it and the host has capacity.
func (c *Compute) startQueued(out *step.Effects) {
	keep := c.queue[:0]
	for _, t := range c.queue {
		if t.closed || t.work == finished || c.answered[t.id] || !c.needsOutput(t) || c.cfg.Verdicts.IsVoid(t.space.log, t.entry) {
			continue
		}
		room := c.cfg.Jobs
		if l := t.space.limit; l != 0 && l < uint64(room) {
			room = int(l)
		}
		room -= c.cfg.Limits.Running()
		if !t.space.consent || len(c.jobs) >= room || t.locked() || c.mayHaveAnswered(t) || !c.withinLimits(t) {
			keep = append(keep, t)
			continue
		}
		a, _ := op.TaskOf(t.space.entry(t.entry).Op.Args)
		c.cfg.Limits.Started()
		c.serial++
		t.work = running
		c.jobs[idPrefix|c.serial] = t
		out.Note(step.NoteTaken).Op = t.id
		c.start(idPrefix|c.serial, t, &a, out)
	}
	clear(c.queue[len(keep):])
	c.queue = keep
}

// JobDone signs the result of a job. A job that failed is retried, and one whose output is too long has no result.
func (c *Compute) JobDone(in *step.JobDone, out *step.Effects) {
	t := c.jobs[in.ID]
	if t == nil {
		return
	}
	c.cfg.Limits.Finished()
	delete(c.jobs, in.ID)
	c.dirty = true // another job can start
	if t.missingModel != "" {
		c.onModelFetched(t, in.Out, out)
		return
	}
	if !t.space.consent {
		t.work = waiting
		c.queue = append(c.queue, t)
		return
	}
	t.work = finished
	if in.Err != "" {
		c.retryLater(t)
	}
	if in.Err != "" || len(in.Out) > MaxOutput || t.closed {
		return
	}
	t.output = in.Out
	c.publish(t, out)
}

// publish signs a result. If that fails (nobody has signed in yet, or the disk is full), it is retried at the next
// timeout.
func (c *Compute) publish(t *task, out *step.Effects) {
	if t.round != nil {
		c.commitOrReveal(t, out)
		return
	}
	r := op.Result{Task: t.id, Output: t.output}
	if c.author(t, op.Draft{Kind: op.ComputeResult, Args: r.Args()}) {
		out.Note(step.NoteResult).Op = t.id
		return
	}
	c.deferPublish(t)
}

// deferPublish keeps a result that could not be signed or committed.
func (c *Compute) deferPublish(t *task) {
	c.unpublished = append(c.unpublished, t)
	c.dirty = true
}

// retryPublish publishes the deferred results. A task for which the user has withdrawn consent goes back to the queue.
func (c *Compute) retryPublish(out *step.Effects) {
	tasks := c.unpublished
	c.unpublished = nil
	for _, t := range tasks {
		switch {
		case t.closed:
		case t.space.consent:
			c.publish(t, out)
		default:
			t.work, t.output = waiting, nil
			c.queue = append(c.queue, t)
		}
	}
}
