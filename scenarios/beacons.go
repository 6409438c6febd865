package scenarios

import (
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// beaconed is a minute of a project on three beacons, "first" and "others", whose people chat, count and read by quorum.
func beaconed(name, about string) Scenario {
	s := base(name, about)
	s.Duration = time.Minute
	s.Groups = append(s.Groups, beacons("first", 1), beacons("others", 2))
	s.Placements = []Placement{{Space: "project", On: []string{"first", "others"}}}
	s.Work = []Work{
		{&workload.Chat{Groups: []string{"owners", "people"}, Authors: 20, Operations: 40}},
		{&workload.Quorum{Groups: []string{"people"}, Authors: 30, Operations: 400, Reads: 0.65}},
	}
	return s
}

func beacons(name string, count int) Group {
	return Group{Name: name, Count: count, Kernel: 3, Beacon: true, All: true}
}

// switchedOff takes the power from some groups for a whole time.
func switchedOff(begin, end time.Duration, groups ...string) Fault {
	return Fault{&fault.PowerLossSpec{Who: fault.Who{Groups: groups}, When: between(begin, end), Restart: restart(end-begin, 0)}}
}

// beaconLoss has the three kinds of spaces. Its beacons die within the flurries of the work.
// It covers REP-1, REP-3, REP-5.
func beaconLoss() Scenario {
	s := beaconed("beacon-loss", "A minority of the beacons lose power during writes, again and again. A personal space, a project and a guild must stay available, and quorum reads linearizable.")
	s.Duration, s.Spaces = 40*time.Second, []string{"personal", "project", "guild"}
	s.Groups = append(s.Groups, beacons("fourth", 1), beacons("fifth", 1))
	s.Placements = append(s.Placements,
		Placement{Space: "personal", Kind: "personal", On: []string{"fifth"}},
		Placement{Space: "guild", Kind: "guild", On: []string{"first", "others", "fourth", "fifth"}})
	s.Work[1] = Work{&workload.Quorum{Groups: []string{"people"}, Authors: 48, Operations: 1500, Reads: 0.7}}
	for at := 6300 * time.Millisecond; at < 32*time.Second; at += 12 * time.Second {
		s.Faults = append(s.Faults, switchedOff(at, at+5*time.Second, "first"), switchedOff(at+2*time.Second, at+7*time.Second, "fourth"))
	}
	return s
}

// beaconAmnesia wipes a beacon while the only other one that has the newest writes is away, and later rests on it.
// It covers REP-2, REP-3, REP-5.
func beaconAmnesia() Scenario {
	s := beaconed("beacon-amnesia", "A beacon loses its disk and is cut off from those that know its writes. It must stay out of quorums until it has recovered them.")
	s.Duration = 80 * time.Second
	s.Groups = []Group{owners(), {Name: "people", Role: "member"}, {Name: "remote", Count: 6, Role: "member"}, beacons("first", 1), beacons("second", 1), beacons("third", 1)}
	s.Placements[0].On = []string{"first", "second", "third"}
	s.Work = append(s.Work, Work{&workload.Quorum{Groups: []string{"remote"}, Operations: 150, Reads: 1}})
	s.Faults = []Fault{
		{&fault.PartitionSpec{Who: fault.Who{Groups: []string{"remote", "third"}}, When: between(6*time.Second, 14*time.Second)}},
		{&fault.LostDiskSpec{Groups: []string{"first"}, When: between(13*time.Second, 15*time.Second), Restart: restart(2*time.Second, 0)}},
		{&fault.PartitionSpec{Who: fault.Who{Groups: []string{"remote", "third", "first"}}, When: between(13*time.Second, 30*time.Second)}},
		switchedOff(60*time.Second, 80*time.Second, "second"),
	}
	return s
}

// allBeaconsDown covers REP-2, REP-5, VM-9.
func allBeaconsDown() Scenario {
	s := beaconed("all-beacons-down", "All beacons lose power while clients keep reading and writing locally. Quorum reads return unknown, and writes must become durable when the beacons return.")
	s.Faults = []Fault{switchedOff(10300*time.Millisecond, 28*time.Second, "first", "others")}
	return s
}

// allClientsClosed covers REP-1.
func allClientsClosed() Scenario {
	s := beaconed("all-clients-closed", "All writers go offline, and new clients read the space from its beacons.")
	s.Groups = append(s.Groups, Group{Name: "visitors", Count: 6, Role: "guest"})
	s.Work = []Work{
		{&workload.Quorum{Groups: []string{"people"}, Authors: 30, Operations: 200, Reads: 0.3, End: 15 * time.Second}},
		{&workload.Quorum{Groups: []string{"visitors"}, Operations: 100, Reads: 1, Begin: 20 * time.Second, End: 50 * time.Second}},
	}
	s.Faults = []Fault{switchedOff(time.Second, 18*time.Second, "visitors"), switchedOff(16*time.Second, time.Minute, "owners", "people")}
	return s
}

// minority covers REP-5.
func minority() Scenario {
	s := beaconed("minority", "One of three beacons is partitioned off with a quarter of the clients. Those clients write locally and their quorum reads return unknown; the majority must be served.")
	s.Groups = append(s.Groups, Group{Name: "few", Share: 0.25, Role: "member"})
	s.Work = append(s.Work, Work{&workload.Quorum{Groups: []string{"few"}, Authors: 10, Operations: 120, Reads: 0.65}})
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Groups: []string{"few", "first"}}, When: between(10300*time.Millisecond, 30*time.Second)}}}
	return s
}

