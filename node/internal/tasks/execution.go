package tasks

import (
	"bytes"
	"errors"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// startJobs starts the next step of each queued job for which the host has room. The node's own jobs need no consent.
func (ts *Tasks) startJobs() {
	ts.awaitsOps = false
	for _, a := range slices.Clone(ts.queue) {
		if a.running || a.peer == 0 && ts.locked(a) {
			continue
		}
		if a.peer != 0 {
			if reason := ts.refusal(a); reason != "" {
				ts.decline(a, reason)
				continue
			}
			if a.input != nil || ts.isAbandoned(a) || ts.running >= ts.cfg.Compute.Slots(a.space.log) || !ts.rested(a.space.own) {
				continue
			}
		}
		if !ts.openOperand(a) {
			continue
		}
		if _, local := ts.kernel(a.job.Name); local {
			ts.runLocally(a)
		} else {
			ts.runOnDevice(a)
		}
	}
}

func (ts *Tasks) noteStarted(a *assignment) {
	n := ts.note(step.TaskStarted, a.space.log.ID)
	n.Peer, n.N, n.Data = a.peer, int64(a.id), []byte(a.job.Name)
}

// runOnDevice runs a job's next step, or first fetches its model.
func (ts *Tasks) runOnDevice(a *assignment) {
	if ts.jobs == nil {
		ts.jobs = map[uint64]*assignment{}
	}
	id := ts.nextID()
	ts.jobs[id], a.running = a, true
	a.begun = true
	if a.peer != 0 {
		ts.private++
		ts.Started()
	}
	model, missing := ts.cfg.Compute.Model(a.job.Name, ts.out)
	ts.noteStarted(a)
	if a.fetching = missing != nil; a.fetching {
		ts.out.Run(id, step.Fetch, missing)
		return
	}
	run := ts.out.Run(id, a.job.Name, a.states[len(a.states)-1])
	run.Model = model
	run.Large, run.Operand, run.OperandHash = a.job.IsLarge, a.operand.Data(), a.job.Operand
}

// runLocally computes a job from the replica, within the step. Its length is the CPU time that it charges.
func (ts *Tasks) runLocally(a *assignment) {
	if a.channel != nil && !bytes.Equal(ts.cfg.Local.Epochs(a.states[0]), a.channel.Epochs) {
		ts.decline(a, declineKeys) // the requester has not shown that it may read what it asks for
		return
	}
	before := ts.out.Cost
	output, err := ts.cfg.Local.Do(a.space.log, a.job.Name, a.states[0])
	if errors.Is(err, ErrNotYet) {
		ts.awaitsOps = true
		return
	}
	ts.noteStarted(a)
	if a.peer != 0 {
		ts.idleSince, ts.lastBusy = ts.now.Mono+ts.out.Cost, ts.out.Cost-before
	}
	ts.stepDone(a, output, err == nil)
}

// JobDone takes the result of a job that this layer started.
func (ts *Tasks) JobDone(in *step.JobDone) {
	a := ts.jobs[in.ID]
	if a == nil {
		return
	}
	delete(ts.jobs, in.ID)
	a.running, ts.dirty = false, true
	if a.peer != 0 {
		ts.private--
		ts.Finished()
		ts.cfg.Compute.Wake()
	}
	hasModel := a.fetching && ts.cfg.Compute.StoreModel(a.job.Name, in.Out, ts.out)
	switch {
	case hasModel || !slices.Contains(ts.queue, a):
	case a.fetching:
		ts.decline(a, declineModel)
	case a.peer != 0 && ts.cfg.Compute.Slots(a.space.log) == 0:
		ts.decline(a, declineConsent)
	default:
		ts.stepDone(a, in.Out, in.Err == "")
	}
}

// stepDone records the outcome of a step, and answers after the last one.
func (ts *Tasks) stepDone(a *assignment, output []byte, ok bool) {
	if !ok || len(output) > MaxBytes || a.job.Steps > 0 && uint32(len(output)) > a.job.Size {
		ts.decline(a, declineFailed)
		return
	}
	if a.states = append(a.states, output); uint32(len(a.states)) <= a.job.Steps {
		return
	}
	ts.queue = without(ts.queue, a)
	ts.signResult(a, output)
	if a.peer == 0 {
		if own := ts.attempts[a.id]; own != nil {
			own.claim = a.result.Claim
			ts.onOutput(own, output)
		}
		return
	}
	ts.reply(a, *a.result)
	ts.keepAnswered(a)
}

// signResult signs the output, and for a job of many steps a commitment to every state.
func (ts *Tasks) signResult(a *assignment, output []byte) {
	c := &claim{Job: a.job, Device: ts.device(), Output: ts.hashOf(output), Size: uint32(len(output))}
	a.result = &message{Type: msgResult, Claim: c, Data: inline(output)}
	if steps := a.job.Steps; steps > 0 {
		leaves := make([]hash, steps)
		for i := range leaves {
			leaves[i] = ts.hashOf(a.states[i+1])
		}
		a.tree = newTree(leaves)
		c.Root, a.result.Proof = a.tree[1], a.tree.proof(leafOf(steps, steps))
	}
	c.Sig = ts.sign(ts.cfg.Host.DeviceKey(), ts.claimText(a.space, *c))
}

// keepAnswered keeps a finished job within the limits. Those that were answered in one message go first, since their
// requesters rarely come back.
func (ts *Tasks) keepAnswered(a *assignment) {
	ts.answered = append(ts.answered, a)
	for len(ts.answered) > maxAnswered || memoryOf(ts.answered) > maxMemory {
		i := slices.IndexFunc(ts.answered, func(a *assignment) bool { return !a.result.Claim.needsRelease() })
		i = max(i, 0)
		ts.dropHeldOutput(ts.answered[i])
		ts.answered = slices.Delete(ts.answered, i, i+1)
	}
}

// needsRelease reports whether the worker holds enough for a job that the requester should say when it is done with it.
func (c *claim) needsRelease() bool {
	return c.Job.Steps > 0 || c.Size > chunkSize || c.Job.Size > chunkSize
}
