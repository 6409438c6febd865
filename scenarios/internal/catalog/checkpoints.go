package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func checkpointsTopic() Topic {
	return Topic{"Checkpoints", []Entry{
		newestOnly(checkpoints()), newestOnly(voterCrash()), newestOnly(splitVotes()), newestOnly(doubleVoters()),
		newestOnly(rivalCheckpoints()),
		newestOnly(forgottenVotes()), newestOnly(restoredMidRound()),
		newestOnly(loneVoter()), newestOnly(lostQuorum()), newestOnly(lateRemovals()),
		newestOnly(erasureDay()), newestOnly(falseErasers()),
		newestOnly(teamLife()),
	}}
}

// withVoters returns 20 s of chat and of writes that ask for the reply final. The space's voters are the groups "first",
// "second" and "third", in three regions.
func withVoters(name, about string) Scenario {
	s := base(name, about)
	s.Nodes, s.Duration = 24, 20*time.Second
	voters := []string{"first", "second", "third"}
	for i, site := range []string{"EU", "NA", "AP"} {
		g := beacons(voters[i], 1)
		g.Site = site
		s.Groups = append(s.Groups, g)
	}
	s.Placements = []Placement{{Space: "project", On: voters}}
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 10, Operations: 30}},
		{Spec: &workload.Finality{Groups: []string{"people"}, Authors: 10, Operations: 30}},
	}
	s.Waive = append(s.Waive, Waiver{Checker: "linearizability", Why: "the scenario makes no quorum read"})
	return s
}

// withFourVoters is withVoters with a group "fourth", and so a quorum of three.
func withFourVoters(name, about string, fourth *Liar) Scenario {
	s := withVoters(name, about)
	g := beacons("fourth", 1)
	g.Liar = fourth
	s.Placements[0].On = append(s.Placements[0].On, g.Name)
	s.Placements[0].Beacons = 4
	return withGroups(s, g)
}

func finalWithin(metric, limit string) []script.Assertion {
	return []script.Assertion{{Name: "final-in-time", Metric: metric, Below: limit}}
}

func checkpoints() Scenario {
	s := withVoters("checkpoints", "Three beacons in different regions certify checkpoints. Nine in ten writes that ask for it must be final within 2 s.")
	// Of fewer writes, the 90th percentile is that of a single lost packet.
	s.Duration, s.Sample = 80*time.Second, 20*time.Second
	s.Work[1].Spec.(*workload.Finality).Operations = 120
	s.Assert = finalWithin("time until final p90", "2s")
	return s
}

func voterCrash() Scenario {
	s := withVoters("voter-crash", "One of three voters loses power and stays down. Writes must be final within 15 s.")
	s.Faults = []Fault{powerOff(5*time.Second, s.Duration, "first")}
	s.Assert = finalWithin("time until final p100", "15s")
	return s
}

// cutAfterCommit isolates a voter for longer than a round, just when it has stored something that it is about to send.
func cutAfterCommit(group string, at time.Duration, nth int) Fault {
	when := fault.When{Begin: at, End: at + 5*time.Second, Trigger: &fault.Trigger{After: "committed", Of: "strict", Nth: nth}}
	return Fault{Spec: &fault.HoldSpec{Who: fault.Who{Groups: []string{group}}, When: when, Spells: fault.Spells{Length: 3 * time.Second}}}
}

// splitVotes ends rounds half done, so that some voters are locked and others are not.
func splitVotes() Scenario {
	s := withVoters("split-votes", "Voters are cut off and lose power in the middle of rounds. They must keep their locks, and certify one chain.")
	s.Nodes, s.Duration = 10, time.Minute
	s.Work[1] = Work{Spec: &workload.Finality{Groups: []string{"people"}, Operations: 90}}
	voters := s.Placements[0].On
	for i := range 12 {
		voter := voters[i%3]
		if i < 4 { // the third is down, so the round cannot end without this one
			voter = voters[i%2]
		}
		s.Faults = append(s.Faults, cutAfterCommit(voter, time.Duration(3+4*i)*time.Second, 2+i%5))
	}
	s.Faults = append(s.Faults, powerOff(2*time.Second, 19*time.Second, "third"), Fault{Spec: &fault.PowerLossSpec{
		Who: fault.Who{Groups: voters}, When: between(20*time.Second, 55*time.Second), Times: 2, Restart: restart(50*time.Millisecond, time.Second),
	}})
	return s
}

func doubleVoters() Scenario {
	s := withFourVoters("double-voters", "One of four voters tells the others different votes. They must certify one chain, also while one is cut off.",
		&Liar{Spec: &byzantine.DoubleVoter{}})
	s.Nodes = 12
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{Who: fault.Who{Groups: []string{"third"}}, When: between(12*time.Second, 17*time.Second)}}}
	return s
}