// spaceMigration covers REP-2, REP-5.
func spaceMigration() Scenario {
	s := beaconed("space-migration", "A dead beacon is replaced, then the space moves to three new beacons. The old beacons are switched off while clients read and write.")
	s.Duration = 70 * time.Second
	s.Groups = append(s.Groups, beacons("spare", 1), beacons("new", 3))
	s.Work = append(s.Work,
		Work{&workload.Move{By: []string{"owners"}, To: []string{"others", "spare"}, At: 14 * time.Second}},
		Work{&workload.Move{By: []string{"owners"}, To: []string{"new"}, At: 30 * time.Second}})
	s.Faults = []Fault{
		switchedOff(time.Second, 14*time.Second, "spare"), switchedOff(time.Second, 30*time.Second, "new"),
		switchedOff(8300*time.Millisecond, s.Duration, "first"), switchedOff(45300*time.Millisecond, s.Duration, "others", "spare"),
	}
	return s
}

// guarded is a project on three beacons with two spares, whose two owners are signed in.
func guarded(name, about string) Scenario {
	s := beaconed(name, about)
	s.Groups = []Group{
		{Name: "anna", Count: 1, Role: "owner"}, {Name: "boris", Count: 1, Role: "owner"}, {Name: "people", Role: "member"},
		beacons("first", 1), beacons("second", 1), beacons("third", 1), beacons("spare", 1), beacons("reserve", 1),
	}
	s.Placements = []Placement{{Space: "project", On: []string{"first", "second", "third"}, Spares: []string{"spare", "reserve"}}}
	s.Work = []Work{
		{&workload.Chat{Groups: []string{"anna", "boris"}, Operations: 6}},
		{&workload.Quorum{Groups: []string{"people"}, Authors: 16, Operations: 250, Reads: 0.7}},
	}
	return s
}

// beaconReplacement covers REP-2, REP-3, REP-5.
func beaconReplacement() Scenario {
	s := guarded("beacon-replacement", "Two of three beacons fail permanently, one after the other. The owners' nodes must replace them with spares automatically; the second spare starts empty.")
	s.Duration = 76 * time.Second
	s.Faults = []Fault{
		switchedOff(3300*time.Millisecond, s.Duration, "first"),
		switchedOff(time.Second, 30*time.Second, "reserve"), switchedOff(32300*time.Millisecond, s.Duration, "second"),
	}
	return s
}

