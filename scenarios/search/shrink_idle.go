package search

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// leastIdleTime is the length below which idle time is left to the other reductions.
const leastIdleTime = 30 * time.Second

// shorterTails returns the plan without its tail, and with a shorter one.
func shorterTails(p *scenarios.PlanFile) (list []*scenarios.PlanFile) {
	if p.Scenario.Tail == 0 {
		return nil
	}
	for _, tail := range []time.Duration{0, (p.Scenario.Tail * 3 / 4).Truncate(leastIdleTime)} {
		q := *p
		q.Scenario.Tail = tail
		list = append(list, withEarliestEnd(&q))
	}
	return list
}

// shorterIdleTimes returns plans in which one long time between two scheduled events is shorter, and the rest keep their distances.
func shorterIdleTimes(p *scenarios.PlanFile) (list []*scenarios.PlanFile) {
	var events []time.Duration
	rescheduled(p, func(at time.Duration) time.Duration {
		events = append(events, at)
		return at
	})
	slices.Sort(events)
	for i := 1; i < len(events); i++ {
		begin, end := events[i-1], events[i]
		if end-begin < leastIdleTime {
			continue
		}
		for _, kept := range []time.Duration{time.Second, (end - begin) / 16, (end - begin) / 2} {
			list = append(list, withoutPeriod(p, begin+kept.Truncate(time.Second), end))
		}
	}
	return list
}

// withoutPeriod cuts a period in which nothing is scheduled out of a plan.
func withoutPeriod(p *scenarios.PlanFile, begin, end time.Duration) *scenarios.PlanFile {
	advance := func(at time.Duration) time.Duration { return max(min(at, begin), at-(end-begin)) }
	q := rescheduled(p, advance)
	if q == nil {
		return nil
	}
	q.Plan.End = advance(p.Plan.End)
	q.Plan.Samples = nil
	for _, at := range p.Plan.Samples {
		q.Plan.Samples = append(q.Plan.Samples, advance(at))
	}
	q.Plan.Samples = slices.Compact(q.Plan.Samples)
	return q
}

// rescheduled moves a plan's requests, windows and publications, and the start of its quiescent period. It does not pass
// later times to move. It returns nil if a script is malformed.
func rescheduled(p *scenarios.PlanFile, move func(time.Duration) time.Duration) *scenarios.PlanFile {
	q := *p
	q.Plan.Calm = move(p.Plan.Calm)
	moveAny := func(at time.Duration) time.Duration {
		if at > p.Plan.Calm {
			return at - p.Plan.Calm + q.Plan.Calm
		}
		return move(at)
	}
	scripts, err := workload.Reschedule(p.Plan.Scripts, moveAny)
	if err != nil {
		return nil
	}
	q.Plan.Scripts = scripts
	q.Plan.Faults = fault.Reschedule(p.Plan.Faults, moveAny)
	if p.Scenario.Rollout != nil {
		r := *p.Scenario.Rollout
		r.Publish = slices.Clone(r.Publish)
		for i := range r.Publish {
			r.Publish[i].At = moveAny(r.Publish[i].At)
		}
		q.Scenario.Rollout = &r
	}
	return &q
}
