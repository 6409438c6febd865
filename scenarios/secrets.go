package scenarios

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// secret has two sealed spaces, each named after what who joins it may read, and strangers who hold both and watch.
func secret(name, about string) Scenario {
	s := base(name, about)
	s.Nodes, s.Duration, s.Sample, s.Spaces = 30, 16*time.Second, 4*time.Second, secrecies()[1:]
	for _, space := range s.Spaces {
		s.Charters = append(s.Charters, Charter{Space: space, Sealed: space})
	}
	s.Groups = []Group{owners(), {Name: "people", Role: "member"}, {Name: "strangers", Count: 6, All: true}}
	s.Work = []Work{
		{&workload.Chat{Groups: []string{"people"}, Operations: 160, Watch: true, Canaries: true}},
		{&workload.Chat{Groups: []string{"strangers"}, Operations: 40, Watch: true, Canaries: true}},
	}
	return s
}

// sealedDay has logs long enough for snapshots, which a sealed space must not leave on a disk.
func sealedDay() Scenario {
	s := secret("sealed-day", "People chat, type and arrange in sealed spaces, whose beacons and strangers hold ciphertext alone, and read all again after their tabs crashed (SEC-1, REP-1, I22).")
	s.Groups = append(s.Groups, beacons("beacons", 3), Group{Name: "writers", Count: 4, Role: "member", Spaces: s.Spaces[:1], Index: true})
	s.Placements = []Placement{{Space: s.Spaces[0], On: []string{"beacons"}}}
	s.Work = append(s.Work,
		Work{&workload.Typing{Groups: []string{"writers"}, Edits: 200, Canaries: true}},
		Work{&workload.Outline{Groups: []string{"writers"}, Operations: 100, Canaries: true}})
	s.Faults = []Fault{{&fault.TabCrashSpec{Who: fault.Who{Share: 0.3}, When: between(6*time.Second, 15*time.Second), Restart: restart(200*time.Millisecond, time.Second)}}}
	s.Waive = append(s.Waive, Waiver{"linearizability", "beacons cannot tell which sealed operations are on an element"})
	return s
}

// evictions has two sides that do not hear of each other's changes until these are over: each begins epochs of its own, and
// no granter is left to pass them on.
func evictions() Scenario {
	s := secret("evictions", "On both sides of a partition members of sealed spaces are removed and strangers let in: the removed read nothing that follows, and who joins reads what the charter says (SEC-1, APP-SUB, I19, I22).")
	s.Groups = append(s.Groups, Group{Name: "admins", Count: 4, Role: "admin", All: true})
	s.Work = append(s.Work,
		Work{&workload.Graph{Groups: []string{"admins", "strangers"}, Operations: 120}},
		Work{&workload.Roles{By: []string{"admins"}, Of: []string{"people"}, Changes: 8, Revoke: 1, Return: 0.3}},
		Work{&workload.Roles{By: []string{"admins"}, Of: []string{"strangers"}, Changes: 14, Revoke: 0.3}})
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(7*time.Second, s.Duration)}}}
	return s
}

func thieves() Scenario {
	s := secret("thieves", "Members who were removed from sealed spaces plant epochs whose keys they know, and keep keys from those who join (SEC-1, SIM-3, I22).")
	liars := lying("liars", "member", 0, &byzantine.Thief{})
	liars.Count, liars.All = 2, true
	s.Groups = append(s.Groups, liars)
	s.Work = append(s.Work,
		Work{&workload.Roles{By: []string{"owners"}, Of: []string{"liars"}, Changes: 10, Revoke: 1}},
		Work{&workload.Roles{By: []string{"owners"}, Of: []string{"strangers"}, Changes: 12}})
	return s
}

func sealedForks() Scenario {
	s := secret("sealed-forks", "Admins let strangers into sealed spaces, and fork their chains so that these grants are void: no revoke says so, and still the strangers read nothing that follows (SEC-1, SEC-2, I14, I22).")
	liars := lying("liars", "admin", 0, &byzantine.Equivocator{Every: 1, Late: 3 * time.Second})
	liars.Count, liars.All = 2, true
	s.Groups = append(s.Groups, liars)
	s.Work = append(s.Work,
		Work{&workload.Roles{By: []string{"liars"}, Of: []string{"strangers"}, Changes: 8}},
		Work{&workload.Graph{Groups: []string{"liars"}, Operations: 4}})
	return s
}
