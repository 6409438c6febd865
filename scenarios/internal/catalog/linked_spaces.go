package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/released"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// linkedSpaces has a group for each pair of three spaces. So in every space, some members can follow a link and others cannot.
// It covers SEC-1, VER-4.
func linkedSpaces() Scenario {
	s := base("linked-spaces", "Users link three sealed spaces, of which no host has all. Through partitions and beside old hosts, a link shows a title only to those who may read it.")
	s.Nodes, s.Duration, s.Sample = 13, 24*time.Second, 4*time.Second
	s.Spaces = []string{"project", "guild", "board"}
	for _, space := range s.Spaces {
		s.Charters = append(s.Charters, Charter{Space: space, Sealed: "shared"})
	}
	projectAndGuild, guildAndBoard, boardAndProject := []string{"project", "guild"}, []string{"guild", "board"}, []string{"board", "project"}
	s.Groups = []Group{
		{Name: "leads", Count: 1, Role: "owner", Spaces: projectAndGuild, All: true},
		{Name: "chairs", Count: 1, Role: "owner", Spaces: boardAndProject, All: true},
		{Name: "people", Role: "member", Spaces: projectAndGuild, All: true, Device: "laptop"},
		{Name: "elders", Count: 2, Role: "member", Spaces: guildAndBoard, All: true, Device: "laptop"},
		{Name: "directors", Count: 2, Role: "member", Spaces: boardAndProject, All: true},
		{Name: "temps", Count: 1, Role: "member", Spaces: projectAndGuild, All: true},
		{Name: "old", Count: 1, Build: released.V06, Role: "member", Spaces: projectAndGuild, All: true},
		{Name: "old-elders", Count: 1, Build: released.V06, Role: "member", Spaces: guildAndBoard, All: true},
	}
	users := []string{"leads", "chairs", "people", "elders", "directors", "temps", "old", "old-elders"}
	s.Work = []Work{
		{Spec: &workload.Crosslinks{Groups: users, Operations: 160, Users: 16, Agents: true, Claim: true}},
		{Spec: &workload.Roles{By: []string{"leads"}, Of: []string{"temps"}, Changes: 1, Revoke: 1}},
	}
	s.Faults = []Fault{
		{Spec: &fault.PartitionSpec{Who: fault.Who{Groups: []string{"elders", "old-elders", "temps"}}, When: between(6*time.Second, 11*time.Second)}},
		{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.4}, When: between(14*time.Second, 19*time.Second)}},
		{Spec: &fault.TabCrashSpec{
			Who: fault.Who{Groups: []string{"directors"}}, When: between(8*time.Second, 20*time.Second), Restart: restart(200*time.Millisecond, time.Second),
		}},
	}
	return s
}
