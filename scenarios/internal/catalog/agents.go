package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func agentsTopic() Topic {
	return Topic{"Agents", []Entry{
		newestOnly(summaries()), newestOnly(summariesOnWorkers()), newestOnly(sealedSummaries()),
		newestOnly(hostileAgents()), withModel(semanticSearch()),
	}}
}

// agentsBase has members with laptops, and no workload.
func agentsBase(name, about string) Scenario {
	s := base(name, about)
	s.Nodes, s.Duration, s.Work = 12, 20*time.Second, nil
	s.Groups[1].Device = "laptop"
	return s
}

// summaries covers NODE-2, TASK-5.
func summaries() Scenario {
	s := agentsBase("summaries", "Agents summarize threads on both sides of a partition, while tabs crash. Each summary is a message that its user signs.")
	s.Work = []Work{{Spec: &workload.Agents{Groups: []string{"people"}, Operations: 6}}}
	s.Faults = []Fault{
		{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.4}, When: between(9*time.Second, 17*time.Second)}},
		{Spec: &fault.TabCrashSpec{Who: fault.Who{Share: 0.2}, When: between(8*time.Second, 16*time.Second), Restart: restart(300*time.Millisecond, time.Second)}},
	}
	return s
}

// summariesOnWorkers draws a worker for each of 20 tasks. With two cheaters among six workers, one seed in 3,000 draws neither.
// It covers TASK-1, TASK-3, TASK-5.
func summariesOnWorkers() Scenario {
	s := agentsBase("summaries-on-workers", "Users without a device have workers compute their agents' steps. A validator checks each step, since two workers cheat, and a partition interrupts them.")
	s.Nodes, s.Waive = 16, nil
	s.Groups[0].Device, s.Groups[1].Device = "desktop", ""
	s.Groups = append(s.Groups, Group{Name: "workers", Count: 4, Role: "member", Device: "laptop"},
		Group{Name: "liars", Count: 2, Role: "member", Device: "laptop", Liar: &Liar{Spec: &byzantine.Cheater{Rate: 1}}})
	s.Work = []Work{{Spec: &workload.Agents{
		Groups: []string{"people"}, Operations: 4, Verify: "validator", Deadline: 40 * time.Second,
		Workers: []string{"workers", "liars"}, Validators: []string{"owners"},
	}}}
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.3}, When: between(12*time.Second, 16*time.Second)}}}
	return s
}

// sealedSummaries covers TASK-5, SEC-1.
func sealedSummaries() Scenario {
	s := agentsBase("sealed-summaries", "Agents summarize threads in a sealed space. The plaintext must stay on the user's device, and the summary must be encrypted.")
	s.Charters = []Charter{{Space: "project", Sealed: "shared"}}
	s.Work = []Work{{Spec: &workload.Agents{Groups: []string{"people"}, Operations: 4, Canaries: true}}}
	return s
}

// hostileAgents covers NODE-2, TASK-5.
func hostileAgents() Scenario {
	s := agentsBase("hostile-agents", "Agents loop, exhaust memory, flood, and exceed their user's rights. Each must be stopped or refused.")
	s.Nodes, s.Spaces = 18, []string{"project", "guild"}
	s.Groups[1].All = true
	group := func(name, role string) Group {
		return Group{Name: name, Count: 2, Role: role, Device: "laptop", All: true}
	}
	s.Groups = append(s.Groups, group("guests", "guest"), group("strangers", ""), group("dismissed", "member"), group("shared", "member"))
	run := func(runs int, group string, names ...string) *workload.Agents {
		for i := range names {
			names[i] = "hostile/" + names[i]
		}
		return &workload.Agents{Groups: []string{group}, Operations: runs, Agents: names, Messages: 1, Fuel: 10_000_000}
	}
	readOnly, interrupted := run(8, "people", "propose"), run(2, "shared", "query")
	readOnly.ReadOnly, interrupted.Interrupt, interrupted.Args = true, 1, map[string]any{"do": "list_channels"}
	harmless := func(w *workload.Agents) *workload.Agents { w.Args = map[string]any{"do": "list_channels"}; return w }
	s.Work = []Work{
		{Spec: run(11, "people", "endless-loop", "fill-loop", "log-flood", "memory-bomb", "deep-recursion", "wild-pointer",
			"huge-output", "socket", "future-format", "query-flood", "proposal-flood")},
		{Spec: run(24, "people", "query", "propose", "infer")},
		{Spec: readOnly},
		{Spec: run(8, "guests", "propose")},
		{Spec: harmless(run(2, "strangers", "query"))},
		{Spec: harmless(run(8, "dismissed", "query"))},
		{Spec: interrupted},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"dismissed"}, Changes: 6, Revoke: 1}},
	}
	return s
}

// semanticSearch covers TASK-4, TASK-5.
func semanticSearch() Scenario {
	s := agentsBase("semantic-search", "Agents search messages by meaning, with the real MiniLM model. Some run the model on the user's device, and some on workers that round differently.")
	s.Waive = nil
	s.Groups = append(s.Groups,
		Group{Name: "workers", Count: 1, Role: "member", Device: "desktop"}, Group{Name: "noisy", Count: 2, Role: "member", Device: "fused"})
	search := workload.Agents{Groups: []string{"people"}, Operations: 3, Agents: []string{"search"}, Messages: 2, ReadOnly: true}
	offloaded := search
	offloaded.Verify, offloaded.Offload, offloaded.Workers = "quorum", "inference", []string{"workers", "noisy"}
	s.Work = []Work{{Spec: &search}, {Spec: &offloaded}}
	return s
}
