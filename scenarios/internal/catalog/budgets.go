package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// Budgeted returns the scenarios that assert budgets of delay and bytes, each about twice the median over seeds.
// ci compares the same metrics with an earlier build, which reads these scenarios as YAML without their
// assertions: use no other new key in them.
func Budgeted() []Scenario { return []Scenario{calmGossip(), calmCheckpoints(), calmTasks()} }

// calmBase has equal links without loss, so that its metrics vary little with the seed. Its tail is longer than the
// liveness checks need, so that a changed timeout does not change how much idle traffic is counted.
func calmBase(name, about string, nodes int) Scenario {
	s := base(name, about)
	s.Nodes = nodes
	s.Duration, s.Sample, s.Tail = 15*time.Second, 15*time.Second, 90*time.Second
	s.Network = Network{Kind: "fixed", Latency: 30 * time.Millisecond, Jitter: 0.2}
	return s
}

// withBudgets adds assertions that hold up to the scenario's own size.
func withBudgets(s Scenario, budgets []script.Assertion) Scenario {
	for _, a := range budgets {
		a.MaxNodes = s.Nodes
		s.Assert = append(s.Assert, a)
	}
	return s
}

func calmGossip() Scenario {
	s := calmBase("calm-gossip", "Writes must spread and become durable within budgets of delay and bytes.", 12)
	// Writes made while the overlay forms can take ten times as long.
	s.Work = []Work{{Spec: &workload.Broadcasts{Groups: []string{"owners", "people"}, Begin: 5 * time.Second, Every: 100 * time.Millisecond, Operations: 90}}}
	return withBudgets(s, []script.Assertion{
		{Name: "delivery-p50", Metric: "delivery p50", Below: "140ms"},
		{Name: "delivery-p90", Metric: "delivery p90", Below: "240ms"},
		{Name: "durable-p50", Metric: "time to durable p50", Below: "170ms"},
		{Name: "durable-p90", Metric: "time to durable p90", Below: "180ms"},
		{Name: "sent", Metric: "traffic/bytes sent", Below: "1.9MB"},
		{Name: "stored", Metric: "bytes stored", Below: "800kB"},
	})
}

func calmCheckpoints() Scenario {
	s := calmBase("calm-checkpoints", "Writes must become final within budgets of delay and bytes.", 8)
	s = withGroups(s, Group{Name: "voters", Count: 3, Beacon: true, All: true})
	s.Placements = []Placement{{Space: "project", On: []string{"voters"}}}
	s.Work = []Work{{Spec: &workload.Finality{Groups: []string{"owners", "people"}, Operations: 40}}}
	s.Waive = append(s.Waive, Waiver{Checker: "linearizability", Why: "the scenario makes no quorum read"})
	return withBudgets(s, []script.Assertion{
		{Name: "final-p50", Metric: "time until final p50", Below: "850ms"},
		{Name: "final-p90", Metric: "time until final p90", Below: "1.3s"},
		{Name: "sent", Metric: "traffic/bytes sent", Below: "1.3MB"},
		{Name: "stored", Metric: "bytes stored", Below: "480kB"},
	})
}

func calmTasks() Scenario {
	s := calmBase("calm-tasks", "Private tasks must settle within budgets of delay and bytes.", 8)
	s = withGroups(s, Group{Name: "workers", Count: 3, Role: "member", Device: "laptop"})
	s.Work, s.Waive = nil, nil
	// With fewer tasks, the 90th percentile would be one of the first, which wait for a connection.
	s = withTasks(s, &workload.Tasks{Requesters: []string{"people"}, Workers: []string{"workers"}, Tasks: 80})
	return withBudgets(s, []script.Assertion{
		{Name: "settle-p50", Metric: "time to settle p50", Below: "160ms"},
		{Name: "settle-p90", Metric: "time to settle p90", Below: "180ms"},
		{Name: "sent", Metric: "traffic/bytes sent", Below: "900kB"},
		{Name: "stored", Metric: "bytes stored", Below: "350kB"},
	})
}
