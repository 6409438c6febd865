package scenarios

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// equivocators tell different neighbours different things. However many there are, so few of them write that some write
// twice: every second operation has a twin.
// It covers SEC-2, I14, I15.
func equivocators() Scenario {
	s := base("equivocators", "Byzantine members sign two operations for one position in their chain. Each is shown to half of the network.")
	s.Groups = append(s.Groups, lying("liars", "member", 0.15, &byzantine.Equivocator{}))
	s.Work = append(s.Work, Work{&workload.Chat{Groups: []string{"liars"}, Authors: 20, Operations: 40}})
	return s
}

// lateTwins show the other side of a fork long after the first, when a part of the network is cut off and nobody writes any
// more in that space: the twins are more heads than one frame names, nothing is built on them, and the space is at peace only
// once everybody has them all. In the other space people go on from single edits of texts of which some have twins.
// It covers SEC-2, VM-4, I14, I15.
func lateTwins() Scenario {
	s := base("late-twins", "Forks are revealed late, in an idle space, during a partition. In a second space, clients edit versions of texts that contain one side of a fork.")
	s.Spaces = []string{"project", "archive"}
	liars := lying("liars", "member", 0.1, &byzantine.Equivocator{})
	late := lying("late", "member", 0.12, &byzantine.Equivocator{Every: 1, Late: 12 * time.Second})
	liars.Spaces, late.Spaces = []string{"project"}, []string{"archive"}
	s.Groups = []Group{owners(), {Name: "people", Role: "member", Spaces: []string{"project"}},
		{Name: "readers", Share: 0.3, Role: "member", Spaces: []string{"archive"}}, liars, late}
	s.Work = []Work{
		{&workload.Graph{Groups: []string{"people"}, Operations: 100, Drafts: 0.5}},
		{&workload.Graph{Groups: []string{"liars"}, Authors: 15, Operations: 30, Drafts: 0.8}},
		{&workload.Graph{Groups: []string{"late"}, Authors: 20, Operations: 40, Until: 12 * time.Second}},
	}
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Share: 0.4}, When: between(13*time.Second, 26*time.Second)}}}
	return s
}

// turncoats take back what they did, the last thing first: each twin makes a little more of their chain void, after others have built
// on it. Writes, moves and grants lose their effect one by one, and results while their task is open.
// It covers SEC-2, SEC-3, I14, I19.
func turncoats() Scenario {
	s := base("turncoats", "Admins and workers fork their chains further and further back. Their edits, grants and compute results are invalidated one by one.")
	s.Nodes, s.Duration, s.Sample, s.Waive = 24, 20*time.Second, 2*time.Second, nil
	admins := lying("admins", "admin", 0, &byzantine.Equivocator{Every: 1, Late: 10 * time.Second, Backwards: true})
	liars := lying("liars", "member", 0, &byzantine.Equivocator{Every: 3})
	admins.Count, liars.Count = 3, 2
	s.Groups = append(s.Groups, Group{Name: "guests", Count: 3, Role: "guest"}, Group{Name: "lenders", Count: 4, Role: "member", Device: "laptop"}, admins, liars)
	s.Work = []Work{
		{&workload.Graph{Groups: []string{"people", "guests"}, Operations: 120}},
		{&workload.Graph{Groups: []string{"admins"}, Operations: 90, Until: 10 * time.Second}},
		{&workload.Roles{By: []string{"admins"}, Of: []string{"guests"}, Changes: 16}},
		{&workload.Graph{Groups: []string{"liars"}, Operations: 6}}, // so that one forks even if the lottery never draws them
		{&workload.Compute{Lenders: []string{"lenders", "liars"}, Givers: []string{"people"}, Tasks: 20}},
	}
	return s
}

// forgers alter what they pass on, and sign in the names of others.
// It covers SEC-2, I12.
func forgers() Scenario {
	s := base("forgers", "Byzantine peers forward altered operations and forge signatures. Nodes must reject the forgeries and still accept the originals.")
	writer := lying("writer", "member", 0, &byzantine.Forger{Every: 16})
	writer.Count = 1
	s.Groups = append(s.Groups, lying("liars", "", 0.2, &byzantine.Forger{}), writer)
	s.Work = append(s.Work, Work{&workload.Graph{Groups: []string{"writer"}, Operations: 10, Until: 5 * time.Second}}) // so that others know its certificate
	return s
}

// trespassers write without the right to.
// It covers SEC-1, I18, I20.
func trespassers() Scenario {
	s := base("trespassers", "Outsiders and guests write without permission and grant themselves roles. Their signatures are valid, but none of it may take effect.")
	s.Groups = append(s.Groups, lying("liars", "", 0.2, &byzantine.Trespasser{}), lying("guests", "guest", 0.1, &byzantine.Trespasser{Gap: 3 * time.Second}))
	return s
}

// misfits break a rule of form where nothing else speaks against them.
// It covers VM-5, SEC-2, I12.
func misfits() Scenario {
	s := base("misfits", "Byzantine admins sign malformed operations, each followed by a valid one. Each breaks one format rule. Every node must reject the first and accept the second.")
	liars := lying("liars", "admin", 0.15, &byzantine.Misfit{Gap: 2 * time.Second})
	liars.All = true
	s.Spaces = []string{"project", "guild"}
	s.Groups = append(s.Groups, liars)
	return s
}

