package compute

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	// criticalBoost is what a task's priority gains while its task of Goals is on a critical path.
	criticalBoost = 10
	// maxLinkedStarts is how many starts a run checks.
	maxLinkedStarts = 1024
)

// linkedStart is the first attempt of a task that is linked to Goals, or that is given out while a linked one waits.
type linkedStart struct {
	attempt *attempt
	waiting []*task // of its class, without an attempt
	state   moment
	at      report.Violation
}

func (t *task) isLinked() bool {
	return t.inquiry != nil && len(t.inquiry.spec.ForTask) == len(apps.ID{})
}

// recordLinkedStart is called for each attempt, before that is added to its task.
func (v *privateTasks) recordLinkedStart(e *sim.Event, h *taskHost, a *attempt) {
	t := a.task
	class, ok := t.class()
	if !ok || len(t.attempts) > 0 || len(v.inquiries) == 0 {
		return
	}
	waiting := slices.DeleteFunc(h.openTasks(), func(other *task) bool {
		c, _ := other.class()
		return !other.queued || c != class || other.deadline() <= a.at+slack
	})
	switch {
	case !t.isLinked() && !slices.ContainsFunc(waiting, (*task).isLinked):
	case len(v.starts) == maxLinkedStarts:
		v.unsampled++
	default:
		v.starts = append(v.starts, linkedStart{a, waiting, v.capture(t.host, t.space.ID), t.violation(a.at).Event(e.ID())})
	}
}

// checkLinkedStarts checks each start against the goals that its requester had at that moment.
func (v *privateTasks) checkLinkedStarts() {
	p, builder := v.p.criticalFirst, sceneBuilder{History: v.History}
	p.SkipN(skipSampled, v.unsampled)
	for _, x := range v.starts {
		s, skip := builder.sceneOf(x.state)
		if skip != "" {
			p.Skip(skip)
			continue
		}
		p.Check()
		a, t := x.attempt, x.attempt.task
		priority := v.priorityIn(s, t)
		if a.job.name != "" && a.priority != priority {
			p.Fail(x.at.Want("%d", priority).Got("%d", a.priority), "host %d gave task %s to host %d with the wrong priority", t.host, t, a.peer)
			continue
		}
		i := slices.IndexFunc(x.waiting, func(other *task) bool { return v.priorityIn(s, other) > priority })
		if i >= 0 {
			p.Fail(x.at, "host %d gave out task %s of priority %d while task %s of priority %d waited; a critical path adds %d",
				t.host, t, priority, x.waiting[i], v.priorityIn(s, x.waiting[i]), criticalBoost)
		}
	}
}

// criticalKey names the answer of apps.App.Critical in the cache of a graph.
type criticalKey struct {
	task  apps.ID
	today int64
}

// priorityIn returns the priority that a task has in a scene.
func (v *privateTasks) priorityIn(s *apps.Scene, t *task) int {
	if !t.isLinked() {
		return t.spec.Priority
	}
	key := criticalKey{task: apps.ID(t.spec.ForTask)}
	if t.spec.Today != nil {
		key.today = *t.spec.Today
	}
	critical, known := s.Graph.Rendered[key].(bool)
	if !known {
		critical = v.catalog.Critical(s, key.task, key.today)
		s.Graph.Rendered[key] = critical
	}
	if critical {
		return t.spec.Priority + criticalBoost
	}
	return t.spec.Priority
}
