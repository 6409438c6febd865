package compute

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// trackOwnTask starts waiting for the results of a task that this node submitted.
func (c *Compute) trackOwnTask(p *spaceState, e *journal.Entry, a *op.Task) {
	t := &task{space: p, id: e.Op.ID, entry: e.Index, mine: true, quorum: int(a.Quorum), winners: map[op.Key]bool{}}
	t.request, t.round = c.taskRequests[t.id], newRound(e.Op)
	delete(c.taskRequests, t.id)
	p.tasks[t.id] = t
	c.openTasks = append(c.openTasks, t)
	c.addWorkers(t, e, a.Workers)
}

// addWorkers selects workers from the offers in the causal past of a task or of its extension.
func (c *Compute) addWorkers(t *task, e *journal.Entry, workers uint64) {
	t.workers = max(t.workers, int(workers))
	for _, d := range selectWorkers(t.id, t.space.offers.candidates(t.space.log, c.device, c.effectiveInPast(t.space, e.Index)), int(workers)) {
		t.winners[d] = true
	}
	t.dirty, c.dirty = true, true
}

// onResult records a result for an own task. For a task on which this node is a worker, only its own result matters.
func (c *Compute) onResult(t *task, e *journal.Entry) {
	if e.Op.Device == c.device {
		t.work, t.output = finished, nil
		c.commitDone(t)
	}
	if t.mine && !t.closed {
		t.results = append(t.results, e.Index)
		t.dirty, c.dirty = true, true
	}
}

// tryAccept accepts the output on which a quorum of winners agrees, and reports whether there is one. If the acceptance
// cannot be signed (nobody has signed in yet, or the disk is full), it is retried at each timeout without limit. A
// round that is still open must be closed first.
func (c *Compute) tryAccept(t *task) bool {
	if t.closed || t.commitRequest != 0 {
		return t.closed
	}
	if t.round != nil && !t.round.closed {
		return c.tryClose(t)
	}
	output, ids := t.quorumOutput(func(i uint32) bool { return c.cfg.Verdicts.IsVoid(t.space.log, i) })
	if ids == nil {
		return false
	}
	a := op.Acceptance{Task: t.id, Output: output, Results: ids}
	t.idleTimeouts = 0
	c.author(t, op.Draft{Kind: op.ComputeAccept, Args: a.Args(), About: a.Results})
	return true
}

// onAccepted closes a task whose accepted result is in the log. The first acceptance counts.
func (c *Compute) onAccepted(t *task, output []byte, out *step.Effects) {
	t.output = nil
	if t.closed {
		return
	}
	t.closed = true
	if !t.mine {
		return
	}
	c.commitDone(t)
	c.dirty = true
	sealed := t.space.log.Op(t.entry).Kind == op.Sealed
	if out == nil || sealed && t.request == 0 && t.commitOp.IsZero() { // a sealed log is replayed at the sign-in
		return
	}
	n := out.Note(step.NoteSettled)
	n.Op = t.id
	if !sealed {
		n.Data = output
	}
	if t.request != 0 {
		out.Reply(t.request, step.Shown, codec.Encode(map[string]any{"task": t.id[:], "output": output}))
	}
}

// onTimeout asks more workers, doubling their number each time until every candidate has been asked. When none is left,
// it waits for Tries timeouts and then denies the client's request. A quorum that forms even later is still accepted.
// Nobody is left to ask once a round is closed.
func (c *Compute) onTimeout(t *task, now step.Now, out *step.Effects) {
	t.deadline = now.Mono + c.cfg.Patience
	if t.round != nil && !t.round.closed {
		c.lowerWanted(t)
	}
	if t.commitRequest != 0 || t.locked() || c.tryAccept(t) || t.idleTimeouts >= c.cfg.Tries {
		return
	}
	all := t.space.offers.candidates(t.space.log, c.device, c.effective(t.space))
	left := false
	for _, d := range all {
		left = left || !t.winners[d]
	}
	if left && (t.round == nil || !t.round.closed) {
		x := op.Extension{Task: t.id, Workers: uint64(min(MaxWorkers, max(t.workers+1, min(2*t.workers, len(all)))))}
		c.author(t, op.Draft{Kind: op.ComputeExtend, Args: x.Args()})
		return
	}
	if t.idleTimeouts++; t.idleTimeouts == c.cfg.Tries && t.request != 0 {
		t.denyNoQuorum(out)
	}
}

// denyNoQuorum tells the waiting client that its task has no quorum. A round that closes after that brings no second
// denial.
func (t *task) denyNoQuorum(out *step.Effects) {
	why := "no quorum: every available worker was asked"
	if r := t.round; r != nil {
		if r.denied {
			return
		}
		if r.denied = true; r.closed {
			why = "no quorum: too few of the workers that committed revealed the same output"
		}
	}
	out.Reply(t.request, step.Denied, codec.Encode(map[string]any{"code": step.DenyNoQuorum, "why": why}))
}
