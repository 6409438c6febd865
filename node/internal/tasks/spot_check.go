package tasks

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// maxKnown is the number of known answers that a requester keeps for a space.
const maxKnown = 256

// knownAnswer is a job that a referee has computed. It can test each worker once, so one ruling pays for many checks.
type knownAnswer struct {
	ruling *attempt
	seenBy map[*owner]bool
}

// remember keeps a ruling as a known answer, which the task's workers have seen, those that failed it too.
func (d *directory) remember(ruling *attempt) {
	k := &knownAnswer{ruling: ruling, seenBy: map[*owner]bool{}}
	for _, a := range ruling.task.attempts {
		k.seenBy[a.worker.owner] = true
	}
	for _, failed := range ruling.task.tried {
		k.seenBy[failed] = true
	}
	if d.known = append(d.known, k); len(d.known) > maxKnown {
		d.known = slices.Delete(d.known, 0, 1)
	}
}

// launchWithProbe starts an attempt together with a job of the same sort whose answer is known, in random order. If the
// worker has seen all such jobs, the referee checks the attempt itself, which yields a new known answer.
func (ts *Tasks) launchWithProbe(a *attempt) {
	t, o := a.task, a.worker.owner
	i := slices.IndexFunc(t.space.known, func(k *knownAnswer) bool {
		if k.ruling.task.operand != t.operand || k.ruling.job.IsLarge != t.job.IsLarge { // the worker might not take it, and would notice
			return false
		}
		return !k.seenBy[o] && k.ruling.job.Name == t.job.Name && k.ruling.job.Steps == t.job.Steps && k.ruling.task.user == t.user
	})
	if i < 0 {
		a.audited = true
		ts.launch(a, step.TaskAssigned)
		return
	}
	k := t.space.known[i]
	k.seenBy[o] = true
	probe := &attempt{task: t, worker: a.worker, job: k.ruling.job, input: k.ruling.input, known: k}
	if ts.chance(perMille / 2) {
		ts.launch(probe, step.TaskProbed)
		ts.launch(a, step.TaskAssigned)
	} else {
		ts.launch(a, step.TaskAssigned)
		ts.launch(probe, step.TaskProbed)
	}
}

// markProbe compares a worker's answer with the known one.
func (ts *Tasks) markProbe(a *attempt) {
	if a.task.lacksOperand() { // it has been removed since the task ended, and a comparison may need it
		return
	}
	if ruling := a.known.ruling; !ruling.task.agree(a.output, ruling.output) {
		ts.accuse(a, ruling, evidence{})
	}
}
