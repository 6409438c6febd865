package compute

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// taskParts names the distributions into which the time to settle is split.
func taskParts() []string {
	return []string{"task waiting time", "task transfer time", "task computing time", "task verification time"}
}

// countUnsettled says why each task without a time to settle has none. public lists the public tasks that are in effect,
// and accepted those with an acceptance.
func (c *Checker) countUnsettled(public []*model.Operation, accepted map[decode.Key]bool, v sim.View) {
	counted := map[*model.Request]bool{}
	for _, o := range public {
		r := c.History.RequestOf(o)
		counted[r] = true
		work := c.workOf(o)
		switch {
		case c.timed[o.ID]:
		case r == nil || accepted[o.ID]:
			c.missTask(work, delays.Unobserved)
		case c.deniedAt[r.RequestID] != 0 && r.FirstStatus != step.Denied:
			c.missTask(work, c.History.CauseAt(r.Host, delays.NoQuorum))
		case v.Up(r.Host) && !c.History.MayHaveLostDisk(r.Host, r.At): // the task outlives a restart
			c.missTask(work, c.History.CauseAt(r.Host, delays.Open))
		default:
			c.missTask(work, delays.HostDown)
		}
	}
	for _, t := range c.private.order {
		counted[t.request] = true
		if len(t.settlements) == 0 {
			c.missTask(t.work(), c.History.CauseAt(t.host, t.whyUnsettled()))
		}
	}
	for _, r := range c.History.Requests {
		submits := r.Kind == "submit_task" || r.Traits.RunsTask
		switch {
		case !submits, counted[r], c.timed[r.Op], r.FirstStatus == step.Shown:
		case r.FirstStatus == step.Accepted && !r.HostDown: // its operation is invalidated
			c.missTask(r.Work(), delays.Denied)
		default:
			c.missTask(r.Work(), c.History.WhyUnfinished(r))
		}
	}
}

// workOf identifies a public task in a measure of delay.
func (c *Checker) workOf(task *model.Operation) delays.Work {
	return model.TaskWork(task.ID, task.Host, task.At, c.History.RequestOf(task))
}

// work identifies a private task in a measure of delay.
func (t *task) work() delays.Work { return model.TaskWork(t.id, t.host, t.at, t.request) }

// missTask counts an unsettled task in all distributions of tasks.
func (c *Checker) missTask(work delays.Work, cause delays.Cause) {
	c.Miss("time to settle", work, cause)
	for _, name := range taskParts() {
		c.Miss(name, work, cause)
	}
}

func (t *task) whyUnsettled() delays.Cause {
	switch {
	case t.state == taskFailed && t.code == step.DenyDeadline && t.wasDownAtDeadline():
		return delays.HostDown
	case t.state == taskFailed:
		return model.CauseOfDenial(t.code)
	case t.forgotten:
		return delays.HostDown
	}
	return delays.Open
}

// wasDownAtDeadline reports whether the requester resumed the task only after its deadline.
func (t *task) wasDownAtDeadline() bool {
	if t.spec == nil {
		return t.interrupted
	}
	return t.forgotten || t.resumedAt >= t.at+time.Duration(t.spec.Deadline)*time.Millisecond
}
