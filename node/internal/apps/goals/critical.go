package goals

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// IsTask reports whether an element is a live task.
func IsTask(s *kit.Space, e op.Element) bool { return s.TypeOf(e) == taskType }

// Critical returns a function that reports whether a task is on a critical path of its goal: it is open, and has no slack in the
// goal's timeline from a day on. The function does not follow later changes of the space.
func Critical(s *kit.Space, today int64) func(task op.Element) bool {
	c := readPlan(s).schedule(today)
	latest := map[op.Element][]int64{} // by goal
	return func(e op.Element) bool {
		i, live := c.Index[e]
		if !live || !c.tasks[i].open() || c.tasks[i].goal == (op.Element{}) {
			return false
		}
		goal := c.tasks[i].goal
		if latest[goal] == nil {
			latest[goal] = c.latestFinish(c.open(c.parts[goal]))
		}
		return latest[goal][i] == c.finish[i]
	}
}