// hoarders fill what others keep until its causes come.
// It covers VM-6, SEC-2.
func hoarders() Scenario {
	s := base("hoarders", "A Byzantine member sends thousands of operations with missing parents. Some others depend on rejected operations. They must not delay anyone else's operations.")
	s.Groups = append(s.Groups, Group{Name: "liars", Count: 1, Role: "member", Device: "laptop", Liar: &Liar{&byzantine.Hoarder{}}})
	return s
}

// withholders pass nothing on.
// It covers VM-6, SIM-3.
func withholders() Scenario {
	s := base("withholders", "A quarter of the peers receive everything and forward nothing. Operations must find paths around them.")
	s.Groups = append(s.Groups, lying("liars", "member", 0.25, &byzantine.Withholder{}))
	return s
}

// lyingWorkers return wrong results, each his own.
// It covers TASK-2, TASK-3, SEC-3, I23.
func lyingWorkers() Scenario {
	s := base("lying-workers", "A quarter of the workers return wrong results, each a different one. Requiring a quorum of equal results must keep them out.")
	s.Groups = []Group{owners(), {Name: "people", Role: "member"}, {Name: "lenders", Share: 0.3, Role: "member", Device: "laptop"},
		lying("liars", "member", 0.1, &byzantine.LyingWorker{})}
	return s.lending(24, "people", "lenders", "liars")
}

// devices has colluders lose their disks again and again, and come back as other devices of the same people. Two of them are
// one short of the quorum of 3, whatever number of devices they have.
// It covers SEC-3, I23.
func devices() Scenario {
	s := base("devices", "Workers, colluders included, lose their disks and return with new keys. One user's devices must not count as several votes.")
	s.Nodes, s.Duration, s.Sample, s.Waive = 24, 40*time.Second, 10*time.Second, nil
	liars := lying("liars", "member", 0, &byzantine.Colluder{})
	liars.Count = 2
	s.Groups = append(s.Groups, Group{Name: "lenders", Count: 4, Role: "member", Device: "laptop"}, liars)
	s.Work = []Work{
		{&workload.Chat{Groups: []string{"owners", "people"}, Authors: 6, Operations: 40}},
		{&workload.Compute{Lenders: []string{"lenders", "liars"}, Givers: []string{"owners", "people"}, Tasks: 60, Quorum: 3, Workers: 4}},
	}
	s.Faults = []Fault{{&fault.LostDiskSpec{
		When: between(4*time.Second, 38*time.Second), Times: 24, AtOnce: 1, Restart: restart(200*time.Millisecond, 500*time.Millisecond),
	}}}
	return s
}

// secondRound draws as many workers at first as must agree, and some of them lie. Two people give all tasks, so that they wait for
// several at once.
// It covers TASK-2, I23.
func secondRound() Scenario {
	s := base("second-round", "A quorum needs every worker drawn, and some workers return wrong results. The requester must then ask more workers.")
	s.Nodes, s.Waive = 24, nil
	s.Groups = append(s.Groups, Group{Name: "lenders", Share: 0.4, Role: "member", Device: "laptop"}, lying("liars", "member", 0.2, &byzantine.LyingWorker{}))
	s.Work = []Work{{&workload.Compute{Lenders: []string{"lenders", "liars"}, Givers: []string{"owners"}, Tasks: 60, Quorum: 2, Workers: 2, Withdraw: 0.5}}}
	return s
}

// squatters dial everybody.
// It covers SEC-2, VM-6.
func squatters() Scenario {
	s := base("squatters", "A third of the peers dial everyone constantly to use up connection slots. They stay silent on half of these connections, and tabs crash. Nodes must keep slots for peers of their own choice.")
	s.Durable = 0.6 // most whom a host did not choose are liars, and are asked for receipts too
	s.Groups = append(s.Groups, lying("liars", "member", 0.35, &byzantine.Squatter{}))
	s.Faults = []Fault{{&fault.TabCrashSpec{Who: fault.Who{Share: 0.2}, When: between(10*time.Second, 28*time.Second), Restart: restart(time.Second, 4*time.Second)}}}
	return s
}

// meddlers have no part in the tasks that they talk about.
// It covers SEC-3, TASK-3.
func meddlers() Scenario {
	s := base("meddlers", "Uninvited nodes answer tasks, add workers to them and accept results. Honest nodes must ignore them.")
	s.Nodes, s.Waive = 24, nil
	s.Groups = append(s.Groups, Group{Name: "lenders", Share: 0.4, Role: "member", Device: "laptop"}, lying("meddlers", "member", 0.2, &byzantine.Meddler{}))
	s.Work = []Work{{&workload.Compute{Lenders: []string{"lenders"}, Givers: []string{"people"}, Tasks: 30, Spoilt: 0.2}}}
	return s
}

// colludingWorkers are so many that a wrong result is accepted all but certainly.
// It covers SEC-3, I23.
func colludingWorkers() Scenario {
	s := base("colluding-workers", "Most workers return the same wrong result; the compute checker must fail. A quorum of two cannot withstand this.")
	s.Groups = []Group{owners(), {Name: "people", Role: "member"}, {Name: "lenders", Share: 0.1, Role: "member", Device: "laptop"},
		lying("liars", "member", 0.4, &byzantine.Colluder{})}
	s = s.lending(24, "people", "lenders", "liars")
	s.Expect = []string{"fail compute"}
	return s
}
