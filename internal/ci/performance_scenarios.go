package ci

import (
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// defaultBenchmarks returns the scenarios whose costs are compared unless the user names some. The earlier build reads them
// as YAML, so they use no new key. Each takes a fraction of a second, and lists only metrics that vary little with the seed.
func defaultBenchmarks() (list []benchmark) {
	for _, name := range []string{"calm-gossip", "calm-checkpoints", "calm-tasks"} {
		s, _ := scenarios.Find(name)
		list = append(list, builtInBenchmark(s, budgetedMetrics(s)...))
	}
	return append(list,
		builtInBenchmark(lateJoiner(), "delivery p90", "delivery p99", bytesSent, bytesStored),
		builtInBenchmark(healedPartition(), "delivery p90", "delivery p99", bytesSent, bytesStored),
		builtInBenchmark(slowLink(), "delivery p99", "time to durable p99", bytesSent),
		builtInBenchmark(oldWorkers(), "time to settle p50", bytesSent),
	)
}

func builtInBenchmark(s scenarios.Scenario, metrics ...string) benchmark {
	return benchmark{Source: Source{s.Name, s}, builtIn: true, nodes: s.Nodes, metrics: metrics}
}

// budgetedMetrics returns the metrics for which a scenario asserts a budget, and the tail of each such delay.
func budgetedMetrics(s scenarios.Scenario) (metrics []string) {
	for _, budget := range s.Assert {
		metrics = append(metrics, strings.TrimPrefix(budget.Metric, "traffic/"))
		if delay, ok := strings.CutSuffix(budget.Metric, " p90"); ok {
			metrics = append(metrics, delay+" p99")
		}
	}
	return metrics
}

// steadyScenario has the links and the long tail of the calm scenarios, owners, and the given groups.
func steadyScenario(name, about string, nodes, owners int, groups ...scenarios.Group) scenarios.Scenario {
	return scenarios.Scenario{
		Name: name, About: about, Nodes: nodes, Duration: 15 * time.Second, Sample: 15 * time.Second, Tail: 90 * time.Second,
		Network: scenarios.Network{Kind: "fixed", Latency: 30 * time.Millisecond, Jitter: 0.2},
		Spaces:  []string{"project"},
		Groups:  append([]scenarios.Group{{Name: "owners", Count: owners, All: true, Role: "owner"}}, groups...),
	}
}

// lateJoiner writes just before the newcomers arrive, so that its slowest deliveries mostly time their catching up.
func lateJoiner() scenarios.Scenario {
	const joins = 5400 * time.Millisecond
	s := steadyScenario("gate-late-joiner", "Two nodes join after 200 operations, and catch up.", 8, 2,
		scenarios.Group{Name: "people", Role: "member"}, scenarios.Group{Name: "newcomers", Count: 2, Role: "member"})
	s.Work = []scenarios.Work{{Spec: &workload.Broadcasts{Groups: []string{"owners", "people"}, Begin: 5 * time.Second, Every: time.Millisecond, Operations: 200}}}
	s.Faults = []scenarios.Fault{{Spec: &fault.LateTabSpec{
		Who: fault.Who{Groups: []string{"newcomers"}}, When: fault.When{Begin: joins, End: joins + time.Millisecond},
	}}}
	return s
}

// healedPartition writes in the partition's last second, so that its slowest deliveries mostly time the recovery.
func healedPartition() scenarios.Scenario {
	s := steadyScenario("gate-partition", "Both sides of a partition of 10 s write, and converge after it heals.", 8, 2,
		scenarios.Group{Name: "people", Role: "member"}, scenarios.Group{Name: "remote", Count: 3, Role: "member"})
	s.Work = []scenarios.Work{{Spec: &workload.Broadcasts{
		Groups: []string{"owners", "people", "remote"}, Begin: 13 * time.Second, Every: 10 * time.Millisecond, Operations: 90,
	}}}
	s.Faults = []scenarios.Fault{{Spec: &fault.PartitionSpec{
		Who: fault.Who{Groups: []string{"remote"}}, When: fault.When{Begin: 4 * time.Second, End: 14 * time.Second},
	}}}
	return s
}

// slowLink has backlogs that take longer to cross the phone's link than the phone takes to reconnect.
func slowLink() scenarios.Scenario {
	const rate = 256e3
	s := steadyScenario("gate-slow-link", "A phone with 256 kbit/s returns from an outage, in which it and the others have written.", 6, 1,
		scenarios.Group{Name: "people", Role: "member"}, scenarios.Group{Name: "phone", Count: 1, Role: "member", Up: rate, Down: rate})
	s.Network.Congestion, s.Network.Transport = true, "webrtc"
	s.Network.Unreliable = "shared"
	s.Charters = []scenarios.Charter{{Space: "project", Sealed: "shared"}} // or packs would compress the padding
	for _, group := range []string{"people", "phone"} {
		s.Work = append(s.Work, scenarios.Work{Spec: &workload.Broadcasts{
			Groups: []string{group}, Begin: 13 * time.Second, Every: 10 * time.Millisecond, Operations: 40, Bytes: 6000,
		}})
	}
	s.Faults = []scenarios.Fault{{Spec: &fault.OfflineSpec{
		Who: fault.Who{Groups: []string{"phone"}}, When: fault.When{Begin: 2 * time.Second, End: 14 * time.Second},
	}}}
	return s
}

// oldWorkers has a job that outlasts the wait for a confirmation, which workers of release 4 never send. It has one task,
// because two would share a worker at some seeds, and take twice as long.
func oldWorkers() scenarios.Scenario {
	s := steadyScenario("gate-old-workers", "Workers of node release 4 run a job of 5 s for a requester of the newest release.", 9, 1,
		scenarios.Group{Name: "workers", Role: "member", Device: "hidden", Kernel: 4})
	s.Work = []scenarios.Work{{Spec: &workload.Tasks{Requesters: []string{"owners"}, Workers: []string{"workers"}, Tasks: 1, Steps: 5, Deadline: time.Minute}}}
	return s
}
