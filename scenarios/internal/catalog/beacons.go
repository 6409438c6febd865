package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func beaconsTopic() Topic {
	return Topic{"Beacons and quorum reads", []Entry{
		newestOnly(beaconLoss()), newestOnly(beaconAmnesia()), newestOnly(allBeaconsDown()),
		newestOnly(allClientsClosed()), newestOnly(minority()), newestOnly(spaceMigration()),
		newestOnly(beaconReplacement()), newestOnly(twoBeaconsDie()), newestOnly(falseSuspicion()),
		newestOnly(forgetfulBeacon()), newestOnly(staleBeacon()), newestOnly(placementHijack()),
		newestOnly(beaconBadDisk()), newestOnly(lastingFaults()),
	}}
}

// onBeacons returns one minute of chat, counter updates and quorum reads on three beacons, in the groups "first" and
// "others".
func onBeacons(name, about string) Scenario {
	s := base(name, about)
	s.Duration = time.Minute
	s.Groups = append(s.Groups, beacons("first", 1), beacons("others", 2))
	s.Placements = []Placement{{Space: "project", On: []string{"first", "others"}}}
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 20, Operations: 40}},
		{Spec: &workload.Quorum{Groups: []string{"people"}, Authors: 30, Operations: 400, Reads: 0.65}},
	}
	return s
}

// withSpares returns a space on three beacons with two spares, whose two owners are signed in.
func withSpares(name, about string) Scenario {
	s := onBeacons(name, about)
	s.Groups = []Group{
		{Name: "anna", Count: 1, Role: "owner"}, {Name: "boris", Count: 1, Role: "owner"}, {Name: "people", Role: "member"},
		beacons("first", 1), beacons("second", 1), beacons("third", 1), beacons("spare", 1), beacons("reserve", 1),
	}
	s.Placements = []Placement{{Space: "project", On: []string{"first", "second", "third"}, Spares: []string{"spare", "reserve"}}}
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"anna", "boris"}, Operations: 6}},
		{Spec: &workload.Quorum{Groups: []string{"people"}, Authors: 16, Operations: 250, Reads: 0.7}},
	}
	return s
}

// shortOnBeacons returns a shorter version of onBeacons.
func shortOnBeacons(name, about string) Scenario {
	s := onBeacons(name, about)
	s.Duration, s.Work[1] = 20*time.Second, Work{Spec: &workload.Quorum{Groups: []string{"people"}, Authors: 12, Operations: 120, Reads: 0.6}}
	return s
}

// powerOff cuts the power of some groups from begin to end.
func powerOff(begin, end time.Duration, groups ...string) Fault {
	return Fault{Spec: &fault.PowerLossSpec{Who: fault.Who{Groups: groups}, When: between(begin, end), Restart: restart(end-begin, 0)}}
}

// beaconLoss has all three kinds of placement. Its beacons fail during the workload's bursts.
// It covers REP-1, REP-3, REP-5.
func beaconLoss() Scenario {
	s := onBeacons("beacon-loss", "A minority of the beacons lose power during writes, again and again. A personal space, a project and a guild must stay available, and quorum reads linearizable.")
	s.Duration, s.Spaces = 40*time.Second, []string{"personal", "project", "guild"}
	s.Groups = append(s.Groups, beacons("fourth", 1), beacons("fifth", 1))
	s.Placements = append(s.Placements,
		Placement{Space: "personal", Kind: "personal", On: []string{"fifth"}},
		Placement{Space: "guild", Kind: "guild", On: []string{"first", "others", "fourth", "fifth"}})
	s.Work[1] = Work{Spec: &workload.Quorum{Groups: []string{"people"}, Authors: 48, Operations: 1500, Reads: 0.7}}
	for at := 6300 * time.Millisecond; at < 32*time.Second; at += 12 * time.Second {
		s.Faults = append(s.Faults, powerOff(at, at+5*time.Second, "first"), powerOff(at+2*time.Second, at+7*time.Second, "fourth"))
	}
	return s
}

// beaconAmnesia wipes a beacon while the only other one with the newest writes is unreachable, and later needs it for a
// quorum.
// It covers REP-2, REP-3, REP-5.
func beaconAmnesia() Scenario {
	s := onBeacons("beacon-amnesia", "A beacon loses its disk and is cut off from those that know its writes. It must stay out of quorums until it has recovered them.")
	s.Duration = 80 * time.Second
	s.Groups = []Group{owners(), {Name: "people", Role: "member"}, {Name: "remote", Count: 6, Role: "member"}, beacons("first", 1), beacons("second", 1), beacons("third", 1)}
	s.Placements[0].On = []string{"first", "second", "third"}
	s.Work = append(s.Work, Work{Spec: &workload.Quorum{Groups: []string{"remote"}, Operations: 150, Reads: 1}})
	s.Faults = []Fault{
		{Spec: &fault.PartitionSpec{Who: fault.Who{Groups: []string{"remote", "third"}}, When: between(6*time.Second, 14*time.Second)}},
		{Spec: &fault.LostDiskSpec{Groups: []string{"first"}, When: between(13*time.Second, 15*time.Second), Restart: restart(2*time.Second, 0)}},
		{Spec: &fault.PartitionSpec{Who: fault.Who{Groups: []string{"remote", "third", "first"}}, When: between(13*time.Second, 30*time.Second)}},
		powerOff(60*time.Second, 80*time.Second, "second"),
	}
	return s
}

