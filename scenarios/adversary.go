package scenarios

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// brief is base with half of the time and the work.
func brief(name, about string) Scenario {
	s := base(name, about)
	s.Duration = 16 * time.Second
	s.Work = []Work{
		{&workload.Chat{Groups: []string{"owners", "people"}, Authors: 20, Operations: 60, Channels: 2}},
		{&workload.Graph{Groups: []string{"people"}, Authors: 20, Operations: 40}},
	}
	return s
}

// few are so many liars, who hold every space.
func few(role string, count int, s byzantine.Spec) Group {
	return Group{Name: "liars", Count: count, Role: role, All: true, Liar: &Liar{s}}
}

func (s Scenario) against(groups ...Group) Scenario {
	s.Groups = append(s.Groups, groups...)
	return s
}

func replayers() Scenario {
	s := brief("replayers", "Peers send old operations again, also in the name of another space: nothing counts twice, and nobody is blamed (SEC-2, I1, I15).")
	s.Spaces, s.Groups[1].All = []string{"project", "guild"}, true
	return s.against(few("", 6, &byzantine.Replayer{}))
}

func shufflers() Scenario {
	s := brief("shufflers", "Three peers in ten pass everything on late and backwards: all wait for causes, and give the same verdicts (VM-5, I5, I13).")
	return s.against(lying("liars", "member", 0.3, &byzantine.Shuffler{}))
}

func timewarpers() Scenario {
	s := brief("timewarpers", "Members date their writes a century ahead and behind, and let their logical clocks leap: they win nothing by it (SIM-3, I6).")
	return s.against(few("member", 4, &byzantine.Timewarper{}))
}

func flooders() Scenario {
	s := brief("flooders", "A member writes a long chain at once, and then the largest operations that there may be: they go within each link's credit, behind what is small (SIM-3, I16).")
	s.Network.Bandwidth = true
	return s.against(few("member", 1, &byzantine.Flooder{}))
}

func quotas() Scenario {
	s := brief("quotas", "Members write more than the quota, in one chain, in many, and by puppets: it is refused or void. Honest ones who reach it are told so, also after a crash, and write on with the next epoch (SEC-2, I16).")
	s.Charters = []Charter{{Space: "project", Quota: 8 << 10}}
	s.Groups = append(s.Groups, Group{Name: "eager", Count: 2, Role: "member"}, Group{Name: "holders", Count: 2})
	s.Work = append(s.Work, Work{&workload.Chat{Groups: []string{"eager"}, Operations: 160}}, Work{&workload.Graph{Groups: []string{"holders"}, Operations: 20}})
	s.Faults = []Fault{{&fault.TabCrashSpec{Who: fault.Who{Groups: []string{"eager"}}, When: between(5*time.Second, 6*time.Second), Restart: restart(200*time.Millisecond, 400*time.Millisecond)}}}
	return s.against(few("member", 2, &byzantine.Glutton{})).passes(workload.Passes{Epochs: 1}, "holders")
}

func accomplices() Scenario {
	s := brief("accomplices", "Admins let back in, unseen, whomever owners remove, and those back-date: the removal wins (SEC-1, I19).")
	removed := few("member", 4, &byzantine.Backdater{})
	removed.Name = "removed"
	s.Work = append(s.Work, Work{&workload.Roles{By: []string{"owners"}, Of: []string{"removed"}, Changes: 4, Revoke: 1}})
	return s.against(few("admin", 2, &byzantine.Accomplice{}), removed)
}

func usurpers() Scenario {
	s := resolved("usurpers", "Admins who were removed back-date the making of puppets, who remove members and make them admins again: all of it is void (SEC-1, I19, I20).")
	s.Work = []Work{s.Work[0], {&workload.Roles{By: []string{"owners"}, Of: []string{"liars"}, Changes: 8, Revoke: 1, Admins: true}}}
	return s.against(few("admin", 3, &byzantine.Usurper{}))
}

func mutiny() Scenario {
	s := resolved("mutiny", "A gang of admins remove each other in cycles within cycles, and members beside: whatever a node hears first, all break them alike (SEC-1, I13, I19).")
	s.Work = s.Work[:1]
	return s.against(few("admin", 7, &byzantine.Mutineer{}))
}

func impostors() Scenario {
	s := brief("impostors", "Peers race ahead of operations with bad copies that have the same ids, and found the space again: no good one is shut out (SEC-2, I12).")
	return s.against(lying("liars", "member", 0.2, &byzantine.Impostor{}))
}

func framers() Scenario {
	s := brief("framers", "Members make it look as if honest devices had forked their chains: nobody is blamed (SEC-2, I15).")
	return s.against(few("member", 4, &byzantine.Framer{}))
}

