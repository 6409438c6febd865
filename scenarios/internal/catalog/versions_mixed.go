package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// oldRelays links every host to the relays alone, so each operation of a new node crosses an old one. The hosts that go
// offline catch up in packs, and the relays that crash serve what they have read from their disks.
// It covers VER-4, I26.
func oldRelays() Scenario {
	s := shortBase("old-relays", "New nodes reach each other only through nodes of the real old release. Those must store and forward operation kinds and fields that they do not know.")
	s.Nodes, s.Waive = 14, nil
	s.Groups = []Group{
		{Name: "relays", Count: 3, Build: firstRelease, Role: "member"},
		owners(), {Name: "workers", Count: 4, Role: "member", Device: "laptop"}, {Name: "people", Role: "member"},
		byzantineCount("member", 1, &byzantine.LaterRelease{}),
	}
	for _, g := range s.Groups {
		s.Edges = append(s.Edges, []string{"relays", g.Name})
	}
	workers, requesters := []string{"workers"}, []string{"owners"}
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people", "relays"}, Authors: 10, Operations: 30}},
		{Spec: &workload.Compute{Lenders: workers, Givers: requesters, Tasks: 5, CommitReveal: true}},
		{Spec: &workload.Tasks{Workers: workers, Requesters: requesters, Tasks: 4}},
	}
	s.Faults = []Fault{
		{Spec: &fault.OfflineSpec{Who: fault.Who{Groups: []string{"people"}}, When: between(5*time.Second, 11*time.Second)}},
		{Spec: &fault.TabCrashSpec{Who: fault.Who{Groups: []string{"relays"}}, When: between(8*time.Second, 15*time.Second), Restart: restart(300*time.Millisecond, time.Second)}},
	}
	return s
}

// oldBeacon takes down a new beacon, so that every quorum needs the old one, and then the old one, which must come back
// with what it had confirmed.
// It covers VER-4, REP-1, REP-3, I26.
func oldBeacon() Scenario {
	s := shortOnBeacons("old-beacon", "One of three beacons runs the real old release. Quorum reads and writes must stay linearizable, also while every quorum needs that beacon.")
	s.Nodes = 14
	s.Groups = []Group{
		owners(), {Name: "people", Role: "member"}, {Name: "old-people", Count: 2, Build: firstRelease, Role: "member"},
		{Name: "old", Count: 1, Build: firstRelease, Beacon: true, All: true}, beacons("first", 1), beacons("second", 1),
	}
	s.Placements[0].On = []string{"old", "first", "second"}
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 6, Operations: 16}},
		{Spec: &workload.Quorum{Groups: []string{"people", "old-people"}, Operations: 120, Reads: 0.6}},
	}
	s.Faults = []Fault{powerOff(5*time.Second, 10*time.Second, "first"), powerOff(12*time.Second, 15*time.Second, "old")}
	return s
}

// upgradePartition starts all writers on the old release. The upgraded ones first meet it when the partition heals, and
// each side then has operations that the other lacks.
// It covers VER-3, VER-4, I26.
func upgradePartition() Scenario {
	s := shortBase("upgrade-partition", "During a partition one side upgrades from the real old release. Both sides keep writing and changing roles, and must converge once it heals.")
	s.Nodes, s.Duration = 12, 20*time.Second
	s.Groups = []Group{
		{Name: "old-owners", Count: 1, Build: firstRelease, Role: "owner"},
		{Name: "old", Count: 4, Build: firstRelease, Role: "member"},
		{Name: "owners", Count: 1, Build: firstRelease, Then: wire.Newest, Role: "owner"},
		{Name: "upgraders", Count: 4, Build: firstRelease, Then: wire.Newest, Role: "member"},
		{Name: "people", Role: "guest"},
		byzantineCount("member", 1, &byzantine.LaterRelease{}),
	}
	writers, upgrading := []string{"old-owners", "old", "owners", "upgraders"}, []string{"owners", "upgraders"}
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: writers, Operations: 50, Channels: 2}},
		{Spec: &workload.Graph{Groups: writers, Operations: 30}},
		{Spec: &workload.Roles{By: []string{"old-owners", "owners"}, Of: []string{"people"}, Changes: 6, Revoke: 0.4}},
	}
	s.Faults = []Fault{
		{Spec: &fault.PartitionSpec{Who: fault.Who{Groups: append([]string{"people"}, upgrading...)}, When: between(5*time.Second, 16*time.Second)}},
		{Spec: &fault.TabCrashSpec{Who: fault.Who{Groups: upgrading}, When: between(6*time.Second, 10*time.Second), Restart: restart(300*time.Millisecond, time.Second)}},
	}
	return s
}