// twoBeaconsDie covers REP-2.
func twoBeaconsDie() Scenario {
	s := guarded("two-beacons-die", "Two of seven beacons fail permanently, and a third restarts. Each failed beacon must be replaced after its own timeout, and the third must stay.")
	s.Duration = 82 * time.Second
	s.Groups = append(s.Groups, beacons("others", 4), beacons("idle", 1))
	p := &s.Placements[0]
	p.On, p.Spares, p.Beacons, p.Silence = append(p.On, "others"), append(p.Spares, "idle"), 7, 40*time.Second
	s.Work = []Work{
		{&workload.Chat{Groups: []string{"anna"}, Operations: 6}}, // with a rival beside her she would be held to no time
		{&workload.Quorum{Groups: []string{"people"}, Authors: 8, Operations: 60, Reads: 0.7}},
	}
	s.Faults = []Fault{
		switchedOff(3300*time.Millisecond, s.Duration, "first"), switchedOff(6300*time.Millisecond, s.Duration, "second"),
		switchedOff(4*time.Second, 8*time.Second, "third"),
	}
	return s
}

// falseSuspicion covers REP-2, REP-5.
func falseSuspicion() Scenario {
	s := guarded("false-suspicion", "Two owners each lose contact with a different live beacon and replace it. Other clients still use those beacons, and quorum reads must stay linearizable.")
	s.Duration = 45 * time.Second
	for _, pair := range [][]string{{"anna", "first"}, {"boris", "second"}} {
		s.Faults = append(s.Faults, Fault{&fault.PartialSpec{Who: fault.Who{Groups: pair[:1]}, To: pair[1:], When: between(8*time.Second, 40*time.Second)}})
	}
	return s
}

// wideGraph covers REP-4.
func wideGraph() Scenario {
	s := base("wide-graph", "Queries fetch data from 56 spaces, and each node can cache about one. Each node replicates one space, and some replicas go offline.")
	s.Nodes, s.Duration, s.Spaces = 168, 40*time.Second, nil
	for i := range 56 {
		s.Spaces = append(s.Spaces, fmt.Sprint("topic-", i+1))
	}
	s.Groups = []Group{{Name: "people", Role: "owner"}}
	s.Node.Receipts, s.Node.Shelf = 1, 12<<10
	s.Work = []Work{
		{&workload.Graph{Groups: []string{"people"}, Operations: 2000, Until: 25 * time.Second}},
		{&workload.Across{Queries: workload.Queries{Groups: []string{"people"}, Authors: 30, Operations: 200}}},
	}
	s.Faults = []Fault{{&fault.OfflineSpec{Who: fault.Who{Share: 0.2}, When: between(28*time.Second, s.Duration)}}}
	return s
}

// prioritised is a project whose notes and messages two keepers have, and visitors who query these.
func prioritised(name, about string) Scenario {
	s := beaconed(name, about)
	s.Duration, s.Spaces, s.Node.Shelf = 45*time.Second, []string{"project", "lobby"}, 1<<20
	s.Groups[1].Spaces = s.Spaces[:1]
	s.Groups = append(s.Groups, Group{Name: "keepers", Count: 2, Beacon: true, Keeper: true, Spaces: s.Spaces[:1]},
		Group{Name: "visitors", Count: 5, Role: "guest", Spaces: s.Spaces[1:]})
	s.Placements[0].Priority = []string{"note", "refers_to", "Message"}
	s.Work = []Work{
		{&workload.Chat{Groups: []string{"owners", "people"}, Authors: 10, Operations: 40}},
		{&workload.Graph{Groups: []string{"people"}, Operations: 50, Until: 10 * time.Second}},
		{&workload.Quorum{Groups: []string{"people"}, Authors: 10, Operations: 100, Reads: 0.3, End: 15 * time.Second}},
		{&workload.Across{Queries: workload.Queries{Groups: []string{"visitors"}, Operations: 50}, Priority: true}},
	}
	return s
}

