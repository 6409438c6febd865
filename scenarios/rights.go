package scenarios

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// resolved has a space for each resolver, named after it, and everybody holds all three.
func resolved(name, about string) Scenario {
	s := base(name, about)
	s.Nodes, s.Duration, s.Sample, s.Spaces = 30, 18*time.Second, 2*time.Second, resolvers()
	for _, r := range resolvers() {
		s.Charters = append(s.Charters, Charter{Space: r, Resolver: r, Delegation: true})
	}
	s.Groups = []Group{owners(), {Name: "people", Role: "member", All: true}}
	return s
}

// duels compares the resolvers on the same revokes: policy tells how many each of them put out.
// It covers SEC-1, I19, I20.
func duels() Scenario {
	s := resolved("duels", "Admins and their deputies revoke each other in cycles while they write. The same revocations happen in three spaces, one for each conflict resolver.")
	s.Groups = append(s.Groups, Group{Name: "admins", Share: 0.4, Role: "admin", All: true}, Group{Name: "deputies", Share: 0.1, Role: "member", All: true})
	s.Work = []Work{
		{&workload.Duels{Among: []string{"admins"}, Deputies: []string{"deputies"}}},
		{&workload.Graph{Groups: []string{"admins", "deputies"}, Operations: 300}},
		{&workload.Chat{Groups: []string{"owners", "people", "admins"}, Operations: 150, Watch: true}},
	}
	return s
}

// coup has duels in which the sides hear of each other late.
// It covers SEC-1, VM-4, I19, I20.
func coup() Scenario {
	s := resolved("coup", "Admins revoke each other and members on both sides of a partition. Owners restore some of the roles.")
	s.Groups = append(s.Groups, Group{Name: "admins", Count: 8, Role: "admin", All: true})
	s.Work = []Work{
		{&workload.Graph{Groups: []string{"people", "admins"}, Operations: 400}},
		{&workload.Roles{By: []string{"admins"}, Of: []string{"admins"}, Changes: 45, Revoke: 1, Return: 0.3, Admins: true}},
		{&workload.Roles{By: []string{"admins"}, Of: []string{"people"}, Changes: 24, Revoke: 0.8}},
		{&workload.Roles{By: []string{"owners"}, Of: []string{"admins"}, Changes: 6, Revoke: 1, Return: 1}},
	}
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(2*time.Second, 15*time.Second)}}}
	return s
}

// backdaters are removed by owners and by admins. Behind the cut some hear the revenge before the removal, so that what people wrote is
// void there, also in their snapshots, and takes effect again.
// It covers SEC-1, SIM-3, I19, I20.
func backdaters() Scenario {
	s := resolved("backdaters", "Removed admins backdate writes, grants and revocations. They try to invalidate members' edits. This must fail against an owner; against an admin the resolver decides.")
	liars := lying("liars", "admin", 0, &byzantine.Backdater{})
	liars.Count, liars.All = 4, true
	s.Groups = append(s.Groups, Group{Name: "admins", Count: 3, Role: "admin", All: true}, Group{Name: "writers", Count: 6, Role: "member", All: true, Index: true}, liars)
	s.Work = []Work{
		{&workload.Graph{Groups: []string{"writers", "admins"}, Operations: 150}},
		{&workload.Typing{Groups: []string{"writers"}, Edits: 500}},
		{&workload.Outline{Groups: []string{"writers"}, Operations: 600}},
		{&workload.Roles{By: []string{"owners", "admins"}, Of: []string{"liars"}, Changes: 12, Revoke: 1, Admins: true}},
	}
	s.Faults = []Fault{
		{&fault.PartitionSpec{Who: fault.Who{Share: 0.4}, When: between(5*time.Second, 11*time.Second)}},
		{&fault.TabCrashSpec{Who: fault.Who{Share: 0.3}, When: between(10*time.Second, 17*time.Second), Restart: restart(200*time.Millisecond, time.Second)}},
	}
	return s
}