func rivalCheckpoints() Scenario {
	s := withOwnerOnWatch(withVoters("rival-checkpoints", "One of three voters votes twice, which a quorum of two cannot tolerate. Nodes must report the conflict, and agree."))
	s.Groups[len(s.Groups)-1].Liar = &Liar{Spec: &byzantine.DoubleVoter{}}
	s.Duration = 90 * time.Second // only some second votes make a conflict, and the owner needs time to see the stall
	s.Work[1] = Work{Spec: &workload.Finality{Groups: []string{"people"}, Operations: 90, Force: []string{"owners"}}}
	s.Assert = []script.Assertion{
		{Name: "reported", Sometimes: "true", Groups: []string{"owners"}, View: "view_finality", Field: "conflict", Equals: true},
		{Name: "forced", Metric: "checkpoints forced", AtLeast: 1},
	}
	return s
}

func wipe(at time.Duration, groups ...string) Fault {
	return Fault{Spec: &fault.LostDiskSpec{Groups: groups, When: between(at, at+2*time.Second), Restart: restart(200*time.Millisecond, 0)}}
}

func restore(at time.Duration, groups ...string) Fault {
	return Fault{Spec: &fault.RestoredDiskSpec{
		Who: fault.Who{Groups: groups}, When: between(at, at+2*time.Second), Backup: at / 2, Restart: restart(200*time.Millisecond, 0),
	}}
}

func forgottenVotes() Scenario {
	s := withVoters("forgotten-votes", "One voter loses its disk, and later a second is restored from a backup. Both must vote again, for the third then dies.")
	s.Nodes, s.Duration = 12, 45*time.Second
	dies := fault.When{Begin: 35 * time.Second, End: s.Duration, Lasting: true}
	s.Faults = []Fault{
		wipe(5*time.Second, "first"), restore(20*time.Second, "second"),
		{Spec: &fault.PowerLossSpec{Who: fault.Who{Groups: []string{"third"}}, When: dies, Restart: restart(time.Second, 0)}},
	}
	return s
}

// restoredMidRound has a voter forget a vote that only one other has seen, and then meet the third.
func restoredMidRound() Scenario {
	s := withVoters("restored-mid-round", "A voter is restored from a backup while the others cannot reach each other. It must not vote a second time.")
	s.Nodes = 8
	s.Groups = append(s.Groups, Group{Name: "near", Count: 1, Role: "member"})
	s.Work[1] = Work{Spec: &workload.Finality{Groups: []string{"owners", "people", "near"}, Operations: 40}}
	s.Faults = []Fault{
		{Spec: &fault.PartitionSpec{Who: fault.Who{Groups: []string{"third", "near"}}, When: between(time.Second, 13*time.Second)}},
		{Spec: &fault.PartitionSpec{Who: fault.Who{Groups: []string{"first", "third", "near"}}, When: between(10*time.Second, s.Duration)}},
		restore(10*time.Second, "first"),
	}
	return s
}

// withOwnerOnWatch has an owner force a checkpoint after a stall, which every later write must then follow.
func withOwnerOnWatch(s Scenario) Scenario {
	s.Nodes, s.Duration = 12, 35*time.Second
	s.Work[1] = Work{Spec: &workload.Finality{Groups: []string{"people"}, Operations: 30, Force: []string{"owners"}}}
	s.Assert = []script.Assertion{
		{Name: "forced-once", Metric: "checkpoints forced", Equals: 1},
		{Name: "all-final", Groups: []string{"people"}, View: "view_finality", Field: "pending", Equals: 0},
	}
	return s
}

func loneVoter() Scenario {
	s := withOwnerOnWatch(withVoters("lone-voter", "A space's only beacon is restored from a backup. Checkpoints stall until an owner forces one."))
	s.Groups = s.Groups[:len(s.Groups)-2]
	s.Placements = []Placement{{Space: "project", Kind: "personal", On: []string{"first"}}}
	s.Faults = []Fault{restore(8*time.Second, "first")}
	return s
}

func lostQuorum() Scenario {
	s := withOwnerOnWatch(withVoters("lost-quorum", "Two of three voters lose their votes at once. Work goes on, and is final once an owner has forced a checkpoint."))
	s.Faults = []Fault{restore(8*time.Second, "first", "second")}
	return s
}

func lateRemovals() Scenario {
	s := withVoters("late-removals", "Admins who are cut off from the voters revoke others. Forks are revealed late too, and no final verdict may change.")
	s.Charters = []Charter{{Space: "project", Delegation: true}}
	s.Groups = append(s.Groups, Group{Name: "admins", Count: 3, Role: "admin"}, Group{Name: "away", Count: 2, Role: "admin"},
		byzantineCount("member", 1, &byzantine.Equivocator{Every: 1, Late: 12 * time.Second}))
	s.Work = []Work{
		{Spec: &workload.Finality{Groups: []string{"people", "admins", "away"}, Operations: 60}},
		{Spec: &workload.Graph{Groups: []string{"liars"}, Operations: 6, Until: 6 * time.Second}},
		{Spec: &workload.Roles{By: []string{"away"}, Of: []string{"admins", "people"}, Changes: 10, Revoke: 1, Admins: true}},
		{Spec: &workload.Roles{By: []string{"admins"}, Of: []string{"away", "people"}, Changes: 4, Revoke: 1, Admins: true}},
	}
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{Who: fault.Who{Groups: []string{"away"}}, When: between(time.Second, 18*time.Second)}}}
	return s
}
