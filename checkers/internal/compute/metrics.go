package compute

import (
	"maps"
	"slices"
)

// taskCounts is what a run did with one kind of task, public or private.
type taskCounts struct {
	submitted     int // by honest requesters
	settled       int
	wrongAccepted int // whether or not the task's strategy allows it
	wrongStanding int
	taken         int // times that an honest worker started one for another host
	concurrent    int // of those, started while another job ran
	results       int // of honest workers
}

// addTaskMetrics adds the metrics that both kinds of task have. A name without "public" or "private" covers both, so that a
// bound on it cannot pass by looking at the wrong kind.
func (c *Checker) addTaskMetrics(public, private taskCounts) {
	c.Metric("tasks of honest requesters", float64(public.submitted+private.submitted), "")
	c.Metric("tasks settled", float64(public.settled+private.settled), "")
	c.Metric("wrong results accepted", float64(public.wrongAccepted+private.wrongAccepted), "")
	c.Metric("wrong acceptances", float64(public.wrongAccepted+private.wrongAccepted), "")
	c.Metric("wrong results standing", float64(public.wrongStanding+private.wrongStanding), "")
	c.Metric("tasks taken", float64(public.taken+private.taken), "")
	c.Metric("tasks taken beside another", float64(public.concurrent+private.concurrent), "")
	c.Metric("results by honest workers", float64(public.results+private.results), "")
	c.Metric("public tasks", float64(public.submitted), "")
	c.Metric("public tasks settled", float64(public.settled), "")
	c.private.reportCosts(public.settled, private.settled)
}

// countStart counts a private task that a worker starts for another host.
func (v *privateTasks) countStart(h *taskHost) {
	v.totals.taken++
	for _, id := range slices.Sorted(maps.Keys(h.jobs)) {
		if h.jobs[id].forOthers() {
			v.totals.concurrent++
			return
		}
	}
}
