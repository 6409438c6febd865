package compute

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// maxCommitments limits the workers that a task with commit-reveal asks at first, and the commitments that its close
// names, so that the close fits into an operation.
const maxCommitments = 1024

// round is the state of a task with commit-reveal. Workers commit to their outputs, the requester closes the round by
// naming the commitments that count, and only then do those workers reveal.
//
// A task has a single round. Once an output is public anybody can copy it, the right one as well as a wrong one, so no
// later vote would be worth anything. All retries therefore precede the close, and the close has spare commitments to
// make up for workers that lie or never reveal.
type round struct {
	commitments []uint32 // entries: on a worker its own, on the requester everybody's
	closed      bool     // a close is in the log
	named       []op.ID  // the commitments that count, ascending

	// On a worker.
	closeID  op.ID
	revealed bool // its reveal is in the log

	// On the requester.
	wanted int  // commitments that it waits for before it closes
	denied bool // the client has been told that there is no quorum
}

// safeCommitments is how many commitments hold an honest quorum if fewer than a quorum of the workers are faulty. A
// correct result rests on the same assumption.
func safeCommitments(quorum int) int { return 2*quorum - 1 }

// taskOf decodes a valid task, with or without commit-reveal, that this node's release knows.
func (c *Compute) taskOf(o *op.Operation) (op.Task, bool) {
	if o.Kind != op.ComputeTask && (o.Kind != op.ComputeBlindTask || !o.Knows(c.cfg.Schema)) {
		return op.Task{}, false
	}
	a, ok := op.TaskOf(o.Args)
	return a, ok && validTask(&a)
}

// newRound returns the round of a task, or nil if the task has no commit-reveal.
func newRound(task *op.Operation) *round {
	if task.Kind != op.ComputeBlindTask {
		return nil
	}
	a, _ := op.TaskOf(task.Args)
	return &round{wanted: int(a.Workers)}
}

// onRoundOp handles an applied commitment, close or reveal.
func (c *Compute) onRoundOp(p *spaceState, e *journal.Entry) {
	o := e.Op
	find := func(id op.ID, wellFormed bool) *task {
		if t := p.tasks[id]; wellFormed && t != nil && t.round != nil && o.Knows(c.cfg.Schema) && p.log.Before(t.entry, e.Index) {
			return t
		}
		return nil
	}
	switch o.Kind {
	case op.ComputeCommitment:
		a, ok := op.CommitmentOf(o.Args)
		if t := find(a.Task, ok); t != nil {
			c.onCommitment(t, e)
		}
	case op.ComputeClose:
		a, ok := op.ClosingOf(o.Args)
		if t := find(a.Task, ok); t != nil && p.log.Entries[t.entry].Op.Device == o.Device {
			c.onClose(t, o.ID, a.Commitments)
		}
	case op.ComputeReveal:
		a, ok := op.RevealOf(o.Args)
		if t := find(a.Task, ok); t != nil {
			t.round.revealed = t.round.revealed || o.Device == c.device
			c.onResult(t, e)
		}
	}
}

// onCommitment records a commitment for an own task, or this worker's own.
func (c *Compute) onCommitment(t *task, e *journal.Entry) {
	switch {
	case t.mine && !t.closed:
		t.round.commitments = append(t.round.commitments, e.Index)
		t.dirty, c.dirty = true, true
	case !t.mine && e.Op.Device == c.device:
		t.round.commitments = append(t.round.commitments, e.Index)
		if e.Op.ID == t.commitOp { // otherwise it is one that the disk had lost, and a reveal may be in flight
			c.commitDone(t)
		}
		c.queueReveal(t)
	}
}

// onClose handles a close by the task's requester. It counts even if it is invalidated, because workers may have
// revealed before they knew. A requester whose disk lost its close may have signed another; then only the commitments
// that both name precede every reveal.
func (c *Compute) onClose(t *task, id op.ID, named []op.ID) {
	r := t.round
	if t.mine {
		c.commitDone(t)
		t.idleTimeouts, t.dirty, c.dirty = 0, true, true // the workers get time to reveal
	}
	if r.closed {
		r.named = slices.DeleteFunc(r.named, func(id op.ID) bool { return !containsID(named, id) })
		return
	}
	r.closed, r.closeID, r.named = true, id, named
	if !t.mine {
		c.queueReveal(t)
	}
}

func containsID(ascending []op.ID, id op.ID) bool {
	_, found := slices.BinarySearchFunc(ascending, id, op.ID.Compare)
	return found
}

// countedCommitment returns the commitment of a device that the close names, or nil.
func (t *task) countedCommitment(device op.Key) *journal.Entry {
	for _, i := range t.round.commitments {
		if e := t.space.entry(i); e.Op.Device == device && containsID(t.round.named, e.Op.ID) {
			return e
		}
	}
	return nil
}

// opens reports whether a device's reveal opens a commitment, which may be nil.
func opens(reveal *op.Reveal, device op.Key, commitment *journal.Entry) bool {
	if commitment == nil {
		return false
	}
	a, _ := op.CommitmentOf(commitment.Op.Args)
	return a.Digest == reveal.Digest(device)
}
