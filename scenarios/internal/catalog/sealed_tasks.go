package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// sealedTasks has inputs of one message and of several chunks, and a cheater, so that evidence is sealed too.
// It covers TASK-1, TASK-3, SEC-1, I22.
func sealedTasks() Scenario {
	s := taskBase("sealed-tasks", "Private and public tasks run in a sealed space while workers are removed. Only members may get an input or an output, and no disk, beacon or note may hold one.", 2, 4)
	s.Nodes, s.Duration = 18, 24*time.Second
	s.Charters = []Charter{{Space: s.Spaces[0], Sealed: "shared"}}
	s = withGroups(s, validatorGroup(1), byzantineWorkers("cheaters", 1, &byzantine.Cheater{After: 2}),
		Group{Name: "dismissed", Count: 2, Role: "member", Device: "phone"}, Group{Name: "strangers", Count: 2})
	kernels := []string{gpu.PrefixSum, gpu.Classify}
	s.Work = []Work{
		{Spec: &workload.Compute{Lenders: []string{"workers", "dismissed"}, Givers: []string{"requesters"}, Tasks: 8, Kernels: kernels, Canaries: true}},
		{Spec: &workload.Compute{Lenders: []string{"workers"}, Givers: []string{"owners"}, Tasks: 4, Kernels: kernels, Canaries: true, CommitReveal: true}},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"dismissed"}, Changes: 3, Revoke: 1}},
	}
	s.Faults = []Fault{{Spec: &fault.TabCrashSpec{
		Who:  fault.Who{Groups: []string{"requesters", "workers"}},
		When: between(10*time.Second, 20*time.Second), Restart: restart(200*time.Millisecond, time.Second),
	}}}
	return withTasks(s,
		&workload.Tasks{
			Workers: []string{"workers", "dismissed", "cheaters"}, Validators: []string{"validators"}, Tasks: 50, Kernels: kernels,
			Verify: []string{"quorum", "adaptive", "spot-check", "validator"}, Canaries: true,
		},
		&workload.Tasks{Tasks: 6, Size: 12000, Kernels: []string{gpu.PrefixSum}, Canaries: true})
}

// sealedGraphTasks has newcomers, who can read only part of the space, both ask for graph tasks and offer to work.
// It covers TASK-1, TASK-5, SEC-1, I22.
func sealedGraphTasks() Scenario {
	s := taskBase("sealed-graph-tasks", "Workers run graph tasks and agents of a sealed space that newcomers join. Neither as a requester nor as a worker may a newcomer learn an earlier message.", 2, 4)
	s.Nodes, s.Duration = 14, 24*time.Second
	s.Charters = []Charter{{Space: s.Spaces[0], Sealed: "joined"}}
	s = withGroups(s, Group{Name: "newcomers", Count: 3, Device: "laptop"})
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people", "requesters"}, Operations: 60, Channels: 2, Canaries: true}},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"newcomers"}, Changes: 8}},
		{Spec: &workload.Agents{ // triage posts hints; a summary in a thread would quote earlier messages to the newcomers
			Groups: []string{"requesters"}, Operations: 2, Agents: []string{"triage"}, Verify: "quorum", Workers: []string{"workers"}, Canaries: true,
		}},
	}
	s.Faults = []Fault{{Spec: &fault.TabCrashSpec{ // after a restart their users repeat the consent that was denied at first
		Who:  fault.Who{Groups: []string{"newcomers"}},
		When: between(12*time.Second, 16*time.Second), Restart: restart(200*time.Millisecond, 500*time.Millisecond),
	}}}
	return withTasks(s, &workload.Tasks{
		Workers: []string{"workers", "newcomers"}, Requesters: []string{"requesters", "newcomers"}, Tasks: 60,
		Kernels: []string{"graph.query", "graph.index", "graph.view"}, Verify: []string{"quorum", "adaptive"},
	})
}
