package script

import (
	"bytes"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
)

// CountWork sums a measure's work for the record.
func CountWork(m delays.Measure) results.Delay {
	d := results.Delay{Checker: m.Checker, Name: m.Name, Asked: m.Finished, Finished: m.Finished}
	byCause := map[delays.Cause]int{}
	for _, x := range m.Misses {
		d.Asked += x.Count
		byCause[x.Cause] += x.Count
		switch {
		case x.Cause.Failed():
			d.Failed += x.Count
		case x.Cause.Late():
			d.Open += x.Count
		default:
			d.Excused += x.Count
		}
	}
	for _, cause := range slices.Sorted(maps.Keys(byCause)) {
		d.Causes = append(d.Causes, results.Count{Name: string(cause), N: uint64(byCause[cause])})
	}
	return d
}

// ExcuseExpectedFailures changes the cause of each failure that a step's reply names.
func (r *Run) ExcuseExpectedFailures(measures []delays.Measure) {
	byRequest := map[uint64]*client{}
	for _, c := range r.clients {
		if c.request != 0 {
			byRequest[c.request] = c
		}
	}
	for _, m := range measures {
		for i, x := range m.Misses {
			c := byRequest[x.Request]
			if c != nil && x.Cause.Failed() && r.failsAsExpected(c) {
				m.Misses[i].Cause = delays.Expected
			}
		}
	}
}

// failsAsExpected reports whether a step, or one that asks for the status of its task, names the failure that it ended in.
func (r *Run) failsAsExpected(c *client) bool {
	task := c.progress().Task
	return slices.ContainsFunc(r.clients, func(other *client) bool {
		follows := other.Do == taskStatus && len(task) > 0 && bytes.Contains(other.body, task)
		if other != c && !follows {
			return false
		}
		return slices.ContainsFunc(other.Reply, func(expected string) bool {
			return namesFailure(expected) && other.meets(expected, r.finalClient(other))
		})
	})
}

// namesFailure reports whether an expected reply is one by which work fails.
func namesFailure(expected string) bool {
	return slices.Contains([]string{failedReply, step.Denied.String(), string(step.DenyDeadline), string(step.DenyNoQuorum)}, expected)
}
