package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func byzantineAuthorsTopic() Topic {
	return Topic{"Byzantine authors", []Entry{
		portable(equivocators()), portable(lateTwins()), portable(turncoats()), newestOnly(twins()),
		newestOnly(framers()), portable(forgers()), newestOnly(impostors()), newestOnly(replayers()),
		portable(misfits()), newestOnly(timewarpers()),
	}}
}

// equivocators shows different operations to different neighbours. At any size, so few equivocators write that some write
// twice, which they must: only every second operation is forked.
// It covers SEC-2, I14, I15.
func equivocators() Scenario {
	s := base("equivocators", "Byzantine members sign two operations for one position in their chain. Each is shown to half of the network.")
	s.Groups = append(s.Groups, byzantineShare("liars", "member", 0.15, &byzantine.Equivocator{}))
	s.Work = append(s.Work, Work{Spec: &workload.Chat{Groups: []string{"liars"}, Authors: 20, Operations: 40}})
	return s
}

// lateTwins reveals the second branch of a fork long after the first, while part of the network is cut off and the space
// is idle. The forks make more heads than fit in one frame, nothing builds on them, and the space converges only when
// every node has all of them. In the other space, clients edit versions made by single edits, some of which are forked.
// It covers SEC-2, VM-4, I14, I15.
func lateTwins() Scenario {
	s := base("late-twins", "Forks are revealed late, in an idle space, during a partition. In a second space, clients edit versions of texts that contain one side of a fork.")
	s.Spaces = []string{"project", "archive"}
	liars := byzantineShare("liars", "member", 0.1, &byzantine.Equivocator{})
	late := byzantineShare("late", "member", 0.12, &byzantine.Equivocator{Every: 1, Late: 12 * time.Second})
	liars.Spaces, late.Spaces = []string{"project"}, []string{"archive"}
	s.Groups = []Group{owners(), {Name: "people", Role: "member", Spaces: []string{"project"}},
		{Name: "readers", Share: 0.3, Role: "member", Spaces: []string{"archive"}}, liars, late}
	s.Work = []Work{
		{Spec: &workload.Graph{Groups: []string{"people"}, Operations: 100, Drafts: 0.5}},
		{Spec: &workload.Graph{Groups: []string{"liars"}, Authors: 15, Operations: 30, Drafts: 0.8}},
		{Spec: &workload.Graph{Groups: []string{"late"}, Authors: 20, Operations: 40, Until: 12 * time.Second}},
	}
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.4}, When: between(13*time.Second, 26*time.Second)}}}
	return s
}

// turncoats has equivocators undo their operations, newest first: each fork invalidates a little more of their chain after
// others have built on it. Writes, moves and grants lose their effect one by one, as do results of tasks that are still
// open.
// It covers SEC-2, SEC-3, I14, I19.
func turncoats() Scenario {
	s := base("turncoats", "Admins and workers fork their chains further and further back. Their edits, grants and compute results are invalidated one by one.")
	s.Nodes, s.Duration, s.Sample, s.Waive = 24, 20*time.Second, 2*time.Second, nil
	admins := byzantineShare("admins", "admin", 0, &byzantine.Equivocator{Every: 1, Late: 10 * time.Second, Backwards: true})
	liars := byzantineShare("liars", "member", 0, &byzantine.Equivocator{Every: 3})
	admins.Count, liars.Count = 3, 2
	s.Groups = append(s.Groups, Group{Name: "guests", Count: 3, Role: "guest"}, Group{Name: "lenders", Count: 4, Role: "member", Device: "laptop"}, admins, liars)
	s.Work = []Work{
		{Spec: &workload.Graph{Groups: []string{"people", "guests"}, Operations: 120}},
		{Spec: &workload.Graph{Groups: []string{"admins"}, Operations: 90, Until: 10 * time.Second}},
		{Spec: &workload.Roles{By: []string{"admins"}, Of: []string{"guests"}, Changes: 16}},
		{Spec: &workload.Graph{Groups: []string{"liars"}, Operations: 6}}, // so that one forks even if none is selected as a worker
		{Spec: &workload.Compute{Lenders: []string{"lenders", "liars"}, Givers: []string{"people"}, Tasks: 20}},
	}
	return s
}

// twins covers SEC-2, I14.
func twins() Scenario {
	s := shortBase("twins", "Pairs of nodes share the same keys and write during a partition. The proof of the fork must reach every node, and their writes must have no effect.")
	s.Work = append(s.Work, Work{Spec: &workload.Graph{Groups: []string{"liars"}, Operations: 48}})
	s.Faults = []Fault{{Spec: &fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(time.Second, 9*time.Second)}}}
	return withGroups(s, byzantineCount("member", 6, &byzantine.Twin{}))
}

// framers covers SEC-2, I15.
func framers() Scenario {
	s := shortBase("framers", "Byzantine members fake evidence that honest devices forked their chains. No honest device may be blamed.")
	return withGroups(s, byzantineCount("member", 4, &byzantine.Framer{}))
}

// forgers has peers alter what they forward and sign in the names of others.
// It covers SEC-2, I12.
func forgers() Scenario {
	s := base("forgers", "Byzantine peers forward altered operations and forge signatures. Nodes must reject the forgeries and still accept the originals.")
	writer := byzantineShare("writer", "member", 0, &byzantine.Forger{Every: 16})
	writer.Count = 1
	s.Groups = append(s.Groups, byzantineShare("liars", "", 0.2, &byzantine.Forger{}), writer)
	s.Work = append(s.Work, Work{Spec: &workload.Graph{Groups: []string{"writer"}, Operations: 10, Until: 5 * time.Second}}) // so that other nodes know its certificate
	return s
}

// impostors covers SEC-2, I12.
func impostors() Scenario {
	s := shortBase("impostors", "Byzantine peers send bad copies ahead of operations, with the same ids. They also create the space a second time. The genuine operations must still be accepted.")
	return withGroups(s, byzantineShare("liars", "member", 0.2, &byzantine.Impostor{}))
}

// replayers covers SEC-2, I1, I15.
func replayers() Scenario {
	s := shortBase("replayers", "Byzantine peers resend old operations, also under another space's id. No operation may apply twice, and no honest device may be blamed.")
	s.Spaces, s.Groups[1].All = []string{"project", "guild"}, true
	return withGroups(s, byzantineCount("", 6, &byzantine.Replayer{}))
}

// misfits sends operations that break one format rule and are otherwise valid.
// It covers VM-5, SEC-2, I12.
func misfits() Scenario {
	s := base("misfits", "Byzantine admins sign malformed operations, each followed by a valid one. Each breaks one format rule. Every node must reject the first and accept the second.")
	liars := byzantineShare("liars", "admin", 0.15, &byzantine.Misfit{Gap: 1500 * time.Millisecond})
	liars.All = true
	s.Spaces = []string{"project", "guild"}
	s.Groups = append(s.Groups, liars)
	return s
}

// timewarpers covers SIM-3, I6.
func timewarpers() Scenario {
	s := shortBase("timewarpers", "Byzantine members use timestamps a century off and inflate logical clocks. They may win only against concurrent writes.")
	return withGroups(s, byzantineCount("member", 4, &byzantine.Timewarper{}))
}
