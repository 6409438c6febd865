package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
)

func baselineTopic() Topic {
	return Topic{"Baseline and combined", []Entry{
		portable(calmDay()), portable(allAtOnce()), newestOnly(deployedSystem()), newestOnly(pandemonium()), portable(canary()),
		newestOnly(calmGossip()), newestOnly(calmCheckpoints()), newestOnly(calmTasks()),
	}}
}

// calmDay has no faults, so every request must become durable.
// It covers VM-5, VM-6, VM-9.
func calmDay() Scenario {
	return base("calm-day", "Clients chat and edit with no faults. Every request must become durable.")
}

// pandemonium is the worst mix: 30% of the hosts are Byzantine, with 22 strategies, and so is one beacon of three.
// It covers SIM-3, SEC-1..5.
func pandemonium() Scenario {
	s := shortBase("pandemonium", "30% of the nodes are Byzantine, with 22 strategies, as is 1 of 3 beacons. In one plain and one sealed space, no unauthorized operation may take effect, no secret may leak and no honest device may be blamed.")
	s.Nodes, s.Sample, s.Spaces = 100, 20*time.Second, []string{"project", "vault"}
	s.Charters = []Charter{{Space: "project", Delegation: true}, {Space: "vault", Sealed: "shared"}}
	s.Groups = append(s.Groups, beacons("beacons", 2), beacons("forgetful", 1))
	s.Groups[3].Liar = &Liar{Spec: &byzantine.Amnesiac{}}
	s.Placements = []Placement{{Space: "project", On: []string{"beacons", "forgetful"}}}
	s.Waive = append(s.Waive, Waiver{Checker: "linearizability", Why: "no quorum reads: tolerating one Byzantine beacon takes four"})
	add := func(space, role string, shares float64, specs ...byzantine.Spec) {
		for _, spec := range specs {
			s.Groups = append(s.Groups, Group{Name: spec.Kind(), Share: shares / 100, Role: role, Spaces: []string{space}, Liar: &Liar{Spec: spec}})
		}
	}
	add("project", "admin", 1, &byzantine.Backdater{}, &byzantine.Usurper{}, &byzantine.Accomplice{}, &byzantine.Misfit{Gap: 250 * time.Millisecond})
	add("project", "admin", 3, &byzantine.Mutineer{})
	add("project", "member", 1, &byzantine.Equivocator{Every: 1}, &byzantine.Timewarper{}, &byzantine.Framer{}, &byzantine.Hoarder{Orphans: 128})
	add("project", "member", 2, &byzantine.Twin{}, &byzantine.Shuffler{})
	add("vault", "member", 1, &byzantine.Thief{}, &byzantine.Replayer{}, &byzantine.Boaster{}, &byzantine.Squatter{})
	add("vault", "member", 2, &byzantine.Withholder{}, &byzantine.Censor{Of: "people"}, &byzantine.Sleeper{}, &byzantine.Impostor{})
	add("vault", "", 1, &byzantine.Forger{}, &byzantine.Trespasser{}, &byzantine.Eclipser{Of: "owners"})
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners"}, Operations: 16, Canaries: true}},
		{Spec: &workload.Chat{Groups: []string{"people"}, Authors: 24, Operations: 80, Canaries: true}},
		{Spec: &workload.Graph{Groups: []string{"people"}, Authors: 8, Operations: 24, Canaries: true}},
		{Spec: &workload.Graph{Groups: []string{"equivocator"}, Operations: 6}},
		{Spec: &workload.Graph{Groups: []string{"twin"}, Operations: 12}},
	}
	for i, liars := range [][]string{{"backdater", "usurper"}, {"thief"}} {
		warden := Group{Name: "warden-" + s.Spaces[i], Count: 1, Role: "owner", Spaces: s.Spaces[i : i+1]} // of one space only, so that every revocation reaches its target
		s.Groups = append(s.Groups, warden)
		for _, whom := range liars {
			s.Work = append(s.Work, Work{Spec: &workload.Roles{By: []string{warden.Name}, Of: []string{whom}, Changes: 4, Revoke: 1}})
		}
	}
	return s
}

// canary must fail, because all its workers collude. It shows that the pipeline can report a failure.
func canary() Scenario {
	s := base("canary", "All compute workers collude, so the compute checker must fail. If it passes, the checkers are broken.")
	s.Groups = []Group{owners(), {Name: "people", Role: "member"}, byzantineShare("liars", "member", 0.3, &byzantine.Colluder{})}
	s = withCompute(s, 12, "people", "liars")
	s.Expect = []string{"fail compute"}
	return s
}