func twins() Scenario {
	s := brief("twins", "Pairs of nodes run with the same keys, on both sides of a partition: the proof reaches all, and what they wrote is void (SEC-2, I14).")
	s.Work = append(s.Work, Work{&workload.Graph{Groups: []string{"liars"}, Operations: 48}})
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(time.Second, 9*time.Second)}}}
	return s.against(few("member", 6, &byzantine.Twin{}))
}

func sleepers() Scenario {
	s := brief("sleepers", "Three peers in ten earn their places in the meshes, and then turn at once to withholding and forging: no score spares a signature (SEC-2, I12).")
	s.Duration, s.Node.Strategy = 20*time.Second, "gossipsub"
	return s.against(lying("liars", "member", 0.3, &byzantine.Sleeper{}))
}

func censors() Scenario {
	s := brief("censors", "A third of the peers pass on everything but what a few people write, where views have three places: these are heard all the same (VM-6, SIM-3, I2).")
	s.Node.Membership.Active = 3
	s.Work = append(s.Work, Work{&workload.Chat{Groups: []string{"dissidents"}, Operations: 30}})
	return s.against(Group{Name: "dissidents", Count: 6, Role: "member"}, lying("liars", "member", 0.33, &byzantine.Censor{Of: "dissidents"}))
}

// sybilRing has invitations as chance makes them, so that the rate of eclipses can be held to its bound.
func sybilRing() Scenario {
	s := brief("sybil-ring", "A fifth of the hosts are one person's, and fight for every place in the others' views: no more are cut off than anchors allow (SEC-5, I17).")
	s.Duration, s.Node.Unvetted = 25*time.Second, true
	return s.against(lying("liars", "", 0.2, &byzantine.Sybil{Of: "people"}))
}

func eclipseOne() Scenario {
	s := brief("eclipse-one", "Liars besiege two people and pass nothing on to them, while a ring drives their friends away: they hear and are heard (SEC-5, I17).")
	s.Duration = 25 * time.Second
	s.Work = append(s.Work, Work{&workload.Chat{Groups: []string{"victims"}, Operations: 10}})
	s.Faults = []Fault{{&fault.TabCrashSpec{Who: fault.Who{Groups: []string{"victims"}}, When: between(4*time.Second, 8*time.Second), Restart: restart(200*time.Millisecond, time.Second)}}}
	return s.against(Group{Name: "victims", Count: 2, Role: "member"}, lying("liars", "", 0.15, &byzantine.Eclipser{Of: "victims"}),
		lying("ring", "", 0.15, &byzantine.Sybil{Of: "people"}))
}

// counted is a short time of a space on beacons.
func counted(name, about string) Scenario {
	s := beaconed(name, about)
	s.Duration, s.Work[1] = 20*time.Second, Work{&workload.Quorum{Groups: []string{"people"}, Authors: 12, Operations: 120, Reads: 0.6}}
	return s
}

func eclipseBeacon() Scenario {
	s := counted("eclipse-beacon", "A fifth of the hosts besiege a beacon, on which every quorum comes to rest: people reach it past its views (SEC-5, REP-5, I17).")
	s.Placements[0].Acks = 3
	return s.against(lying("liars", "", 0.2, &byzantine.Eclipser{Of: "first"}))
}

func forgetfulBeacon() Scenario {
	s := counted("forgetful-beacon", "One beacon of three acknowledges everything, keeps nothing, and restarts: what is durable is on an honest disk (REP-3, I3).")
	s.Groups[2].Liar = &Liar{&byzantine.Amnesiac{}}
	s.Work[1] = Work{&workload.Graph{Groups: []string{"people"}, Operations: 60}}
	s.Faults = []Fault{switchedOff(9*time.Second, 10*time.Second, "first")}
	s.Waive = append(s.Waive, Waiver{"linearizability", "nobody reads by quorum, which takes four beacons where one lies"})
	return s
}

func staleBeacon() Scenario {
	s := counted("stale-beacon", "One beacon of four serves an old state to readers who are cut off with another: they are told that it is unknown (REP-5).")
	s.Groups[2].Liar = &Liar{&byzantine.Laggard{}}
	s.Placements[0].On, s.Placements[0].Beacons = []string{"first", "others", "far"}, 4
	s.Work = append(s.Work, Work{&workload.Quorum{Groups: []string{"remote"}, Operations: 60, Reads: 1}})
	s.Faults = []Fault{{&fault.PartialSpec{Who: fault.Who{Groups: []string{"remote", "far"}}, To: []string{"owners", "people", "others"}, When: between(6*time.Second, 16*time.Second)}}}
	return s.against(Group{Name: "remote", Count: 4, Role: "member"}, beacons("far", 1))
}

// betrayed has one of its two signaling services lie.
func betrayed(name, about string, liar byzantine.Spec) Scenario {
	s := browsers(name, about)
	s.Duration, s.Work, s.Groups[2].Liar = 16*time.Second, brief(name, about).Work, &Liar{liar}
	return s
}

