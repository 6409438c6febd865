package tasks

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// request records what a task needs next. dispatch provides it, in order of priority.
func (ts *Tasks) request(t *task, workers int, referee bool) {
	t.wantsWorkers, t.wantsReferee = workers, referee
	if workers <= 0 && !referee {
		return
	}
	if ts.canDispatch = true; !t.isWaiting {
		t.isWaiting = true
		t.priority = ts.priorityOf(t)
		i, _ := slices.BinarySearchFunc(ts.waiting, t, byPriority)
		ts.waiting = slices.Insert(ts.waiting, i, t)
	}
}

// pool identifies the workers among which a task that has none yet, and names no devices, is drawn.
type pool struct {
	space *space
	kind  string
}

// dispatch gives the waiting tasks to the workers and referees that are available. A task waits while its user is
// signed out.
func (ts *Tasks) dispatch() {
	if !ts.canDispatch || len(ts.waiting) == 0 {
		return
	}
	ts.canDispatch = false
	ts.recallAbsent()
	ts.updateOrder()
	var exhausted []pool
	user := ts.user()
	ts.waiting = slices.DeleteFunc(ts.waiting, func(t *task) bool {
		p, fresh := pool{t.space, t.kernel.Kind}, len(t.attempts) == 0
		blocked := fresh && (slices.Contains(exhausted, p) || ts.crowded())
		isPaused := t.user != user || ts.now.Mono < t.pin.pauseUntil
		if !isPaused && !ts.isOverdue(t) && !blocked {
			ts.staff(t)
			takesAnyWorker := len(t.spec.Devices) == 0 && len(t.avoided) == 0 && !t.job.IsLarge
			if len(t.attempts) == 0 && t.wantsWorkers > 0 && takesAnyWorker {
				exhausted = append(exhausted, p)
			}
		}
		t.isWaiting = t.wantsWorkers > 0 || t.wantsReferee
		return !t.isWaiting
	})
}

// crowded reports whether so many workers have attempts, each over a link, that no further task may start.
func (ts *Tasks) crowded() bool {
	return !ts.cfg.Limits.Allows(limits.BusyWorkersLimit, ts.busyWorkers+1)
}

// staff starts as many of the attempts that a task needs as it can.
func (ts *Tasks) staff(t *task) {
	for t.wantsWorkers > 0 {
		w := ts.drawWorker(t)
		if w == nil {
			break
		}
		t.wantsWorkers--
		a := &attempt{task: t, worker: w, job: t.job, input: t.spec.Input}
		t.attempts = append(t.attempts, a)
		if t.spec.Verify == SpotCheck && ts.chance(*t.spec.Audit) {
			ts.launchWithProbe(a)
		} else {
			ts.launch(a, step.TaskAssigned)
		}
	}
	if t.wantsReferee {
		ts.refer(t)
	}
}

// refer gives a task, or its disputed step, to a validator or else to the node's own device.
func (ts *Tasks) refer(t *task) {
	validators := slices.DeleteFunc(ts.validatorsFor(t), func(w *worker) bool { return !ts.available(t, w) })
	a := &attempt{task: t, worker: ts.pick(validators), job: t.job, input: t.spec.Input}
	if a.worker == nil && !ts.prefersItself(t) {
		return
	}
	if d := t.dispute; d != nil {
		a.job, a.input = newJob(t.spec.Name, d.state, 0), d.state
	}
	t.referee, t.wantsReferee = a, false
	ts.launch(a, step.TaskReferred)
}

// prefersItself reports whether the node referees a task itself rather than wait for a validator, whose ruling would
// bind everybody. It waits only for one that is busy with this node's attempts.
func (ts *Tasks) prefersItself(t *task) bool {
	return ts.canRefereeItself(t) && !slices.ContainsFunc(ts.validatorsFor(t), func(w *worker) bool { return !ts.backsOff(t, w) })
}

// chance is true with a probability in per mille.
func (ts *Tasks) chance(p uint32) bool { return ts.rand().Uint32N(perMille) < p }
