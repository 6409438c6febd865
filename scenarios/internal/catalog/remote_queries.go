package catalog

import (
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func remoteQueriesTopic() Topic {
	return Topic{"Queries across spaces", []Entry{
		newestOnly(wideGraph()), newestOnly(priorityBeacons()), newestOnly(keepersCutOff()), newestOnly(bareLies()),
		newestOnly(nothingNew()), newestOnly(longFetch()), newestOnly(barePages()), newestOnly(lastKeeper()),
	}}
}

// withPrioritySubgraph returns a space whose notes and messages form a priority subgraph on two beacons, and visitors who
// query it.
func withPrioritySubgraph(name, about string) Scenario {
	s := onBeacons(name, about)
	s.Duration, s.Spaces, s.Node.Shelf = 45*time.Second, []string{"project", "lobby"}, 1<<20
	s.Groups[1].Spaces = s.Spaces[:1]
	s.Groups = append(s.Groups, Group{Name: "keepers", Count: 2, Beacon: true, Keeper: true, Spaces: s.Spaces[:1]},
		Group{Name: "visitors", Count: 5, Role: "guest", Spaces: s.Spaces[1:]})
	s.Placements[0].Priority = []string{"note", "refers_to", "Message"}
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 10, Operations: 40}},
		{Spec: &workload.Graph{Groups: []string{"people"}, Operations: 50, Until: 10 * time.Second}},
		{Spec: &workload.Quorum{Groups: []string{"people"}, Authors: 10, Operations: 100, Reads: 0.3, End: 15 * time.Second}},
		{Spec: &workload.Across{Queries: workload.Queries{Groups: []string{"visitors"}, Operations: 50}, Priority: true}},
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
		{Spec: &workload.Graph{Groups: []string{"people"}, Operations: 2000, Until: 25 * time.Second}},
		{Spec: &workload.Across{Queries: workload.Queries{Groups: []string{"people"}, Authors: 30, Operations: 200}}},
	}
	s.Faults = []Fault{{Spec: &fault.OfflineSpec{Who: fault.Who{Share: 0.2}, When: between(28*time.Second, s.Duration)}}}
	return s
}

// priorityBeacons covers REP-1, REP-4.
func priorityBeacons() Scenario {
	s := withPrioritySubgraph("priority-beacons", "Two beacons keep only a priority subgraph, and all full replicas fail. These two then restart. Visitors must still be able to query the subgraph, and be told that it may be stale.")
	s.Duration = time.Minute
	s.Faults = []Fault{
		powerOff(2*time.Second, s.Duration, "first"), powerOff(20*time.Second, s.Duration, "owners", "people", "others"),
		powerOff(21*time.Second, 22*time.Second, "keepers", "visitors"),
	}
	return s
}

// keepersCutOff covers REP-1, REP-4.
func keepersCutOff() Scenario {
	s := withPrioritySubgraph("keepers-cut-off", "Priority-subgraph replicas lose contact with the full beacons. Clients keep writing, and visitors with small caches must get new data from the full beacons.")
	s.Node.Shelf = 24 << 10
	s.Faults = []Fault{{Spec: &fault.PartialSpec{Who: fault.Who{Groups: []string{"keepers"}}, To: []string{"first", "others"}, When: between(8*time.Second, s.Duration)}}}
	return s
}

// bareLies covers REP-1, SEC-2.
func bareLies() Scenario {
	s := withPrioritySubgraph("bare-lies", "One beacon is down and another serves operations without their bodies. Priority-subgraph replicas and visitors must still get the whole operations.")
	liar := beacons("redactor", 1)
	liar.Liar = &Liar{Spec: &byzantine.Withholder{Bodies: true}}
	s.Groups = append(s.Groups, liar)
	s.Faults = []Fault{powerOff(2*time.Second, s.Duration, "first")}
	return s
}

// nothingNew covers REP-4, SEC-2.
func nothingNew() Scenario {
	s := base("nothing-new", "One replica of each space falsely answers that it has nothing new. Queries across spaces must still be up to date.")
	s.Duration, s.Spaces, s.Node.Shelf = 20*time.Second, []string{"maps", "minutes", "recipes", "lobby"}, 64<<10
	s.Groups = []Group{
		{Name: "writers", Count: 9, Role: "owner", Spaces: s.Spaces[:3]},
		{Name: "withholders", Count: 3, Spaces: s.Spaces[:3], Liar: &Liar{Spec: &byzantine.Withholder{}}},
		{Name: "people", Role: "owner", Spaces: s.Spaces[3:]},
	}
	s.Work = []Work{
		{Spec: &workload.Graph{Groups: []string{"writers"}, Operations: 120}},
		{Spec: &workload.Across{Queries: workload.Queries{Groups: []string{"writers", "people"}, Operations: 200}}},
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
		{Name: "withholder", Count: 1, Spaces: s.Spaces[:1], Liar: &Liar{Spec: &byzantine.Withholder{}}},
		{Name: "people", Role: "owner", Spaces: s.Spaces[1:]},
	}
	s.Work = []Work{
		{Spec: &workload.Graph{Groups: []string{"writers"}, Operations: 500, Until: 10 * time.Second}},
		// These make the log long. At this rate, many graph edits would follow their element's deletion and be denied.
		{Spec: &workload.Chat{Groups: []string{"writers"}, Operations: 1500, Channels: 1, Until: 10 * time.Second}},
		{Spec: &workload.Across{Queries: workload.Queries{Groups: []string{"people"}, Operations: 60}}},
	}
	return s
}

// barePages covers REP-4, SEC-2.
func barePages() Scenario {
	s := nothingNew()
	s.Name, s.About = "bare-pages", "One replica of each space serves its operations without their bodies. Queries across spaces must use another replica."
	s.Groups[1].Liar = &Liar{Spec: &byzantine.Withholder{Bodies: true}}
	return s
}

// lastKeeper covers REP-1, REP-4.
func lastKeeper() Scenario {
	s := withPrioritySubgraph("last-keeper", "Only one replica of a priority subgraph stays up, so none confirms its pages. Visitors must still be shown what it has, marked as stale.")
	s.Groups[4].Count = 1
	s.Groups = append(s.Groups, Group{Name: "lost", Count: 1, Beacon: true, Keeper: true, Spaces: s.Spaces[:1]})
	s.Faults = []Fault{powerOff(20*time.Second, s.Duration, "owners", "people", "first", "others", "lost"), powerOff(21*time.Second, 22*time.Second, "visitors")}
	return s
}
