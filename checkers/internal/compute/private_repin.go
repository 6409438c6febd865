package compute

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// repin is a new start of a graph task, at the heads that its requester had then.
type repin struct {
	at      time.Duration
	life    uint32
	applied model.Applied
}

// onRepinned checks that an erasure explains a task's new version, and starts a round with the old deadline.
func (v *privateTasks) onRepinned(e *sim.Event, h *taskHost, t *task) {
	now := e.Key.At
	v.p.graphVersion.Check()
	if !v.History.MayHaveErasedSince(t.host, t.space, t.at) {
		v.p.graphVersion.Fail(t.violation(now).Event(e.ID()), "host %d moved task %s to another version, although it had erased nothing", t.host, t)
	}
	v.rates.endRound(t, false)
	for _, a := range t.attempts[t.first:] {
		if a.role != step.TaskProbed {
			a.cancelled = true
			v.closeAttempt(h, a, now)
		}
	}
	t.taskRound = taskRound{began: t.began, activeAt: now, first: len(t.attempts), interrupted: t.interrupted, sampled: t.sampled}
	t.repin = &repin{at: now, life: e.Life, applied: v.History.AppliedBy(t.host, t.space.ID)}
}
