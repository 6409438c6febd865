package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// forgottenTasks lowers the limits of private tasks, one of which otherwise takes tens of thousands of tasks to reach.
// It covers TASK-2, I16.
func forgottenTasks() Scenario {
	s := taskBase("forgotten-tasks", "Requesters keep only two finished tasks, and workers queue one job. A forgotten task must not run again after a restart.", 2, 3)
	s.Nodes, s.Duration = 10, 16*time.Second
	s.Node.Limits = spec.NodeLimits{TasksKept: 2, TasksBusyWorkers: 2, TasksAssigned: 1}
	s.Faults = []Fault{{Spec: &fault.TabCrashSpec{
		Who: fault.Who{Groups: []string{"requesters"}}, When: between(12*time.Second, 16*time.Second),
		Restart: restart(100*time.Millisecond, 300*time.Millisecond),
	}}}
	return withTasks(s, &workload.Tasks{Workers: []string{"workers"}, Tasks: 48, Burst: 4})
}
