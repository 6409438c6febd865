package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// graphAnalyses has requesters who write in private rooms, and who crash while their analyses run.
// It covers TASK-3, TASK-4, SEC-3.
func graphAnalyses() Scenario {
	s := taskBase("graph-analyses", "Workers search, group and rank the graph while users change it. "+
		"Results must equal gonum's despite a cheater and crashes, and private rooms must stay out of the inputs.", 2, 4)
	s.Nodes, s.Duration = 12, 20*time.Second
	s = withGroups(s, validatorGroup(1), byzantineWorkers("cheaters", 1, &byzantine.Cheater{After: 2}))
	s.Work = []Work{
		{Spec: &workload.Apps{Groups: []string{"owners", "requesters"}, Apps: []string{"goals", "hub"}, Operations: 90}},
		{Spec: &workload.Apps{Groups: []string{"requesters"}, Apps: []string{"messenger"}, Operations: 30}},
	}
	s.Faults = []Fault{{Spec: &fault.TabCrashSpec{
		Who:  fault.Who{Groups: []string{"requesters"}},
		When: between(10*time.Second, 17*time.Second), Restart: restart(200*time.Millisecond, 500*time.Millisecond),
	}}}
	return withTasks(s, &workload.Tasks{
		Workers: []string{"workers", "cheaters"}, Validators: []string{"validators"}, Tasks: 72, Burst: 3, Kernels: workload.Analyses(),
		Verify: []string{"quorum", "adaptive", "spot-check", "validator", "bisection"}, Linked: 0.2,
	})
}

// criticalPathFirst has bursts of more tasks than two workers take at once.
// It covers NODE-6.
func criticalPathFirst() Scenario {
	s := taskBase("critical-path-first", "Compute tasks for a goal's critical path go first. "+
		"Users change the estimates, and with them that path, while the tasks wait for workers.", 1, 2)
	s.Nodes, s.Duration = 8, 16*time.Second
	s.Work = []Work{{Spec: &workload.Apps{Groups: []string{"owners", "requesters"}, Apps: []string{"goals"}, Operations: 50}}}
	return withTasks(s, &workload.Tasks{
		Workers: []string{"workers"}, Tasks: 120, Burst: 40, Kernels: []string{gpu.PrefixSum}, Priorities: []int{0, 4, 9}, Linked: 0.7,
	})
}
