package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// graphTasks has workers answer for versions that differ from their own state. The writers and some requesters are cut
// off from the owners, who revoke the writers meanwhile. Versions pinned on that side contain messages that lose their
// effect when the partition heals, and the workers on the other side must first wait for them. Late forks
// invalidate other messages, and forgeries must have no effect at any version.
// It covers TASK-1, TASK-3, SEC-3.
func graphTasks() Scenario {
	s := base("graph-tasks", "Workers compute queries, indexes and views at a pinned version. New chat messages, a partition, revocations, forks and a cheater must not change any result.")
	s.Nodes, s.Duration, s.Waive = 16, 20*time.Second, nil
	s.Groups = append(s.Groups,
		Group{Name: "writers", Count: 2, Role: "member"}, Group{Name: "remote", Count: 2, Role: "member"},
		Group{Name: "remote-workers", Count: 2, Role: "member", Device: "laptop"}, Group{Name: "workers", Count: 3, Role: "member", Device: "laptop"},
		Group{Name: "cheaters", Count: 1, Role: "member", Device: "laptop", Liar: &Liar{Spec: &byzantine.Cheater{}}},
		Group{Name: "forkers", Count: 1, Role: "member", Liar: &Liar{Spec: &byzantine.Equivocator{Every: 1, Late: 6 * time.Second}}},
		Group{Name: "forgers", Count: 1, Role: "member", Liar: &Liar{Spec: &byzantine.RuleBreaker{}}})
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Operations: 30, Channels: 2}},
		{Spec: &workload.Chat{Groups: []string{"writers"}, Operations: 40}},
		{Spec: &workload.Chat{Groups: []string{"forkers"}, Operations: 6, Until: 14 * time.Second}},
		{Spec: &workload.Chat{Groups: []string{"forgers"}, Operations: 6, Until: 14 * time.Second}},
		{Spec: &workload.Graph{Groups: []string{"people", "writers"}, Operations: 20}},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"writers"}, Changes: 5, Revoke: 1, Return: 1}},
		{Spec: &workload.Tasks{
			Workers: []string{"workers", "remote-workers", "cheaters"}, Requesters: []string{"remote", "owners"}, Tasks: 48,
			Kernels: []string{"graph.query", "graph.index", "graph.view"}, Verify: []string{"quorum", "adaptive"},
		}},
	}
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{
		Who: fault.Who{Groups: []string{"writers", "remote", "remote-workers"}}, When: between(8*time.Second, 14*time.Second),
	}}}
	return s
}
