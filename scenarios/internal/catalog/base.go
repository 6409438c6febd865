package catalog

import (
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

// between returns the time span of a fault.
func between(begin, end time.Duration) fault.When { return fault.When{Begin: begin, End: end} }

func restart(least, most time.Duration) fault.Restart { return fault.Restart{Least: least, Most: most} }

func sevenApps() []string {
	return []string{"chat", "hub", "editor", "messenger", "goals", "learn", "subscription"}
}

// powerOff cuts the power of some groups from begin to end.
func powerOff(begin, end time.Duration, groups ...string) Fault {
	return Fault{Spec: &fault.PowerLossSpec{Who: fault.Who{Groups: groups}, When: between(begin, end), Restart: restart(end-begin, 0)}}
}

type publication = spec.Publication

// restarts reloads the tab of each host of some groups, or of all hosts, a number of times.
func restarts(from, to time.Duration, times int, groups ...string) Fault {
	return Fault{Spec: &fault.TabCrashSpec{Who: everyoneOr(groups), When: between(from, to), Times: times, Restart: restart(200*time.Millisecond, time.Second)}}
}

func everyoneOr(groups []string) fault.Who {
	if len(groups) == 0 {
		return fault.Who{Share: 1}
	}
	return fault.Who{Groups: groups}
}
