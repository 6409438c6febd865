package goals

import (
	"maps"
	"math"
	"slices"
)

// schedule gives each open task its earliest start and finish. Both are 0 for a task that is done.
type schedule struct {
	*plan
	today         int64
	start, finish []int64
}

// schedule is the forward pass of the critical path method.
func (p *plan) schedule(today int64) *schedule {
	c := &schedule{p, today, make([]int64, len(p.tasks)), make([]int64, len(p.tasks))}
	for _, i := range p.open(p.Order) {
		c.start[i] = max(c.end(p.Needs[i]), p.tasks[i].notBefore)
		c.finish[i] = c.start[i] + p.tasks[i].left()
	}
	return c
}

// end returns the day on which some tasks are all done, at least today.
func (c *schedule) end(some []int) int64 {
	end := c.today
	for _, i := range some {
		end = max(end, c.finish[i])
	}
	return end
}

// criticalPath returns the chain of open tasks that decides when some tasks end. Among equals it takes the oldest task.
func (c *schedule) criticalPath(some []int) (path []int) {
	for day := c.end(some); ; {
		at := slices.IndexFunc(some, func(i int) bool { return c.tasks[i].open() && c.finish[i] == day })
		if at < 0 {
			slices.Reverse(path)
			return path
		}
		i := some[at]
		path, some, day = append(path, i), c.Needs[i], c.start[i]
	}
}

// latestFinish is the backward pass: the last day on which each task can finish without delaying the end of some tasks.
func (c *schedule) latestFinish(some []int) []int64 {
	latest, end := slices.Repeat([]int64{math.MaxInt64}, len(c.tasks)), c.end(some)
	for _, i := range some {
		latest[i] = end
	}
	for _, i := range slices.Backward(c.open(c.Order)) {
		for _, needed := range c.Needs[i] {
			latest[needed] = min(latest[needed], latest[i]-c.tasks[i].left())
		}
	}
	return latest
}

// period is a span of days in which the same number of tasks run.
type period struct {
	Start  int64 `cbor:"start"`
	Finish int64 `cbor:"finish"`
	Tasks  int64 `cbor:"tasks"`
}

// load returns the longest periods in which a constant, positive number of some open tasks run.
func (c *schedule) load(open []int) (periods []period) {
	change := map[int64]int64{}
	for _, i := range open {
		change[c.start[i]]++
		change[c.finish[i]]--
	}
	var current period
	for _, day := range slices.Sorted(maps.Keys(change)) {
		if change[day] == 0 {
			continue
		}
		if current.Finish = day; current.Tasks > 0 {
			periods = append(periods, current)
		}
		current = period{Start: day, Tasks: current.Tasks + change[day]}
	}
	return periods
}
