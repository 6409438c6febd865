package catalog

import (
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// Short names for the types that every scenario is written with.
type (
	Scenario  = spec.Scenario
	Group     = spec.Group
	Node      = spec.Node
	Disk      = spec.Disk
	Network   = spec.Network
	Broadcast = spec.Broadcast
	Work      = spec.Work
	Fault     = spec.Fault
	Liar      = spec.Liar
	Waiver    = spec.Waiver
	Published = spec.Published
	Placement = spec.Placement
	Charter   = spec.Charter
)

// base returns what most scenarios start from: one space whose members chat and edit for 30 s over the regional network.
func base(name, about string) Scenario {
	return Scenario{
		Name: name, About: about, Nodes: 60, Duration: 30 * time.Second, Sample: 5 * time.Second,
		Network: Network{Kind: "regions", Jitter: 0.2, Loss: 0.005},
		Spaces:  []string{"project"},
		Groups:  []Group{owners(), {Name: "people", Role: "member"}},
		Work: []Work{
			{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 40, Operations: 120, Channels: 2}},
			{Spec: &workload.Graph{Groups: []string{"people"}, Operations: 80}},
		},
		Waive: []Waiver{{Checker: "compute", Why: "the scenario submits no compute tasks"}},
	}
}

// shortBase returns base with about half the duration and workload.
func shortBase(name, about string) Scenario {
	s := base(name, about)
	s.Duration = 16 * time.Second
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 20, Operations: 60, Channels: 2}},
		{Spec: &workload.Graph{Groups: []string{"people"}, Authors: 20, Operations: 40}},
	}
	return s
}

// owners returns two owners who replicate every space.
func owners() Group { return Group{Name: "owners", Count: 2, Role: "owner", All: true} }

func beacons(name string, count int) Group {
	return Group{Name: name, Count: count, Kernel: wire.Newest, Beacon: true, All: true}
}

// byzantineShare returns a group of Byzantine nodes that makes up a share of the hosts.
func byzantineShare(name, role string, share float64, s byzantine.Spec) Group {
	return Group{Name: name, Share: share, Role: role, Device: "laptop", Liar: &Liar{Spec: s}}
}

// byzantineCount returns a group "liars" with a fixed number of Byzantine nodes, which replicate every space.
func byzantineCount(role string, count int, s byzantine.Spec) Group {
	return Group{Name: "liars", Count: count, Role: role, All: true, Liar: &Liar{Spec: s}}
}

func withGroups(s Scenario, groups ...Group) Scenario {
	s.Groups = append(s.Groups, groups...)
	return s
}

// withCompute adds a compute workload and removes the waiver of the compute checker.
func withCompute(s Scenario, tasks int, requesters string, workers ...string) Scenario {
	s.Work = append(s.Work, Work{Spec: &workload.Compute{Lenders: workers, Givers: []string{requesters}, Tasks: tasks}})
	s.Waive = nil
	return s
}

func homeSpaces(n int) (names []string) {
	for i := range n {
		names = append(names, fmt.Sprintf("home-%d", i+1))
	}
	return names
}

// between returns the time span of a fault.
func between(begin, end time.Duration) fault.When { return fault.When{Begin: begin, End: end} }

func restart(least, most time.Duration) fault.Restart { return fault.Restart{Least: least, Most: most} }