func middlemen() Scenario {
	s := betrayed("middlemen", "A signaling service and a fifth of the peers put their own fingerprints into what they carry: no browser is given one (SEC-4).", &byzantine.Interceptor{})
	s.Faults = []Fault{outage("standby", 5*time.Second, 12*time.Second)}
	return s.against(lying("liars", "member", 0.2, &byzantine.Interceptor{}))
}

func dividedHouse() Scenario {
	return betrayed("divided-house", "A signaling service tells each half of the hosts that the other is not there: one honest service keeps them together (SEC-4, SEC-5).", &byzantine.Divider{})
}

// badRelays has faults for liars: a relay sees DTLS records alone, and can do no more to them than the network can.
func badRelays() Scenario {
	s := browsers("bad-relays", "One relay alters a third of what it forwards, and another drops most: they carry ciphertext alone, nothing altered is taken, and people find other ways (NET-3, SEC-1, SEC-2).")
	s.Duration, s.Charters = 16*time.Second, []Charter{{Space: "project", Sealed: "shared"}}
	s.Work = []Work{
		{&workload.Chat{Groups: []string{"owners", "people"}, Authors: 6, Operations: 50, Canaries: true}},
		{&workload.Graph{Groups: []string{"people"}, Authors: 6, Operations: 50, Canaries: true}},
	}
	all := between(time.Second, s.Duration)
	s.Faults = []Fault{
		{&fault.CorruptSpec{Who: fault.Who{Groups: []string{"tampering"}}, When: all, Corrupt: 0.33}},
		{&fault.LossySpec{Who: fault.Who{Groups: []string{"dropping"}}, When: all, Loss: 0.8}},
	}
	return s.against(Group{Name: "tampering", Count: 1, Relay: &sim.Relay{}}, Group{Name: "dropping", Count: 1, Relay: &sim.Relay{}})
}

func cartel() Scenario {
	s := brief("cartel", "Two lenders give the same wrong results, where three must agree (SEC-3, I23).")
	liars := few("member", 2, &byzantine.Colluder{})
	liars.Device, s.Waive = "laptop", nil
	s.Work = []Work{{&workload.Compute{Lenders: []string{"lenders", "liars"}, Givers: []string{"people"}, Tasks: 16, Quorum: 3, Workers: 5}}}
	return s.against(Group{Name: "lenders", Count: 5, Role: "member", Device: "laptop"}, liars)
}

// pandemonium is the worst mix: 30 % of the hosts lie, in 22 ways, and one beacon of three.
func pandemonium() Scenario {
	s := brief("pandemonium", "Three hosts in ten lie, in 22 ways, and one beacon of three, in a plain space and a sealed one: no effect without a right, no leak, nobody framed (SIM-3, SEC-1..5).")
	s.Nodes, s.Sample, s.Spaces = 100, 20*time.Second, []string{"project", "vault"}
	s.Charters = []Charter{{Space: "project", Delegation: true}, {Space: "vault", Sealed: "shared"}}
	s.Groups = append(s.Groups, beacons("beacons", 2), beacons("forgetful", 1))
	s.Groups[3].Liar = &Liar{&byzantine.Amnesiac{}}
	s.Placements = []Placement{{Space: "project", On: []string{"beacons", "forgetful"}}}
	s.Waive = append(s.Waive, Waiver{"linearizability", "nobody reads by quorum, which takes four beacons where one lies"})
	add := func(space, role string, shares float64, specs ...byzantine.Spec) {
		for _, spec := range specs {
			s.Groups = append(s.Groups, Group{Name: spec.Kind(), Share: shares / 100, Role: role, Spaces: []string{space}, Liar: &Liar{spec}})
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
		{&workload.Chat{Groups: []string{"owners"}, Operations: 16, Canaries: true}},
		{&workload.Chat{Groups: []string{"people"}, Authors: 24, Operations: 80, Canaries: true}},
		{&workload.Graph{Groups: []string{"people"}, Authors: 8, Operations: 24, Canaries: true}},
		{&workload.Graph{Groups: []string{"equivocator"}, Operations: 6}},
		{&workload.Graph{Groups: []string{"twin"}, Operations: 12}},
	}
	for i, liars := range [][]string{{"backdater", "usurper"}, {"thief"}} {
		warden := Group{Name: "warden-" + s.Spaces[i], Count: 1, Role: "owner", Spaces: s.Spaces[i : i+1]} // of one space, so that no removal misses
		s.Groups = append(s.Groups, warden)
		for _, whom := range liars {
			s.Work = append(s.Work, Work{&workload.Roles{By: []string{warden.Name}, Of: []string{whom}, Changes: 4, Revoke: 1}})
		}
	}
	return s
}
