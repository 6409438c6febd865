package tasks

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
)

// A task fails only for its own reason, and holds up no other task. A worker that reports a failed job does not say whose fault
// that is, and could not be believed if it did. So the requester decides that itself:
//
//   - It has checked the input of a job for a device, so a failure is the device's. That costs no retry, and the worker gets no
//     task for a while. If every device is broken, the task waits for its deadline.
//   - It cannot check a graph job without computing it, so a failure may be the task's. That costs a retry, and only this task
//     avoids the worker.

// hasValidInput reports whether every working device can compute the task. It checks again, since an earlier release may have
// stored the task.
func (t *task) hasValidInput() bool {
	return t.kernel.Check != nil && checkInput(t.kernel, &t.spec) == nil
}

// onDecline ends an attempt that its worker has declined.
func (ts *Tasks) onDecline(a *attempt, reason string) {
	a.worker.refusal = reason
	t := a.task
	costsRetry := reason == declineModel || a.question.Type != msgAssign
	switch {
	case reason == declineBusy:
		a.worker.retryAt = ts.now.Mono + timing.TaskBusy
	case reason == declineFailed && !t.hasValidInput():
		costsRetry = true
		t.avoid(a.worker, ts.now.Mono+timing.TaskDeclined)
		ts.suspectErasure(a)
	default:
		a.worker.retryAt = ts.now.Mono + timing.TaskDeclined
	}
	ts.fail(a, costsRetry)
}

// onOwnDecline ends an attempt that the node has failed to compute as its own referee.
func (ts *Tasks) onOwnDecline(a *attempt, reason string) {
	isDeviceBroken := reason == declineFailed && a.task.hasValidInput()
	if isDeviceBroken {
		ts.ownRetryAt = ts.now.Mono + timing.TaskDeclined
	}
	ts.suspectErasure(a)
	ts.fail(a, !isDeviceBroken)
}

// avoid keeps a task from a worker until some time.
func (t *task) avoid(w *worker, until time.Duration) {
	if t.avoided == nil {
		t.avoided = map[*worker]time.Duration{}
	}
	t.avoided[w] = until
}
