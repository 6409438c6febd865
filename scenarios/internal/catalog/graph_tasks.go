package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// graphTasks has workers answer for versions that differ from their own state. The writers and some requesters are cut
// off from the owners, who revoke the writers meanwhile. Versions pinned on that side contain messages that lose their
// effect when the partition heals, and the workers on the other side must first wait for them.
// It covers TASK-1, TASK-3, SEC-3.
func graphTasks() Scenario {
	s := base("graph-tasks", "Workers compute queries, indexes and views at a pinned version while clients chat. A partition, revocations and a cheater must not change any result.")
	s.Nodes, s.Duration, s.Waive = 20, 22*time.Second, nil
	s.Groups = append(s.Groups,
		Group{Name: "writers", Count: 3, Role: "member"}, Group{Name: "remote", Count: 2, Role: "member"},
		Group{Name: "remote-workers", Count: 2, Role: "member", Device: "laptop"}, Group{Name: "workers", Count: 4, Role: "member", Device: "laptop"},
		byzantineShare("liars", "member", 0, &byzantine.Cheater{}))
	s.Groups[len(s.Groups)-1].Count = 1
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 6, Operations: 40, Channels: 2}},
		{Spec: &workload.Chat{Groups: []string{"writers"}, Operations: 50}},
		{Spec: &workload.Graph{Groups: []string{"people", "writers"}, Operations: 20}},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"writers"}, Changes: 8, Revoke: 1, Return: 1}},
		{Spec: &workload.Tasks{
			Workers: []string{"workers", "remote-workers", "liars"}, Requesters: []string{"remote", "owners"}, Tasks: 48,
			Kernels: []string{"graph.query", "graph.index", "graph.view"}, Verify: []string{"quorum", "adaptive"},
		}},
	}
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{
		Who: fault.Who{Groups: []string{"writers", "remote", "remote-workers"}}, When: between(8*time.Second, 14*time.Second),
	}}}
	return s
}
