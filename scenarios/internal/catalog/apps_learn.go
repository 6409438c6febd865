package catalog

import "github.com/lifegraph-os/lgos-sim/scenarios/workload"

func learnDay() Scenario {
	s := appDay("learn-day", "Teachers build and grade courses that learners follow. Nobody can forge another's progress or a grade.", "learn", 90)
	s.Work[0].Spec.(*workload.Apps).Agents = false
	return s
}