// priorityBeacons covers REP-1, REP-4.
func priorityBeacons() Scenario {
	s := prioritised("priority-beacons", "Two beacons keep only a priority subgraph, and all full replicas fail. These two then restart. Visitors must still be able to query the subgraph, and be told that it may be stale.")
	s.Duration = time.Minute
	s.Faults = []Fault{
		switchedOff(2*time.Second, s.Duration, "first"), switchedOff(20*time.Second, s.Duration, "owners", "people", "others"),
		switchedOff(21*time.Second, 22*time.Second, "keepers", "visitors"),
	}
	return s
}

// keepersCutOff covers REP-1, REP-4.
func keepersCutOff() Scenario {
	s := prioritised("keepers-cut-off", "Priority-subgraph replicas lose contact with the full beacons. Clients keep writing, and visitors with small caches must get new data from the full beacons.")
	s.Node.Shelf = 24 << 10
	s.Faults = []Fault{{&fault.PartialSpec{Who: fault.Who{Groups: []string{"keepers"}}, To: []string{"first", "others"}, When: between(8*time.Second, s.Duration)}}}
	return s
}

// bareLies covers REP-1, SEC-2.
func bareLies() Scenario {
	s := prioritised("bare-lies", "One beacon is down and another serves operations without their bodies. Priority-subgraph replicas and visitors must still get the whole operations.")
	liar := beacons("redactor", 1)
	liar.Liar = &Liar{&byzantine.Withholder{Bodies: true}}
	s.Groups = append(s.Groups, liar)
	s.Faults = []Fault{switchedOff(2*time.Second, s.Duration, "first")}
	return s
}

// nothingNew covers REP-4, SEC-2.
func nothingNew() Scenario {
	s := base("nothing-new", "One replica of each space falsely answers that it has nothing new. Queries across spaces must still be up to date.")
	s.Duration, s.Spaces, s.Node.Shelf = 20*time.Second, []string{"maps", "minutes", "recipes", "lobby"}, 64<<10
	s.Groups = []Group{
		{Name: "writers", Count: 9, Role: "owner", Spaces: s.Spaces[:3]},
		{Name: "withholders", Count: 3, Spaces: s.Spaces[:3], Liar: &Liar{&byzantine.Withholder{}}},
		{Name: "people", Role: "owner", Spaces: s.Spaces[3:]},
	}
	s.Work = []Work{
		{&workload.Graph{Groups: []string{"writers"}, Operations: 120}},
		{&workload.Across{Queries: workload.Queries{Groups: []string{"writers", "people"}, Operations: 200}}},
	}
	return s
}

// longFetch covers REP-4, SEC-2.
func longFetch() Scenario {
	s := base("long-fetch", "Fetching a space takes longer than the client waits for its query. One replica also claims to have nothing. Partial results must be marked as stale.")
	s.Spaces, s.Node.Shelf, s.Node.Receipts = []string{"archive", "lobby"}, 64<<10, 1
	s.Network = Network{Kind: "fixed", Latency: 350 * time.Millisecond}
	s.Groups = []Group{
		{Name: "writers", Count: 2, Role: "owner", Spaces: s.Spaces[:1]},
		{Name: "withholder", Count: 1, Spaces: s.Spaces[:1], Liar: &Liar{&byzantine.Withholder{}}},
		{Name: "people", Role: "owner", Spaces: s.Spaces[1:]},
	}
	s.Work = []Work{
		{&workload.Graph{Groups: []string{"writers"}, Operations: 2000, Until: 10 * time.Second}},
		{&workload.Across{Queries: workload.Queries{Groups: []string{"people"}, Operations: 60}}},
	}
	return s
}
