package tasks

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/wait"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// TaskWaits returns what holds back one of the node's own tasks: its open attempts, and the lack of further workers.
func (ts *Tasks) TaskWaits(id ID) (waits []wait.Wait) {
	t := ts.tasks[id]
	if t == nil || !t.isOpen() {
		return nil
	}
	for _, a := range append(slices.Clone(t.attempts), t.referee) {
		switch {
		case a == nil:
		case a.worker == nil:
			waits = append(waits, ts.JobWaits(0, a.id)...)
		case a.question != nil:
			peer, next := a.worker.terms.Addr, step.WaitQuery{Work: step.WorkTask, Request: a.id}
			answer := wait.Wait{Reason: wait.WorkerAnswer, Peer: peer, Detail: a.question.Type, Next: next}
			waits = append(waits, cmp.Or(ts.cfg.Overlay.ReachWait(peer, t.space.log.ID), answer))
		}
	}
	if t.wantsWorkers > 0 || t.wantsReferee {
		waits = append(waits, ts.staffWaits(t)...)
	}
	return waits
}

// staffWaits returns why dispatch gives a task to no further worker.
func (ts *Tasks) staffWaits(t *task) (waits []wait.Wait) {
	switch {
	case t.user != ts.user():
		return wait.Wait{Reason: wait.SignedOut}.List()
	case len(t.attempts) == 0 && ts.busyWorkers >= ts.cfg.Limits.Of(limits.BusyWorkersLimit):
		return wait.Wait{Reason: wait.BusyWorkers}.List()
	}
	isAnyAvailable := false
	for _, w := range ts.candidates(t) {
		isAnyAvailable = isAnyAvailable || ts.available(t, w)
		waits = append(waits, ts.workerWait(t, w).List()...)
	}
	if len(waits) == 0 && !isAnyAvailable {
		return wait.Wait{Reason: wait.NoWorker}.List()
	}
	return waits
}

// candidates returns the workers and the validators that could take what a task needs, whatever their load and their back-off.
func (ts *Tasks) candidates(t *task) (workers []*worker) {
	if t.space.directory == nil {
		return nil
	}
	for _, o := range t.space.owners {
		for _, w := range o.devices {
			suits := len(t.spec.Devices) == 0 || slices.Contains(t.spec.Devices, w.terms.Profile)
			isWanted := t.wantsWorkers > 0 && suits && !t.involves(o)
			if ts.validates(t.space, w) {
				isWanted = t.wantsReferee
			}
			if isWanted && ts.capable(t, w) {
				workers = append(workers, w)
			}
		}
	}
	return workers
}

// workerWait returns why a worker is not available for a task, or none.
func (ts *Tasks) workerWait(t *task, w *worker) wait.Wait {
	peer := w.terms.Addr
	switch {
	case ts.available(t, w):
		return wait.Wait{}
	case !ts.backsOff(t, w):
		return wait.Wait{Reason: wait.WorkerLoad, Peer: peer}
	case ts.now.Mono < t.avoided[w]:
		return wait.Wait{Reason: wait.JobFailed, Peer: peer}
	case w.silent:
		return wait.Wait{Reason: wait.LeaseExpired, Peer: peer}
	case w.refusal == declineFailed:
		return wait.Wait{Reason: wait.JobFailed, Peer: peer}
	case w.refusal != "":
		return wait.Wait{Reason: wait.WorkerDeclined, Peer: peer, Detail: w.refusal}
	}
	return wait.Wait{Reason: wait.WorkerRejected, Peer: peer}
}

// JobWaits returns what holds back the job of a requester's attempt. The peer is 0 for the node's own.
func (ts *Tasks) JobWaits(peer step.Addr, attempt uint64) []wait.Wait {
	isIt := func(a *assignment) bool { return a != nil && a.peer == peer && a.id == attempt }
	if slices.ContainsFunc(ts.held, func(h heldMessage) bool { return isIt(h.assignment) }) {
		return wait.Wait{Reason: wait.SendCredit, Peer: peer}.List()
	}
	i := slices.IndexFunc(ts.queue, isIt)
	if i < 0 {
		return nil
	}
	return ts.jobWait(ts.queue[i]).List()
}

func (ts *Tasks) jobWait(a *assignment) wait.Wait {
	_, isLocal := ts.kernel(a.job.Name)
	switch {
	case a.running && a.fetching:
		return wait.Wait{Reason: wait.ModelDownload}
	case a.running:
		return wait.Wait{Reason: wait.Job}
	case a.peer == 0 && ts.locked(a):
		return wait.Wait{Reason: wait.SignedOut}
	case a.peer != 0 && (a.input != nil || a.operand != nil && !a.operand.IsComplete()):
		return wait.Wait{Reason: wait.JobInput, Peer: a.peer}
	case a.peer != 0 && ts.running >= ts.cfg.Compute.Slots(a.space.log):
		return wait.Wait{Reason: wait.JobSlots}
	case isLocal && ts.awaitsOps:
		return wait.Wait{Reason: wait.JobVersion}
	case a.peer != 0 && a.space.own != nil && a.space.own.Share > 0 && a.space.own.Share < 100:
		return wait.Wait{Reason: wait.JobShare}
	}
	return wait.Wait{}
}