// allBeaconsDown covers REP-2, REP-5, VM-9.
func allBeaconsDown() Scenario {
	s := onBeacons("all-beacons-down", "All beacons lose power while clients keep reading and writing locally. Quorum reads return unknown, and writes must become durable when the beacons return.")
	s.Faults = []Fault{powerOff(10300*time.Millisecond, 28*time.Second, "first", "others")}
	return s
}

// allClientsClosed covers REP-1.
func allClientsClosed() Scenario {
	s := onBeacons("all-clients-closed", "All writers go offline, and new clients read the space from its beacons.")
	s.Groups = append(s.Groups, Group{Name: "visitors", Count: 6, Role: "guest"})
	s.Work = []Work{
		{Spec: &workload.Quorum{Groups: []string{"people"}, Authors: 30, Operations: 200, Reads: 0.3, End: 15 * time.Second}},
		{Spec: &workload.Quorum{Groups: []string{"visitors"}, Operations: 100, Reads: 1, Begin: 20 * time.Second, End: 50 * time.Second}},
	}
	s.Faults = []Fault{powerOff(time.Second, 18*time.Second, "visitors"), powerOff(16*time.Second, time.Minute, "owners", "people")}
	return s
}

// minority covers REP-5.
func minority() Scenario {
	s := onBeacons("minority", "One of three beacons is partitioned off with a quarter of the clients. Those clients write locally and their quorum reads return unknown; the majority must be served.")
	s.Groups = append(s.Groups, Group{Name: "few", Share: 0.25, Role: "member"})
	s.Work = append(s.Work, Work{Spec: &workload.Quorum{Groups: []string{"few"}, Authors: 10, Operations: 120, Reads: 0.65}})
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{Who: fault.Who{Groups: []string{"few", "first"}}, When: between(10300*time.Millisecond, 30*time.Second)}}}
	return s
}

// spaceMigration covers REP-2, REP-5.
func spaceMigration() Scenario {
	s := onBeacons("space-migration", "A dead beacon is replaced, then the space moves to three new beacons. The old beacons are switched off while clients read and write.")
	s.Duration = 70 * time.Second
	s.Groups = append(s.Groups, beacons("spare", 1), beacons("new", 3))
	s.Work = append(s.Work,
		Work{Spec: &workload.Move{By: []string{"owners"}, To: []string{"others", "spare"}, At: 14 * time.Second}},
		Work{Spec: &workload.Move{By: []string{"owners"}, To: []string{"new"}, At: 30 * time.Second}})
	s.Faults = []Fault{
		powerOff(time.Second, 14*time.Second, "spare"), powerOff(time.Second, 30*time.Second, "new"),
		powerOff(8300*time.Millisecond, s.Duration, "first"), powerOff(45300*time.Millisecond, s.Duration, "others", "spare"),
	}
	return s
}

// beaconReplacement covers REP-2, REP-3, REP-5.
func beaconReplacement() Scenario {
	s := withSpares("beacon-replacement", "Two of three beacons fail permanently, one after the other. The owners' nodes must replace them with spares automatically; the second spare starts empty.")
	s.Duration = 76 * time.Second
	s.Faults = []Fault{
		powerOff(3300*time.Millisecond, s.Duration, "first"),
		powerOff(time.Second, 30*time.Second, "reserve"), powerOff(32300*time.Millisecond, s.Duration, "second"),
	}
	return s
}

// twoBeaconsDie covers REP-2.
func twoBeaconsDie() Scenario {
	s := withSpares("two-beacons-die", "Two of seven beacons fail permanently, and a third restarts. Each failed beacon must be replaced after its own timeout, and the third must stay.")
	s.Duration = 82 * time.Second
	s.Groups = append(s.Groups, beacons("others", 4), beacons("idle", 1))
	p := &s.Placements[0]
	p.On, p.Spares, p.Beacons, p.Silence = append(p.On, "others"), append(p.Spares, "idle"), 7, 40*time.Second
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"anna"}, Operations: 6}}, // with a second owner signed in, no replacement deadline would apply
		{Spec: &workload.Quorum{Groups: []string{"people"}, Authors: 8, Operations: 60, Reads: 0.7}},
	}
	s.Faults = []Fault{
		powerOff(3300*time.Millisecond, s.Duration, "first"), powerOff(6300*time.Millisecond, s.Duration, "second"),
		powerOff(4*time.Second, 8*time.Second, "third"),
	}
	return s
}

