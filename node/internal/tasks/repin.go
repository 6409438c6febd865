package tasks

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Nobody can compute a graph job once text of its version has been erased. Unless the client asked for that version, the task
// then starts again at the current heads. The new input is not stored: a restart forgets a task that is older than an erasure.

// pin is the state of a version that the requester chose itself, in a space that can erase text. Otherwise it is zero.
type pin struct {
	outdatedAt erasureLimit
	hasFailed  bool          // some host could not compute the job
	pauseUntil time.Duration // no host is asked before this time
}

// suspectErasure notes that an attempt's job has failed. Its worker may have a checkpoint that is still on its way here,
// so the task must not spend all its retries at once.
func (ts *Tasks) suspectErasure(a *attempt) {
	if p := &a.task.pin; p.outdatedAt != 0 && a.known == nil {
		p.hasFailed = true
		p.pauseUntil = ts.now.Mono + timing.TaskBusy
	}
}

// repinIfErased moves a task past the erasures since it was pinned. Attempts that may yet succeed are left alone.
func (ts *Tasks) repinIfErased(t *task) {
	log := t.space.log
	maySucceed := len(t.attempts) > 0 && !t.pin.hasFailed
	if maySucceed || !ts.mayQuoteErased(log, t.pin.outdatedAt) || t.user != ts.user() {
		return
	}
	input, err := ts.cfg.Local.Repin(log, t.spec.Name, t.spec.Input)
	if err != nil { // the space has outgrown the limits of a job, which leaves only the old version
		t.pin = pin{}
		return
	}
	ts.dropAttempts(t)
	t.spec.Input = input
	t.job = newJob(t.spec.Name, input, t.spec.Steps)
	t.epochs = ts.cfg.Local.Epochs(input)
	t.pin = pin{outdatedAt: ts.nextErasure(log)}
	t.failures = 0
	t.tried = nil
	ts.note(step.TaskRepinned, t.id)
}
