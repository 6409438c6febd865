package catalog

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// comingsAndGoings has only hosts that know charter version 3. A partition divides the admins, who use the same invitations.
// It covers APP-SUB.
func comingsAndGoings() Scenario {
	s := base("comings-and-goings", "Users link devices and leave, and the owners hand over. Invitations admit no more than they should.")
	s.Nodes, s.Duration, s.Sample = 16, 24*time.Second, 4*time.Second
	group := func(name, role string, count int) Group {
		return Group{Name: name, Count: count, Kernel: wire.Newest, Role: role, Device: "laptop"}
	}
	s.Groups = []Group{
		group("owners", "owner", 1), {Name: "people", Kernel: wire.Newest, Role: "member"},
		group("users", "member", 2), group("phones", "", 3), group("leavers", "member", 1), group("heirs", "admin", 2),
		{Name: "beacons", Count: 3, Kernel: wire.Newest, Beacon: true, All: true},
	}
	s.Placements = []Placement{{Space: s.Spaces[0], On: []string{"beacons"}}}
	admins := []string{"owners", "heirs"}
	s.Work = []Work{
		{Spec: &workload.Membership{
			Users: []string{"users"}, Devices: []string{"phones"}, Removed: 0.6, Strays: true, Leavers: []string{"leavers"},
			Owners: []string{"owners"}, Heirs: []string{"heirs"}, Resign: true, LeaveFinal: true,
		}},
		{Spec: &workload.Apps{Groups: slices.Concat(admins, []string{"users", "phones", "leavers"}), Operations: 120, Tokens: true}},
		{Spec: &workload.Apps{Groups: []string{"users", "phones"}, Apps: []string{"chat", "messenger"}, Operations: 100, Tokens: true}},
		{Spec: &workload.Apps{Groups: admins, Apps: []string{"invitations"}, Operations: 60}},
	}
	s.Faults = []Fault{
		{Spec: &fault.PartitionSpec{Who: fault.Who{Groups: []string{"heirs", "phones"}}, When: between(13*time.Second, 20*time.Second)}},
	}
	return s
}
