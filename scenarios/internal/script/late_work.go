package script

import (
	"bytes"
	"fmt"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/delays"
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
	byWork := map[delays.Work]*client{}
	for _, c := range r.clients {
		if c.request != 0 {
			byWork[delays.Work{Host: c.Host, Request: c.request}] = c
		}
	}
	for _, m := range measures {
		for i, x := range m.Misses {
			c := byWork[x.Work]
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

// findPercentile returns the measure of which a metric is a percentile. It returns an empty one for any other metric.
func findPercentile(measures []delays.Measure, metric string) (delays.Measure, int) {
	for _, m := range measures {
		for _, p := range []int{50, 90, 99, 100} {
			name := fmt.Sprintf("%s p%d", m.Name, p)
			if metric == name || metric == m.Checker+"/"+name {
				return m, p
			}
		}
	}
	return delays.Measure{}, 0
}

// lateViolation checks the upper bounds on a percentile with failed and open work ranked last, which the metric itself
// leaves out. It returns nil if they hold, or if there is no such work.
func (a *assertion) lateViolation(measures []delays.Measure, end results.Seconds) *results.Violation {
	m, p := findPercentile(measures, a.Metric)
	if m.Late() == 0 {
		return nil
	}
	m.Misses = slices.DeleteFunc(slices.Clone(m.Misses), func(x delays.Miss) bool { return !x.Cause.Late() })
	work := CountWork(m)
	took, finished := m.Percentile(p)
	for _, c := range comparisonsOf(&a.Assertion) {
		t, _ := parseThreshold(c.want)
		want, err := t.in("s")
		isUpperBound := c.operator == "below" || c.operator == "at_most"
		holds := finished && c.holdsFor(took.Seconds(), want)
		if err != nil || !isUpperBound || holds {
			continue
		}
		x := &results.Violation{Want: a.want(c), Got: "unfinished work", Gap: float64(m.Late()), At: end, Line: a.Line}
		x.What = fmt.Sprintf("%v does not hold: %s, where %s of %s count as too late (%s)",
			a, a.subject(), results.Integer(m.Late()), results.Integer(work.Asked), work.Why())
		if finished {
			x.Got = results.Amount(took.Seconds(), "s")
			x.Gap = took.Seconds() - want
		}
		return x
	}
	return nil
}