// falseSuspicion covers REP-2, REP-5.
func falseSuspicion() Scenario {
	s := withSpares("false-suspicion", "Two owners each lose contact with a different live beacon and replace it. Other clients still use those beacons, and quorum reads must stay linearizable.")
	s.Duration = 45 * time.Second
	for _, pair := range [][]string{{"anna", "first"}, {"boris", "second"}} {
		s.Faults = append(s.Faults, Fault{Spec: &fault.PartialSpec{Who: fault.Who{Groups: pair[:1]}, To: pair[1:], When: between(8*time.Second, 40*time.Second)}})
	}
	return s
}

// forgetfulBeacon covers REP-3, I3.
func forgetfulBeacon() Scenario {
	s := shortOnBeacons("forgetful-beacon", "One of three beacons acknowledges writes without storing them. It then restarts. Every durable write must be on an honest disk.")
	s.Groups[2].Liar = &Liar{Spec: &byzantine.Amnesiac{}}
	s.Work[1] = Work{Spec: &workload.Graph{Groups: []string{"people"}, Operations: 60}}
	s.Faults = []Fault{powerOff(9*time.Second, 10*time.Second, "first")}
	s.Waive = append(s.Waive, Waiver{Checker: "linearizability", Why: "no quorum reads: tolerating one Byzantine beacon takes four"})
	return s
}

// staleBeacon covers REP-5.
func staleBeacon() Scenario {
	s := shortOnBeacons("stale-beacon", "One of four beacons serves stale state to readers behind a partition. They reach only one other beacon, so their quorum reads must return unknown.")
	s.Groups[2].Liar = &Liar{Spec: &byzantine.Laggard{}}
	s.Placements[0].On, s.Placements[0].Beacons = []string{"first", "others", "far"}, 4
	s.Work = append(s.Work, Work{Spec: &workload.Quorum{Groups: []string{"remote"}, Operations: 60, Reads: 1}})
	s.Faults = []Fault{{Spec: &fault.PartialSpec{Who: fault.Who{Groups: []string{"remote", "far"}}, To: []string{"owners", "people", "others"}, When: between(6*time.Second, 16*time.Second)}}}
	return withGroups(s, Group{Name: "remote", Count: 4, Role: "member"}, beacons("far", 1))
}

// placementHijack covers REP-2, SEC-2.
func placementHijack() Scenario {
	s := shortOnBeacons("placement-hijack", "An admin who is no owner names itself as the space's only beacon. Nodes must keep using the beacons that the owners chose.")
	return withGroups(s, byzantineCount("admin", 1, &byzantine.Trespasser{Placement: true}))
}

// beaconBadDisk is beaconAmnesia with a disk that loses only some of its records.
// It covers REP-2, REP-3, REP-5.
func beaconBadDisk() Scenario {
	s := beaconAmnesia()
	s.Name, s.About = "beacon-bad-disk", "A beacon's disk is damaged while it is cut off from those that know its writes. It must stay out of quorums until it has recovered them."
	s.Faults[1] = Fault{Spec: &fault.BadDiskSpec{Who: fault.Who{Groups: []string{"first"}}, When: between(13*time.Second, 15*time.Second), Records: 0.2, Restart: restart(2*time.Second, 0)}}
	return s
}

// lastingFaults heals only a core, as the liveness mode of TigerBeetle's simulator does.
// It covers REP-3, REP-5.
func lastingFaults() Scenario {
	s := onBeacons("lasting-faults", "Faults never end, and the other hosts must converge and serve. A beacon dies, one peer cannot send, one cannot receive and one has a full disk.")
	s.Nodes, s.Duration = 12, 10*time.Second
	peers := []string{"mute", "deaf", "full"}
	for _, name := range peers {
		s.Groups = append(s.Groups, Group{Name: name, Count: 1, Role: "member"})
	}
	s.Work = []Work{{Spec: &workload.Quorum{Groups: append(peers, "owners", "people"), Operations: 80, Reads: 0.4}}}
	group := func(name string) fault.Who { return fault.Who{Groups: []string{name}} }
	forGood := fault.When{Begin: 4 * time.Second, End: s.Duration, Lasting: true}
	s.Faults = []Fault{
		{Spec: &fault.PartitionSpec{Who: group("owners"), When: between(3*time.Second, s.Duration)}},
		{Spec: &fault.PowerLossSpec{Who: group("first"), When: forGood, Restart: restart(time.Second, 0)}},
		{Spec: &fault.OneWaySpec{Who: group("mute"), When: forGood}},
		{Spec: &fault.OneWaySpec{Who: group("deaf"), When: forGood, Inward: true}},
		{Spec: &fault.FullDiskSpec{Who: group("full"), When: forGood}},
	}
	return s
}
