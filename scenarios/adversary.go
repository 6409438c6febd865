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

// replayers covers SEC-2, I1, I15.
func replayers() Scenario {
	s := brief("replayers", "Byzantine peers resend old operations, also under another space's id. No operation may apply twice, and no honest device may be blamed.")
	s.Spaces, s.Groups[1].All = []string{"project", "guild"}, true
	return s.against(few("", 6, &byzantine.Replayer{}))
}

// shufflers covers VM-5, I5, I13.
func shufflers() Scenario {
	s := brief("shufflers", "30% of the peers forward operations late and in reverse order. Nodes must wait for causal dependencies and accept the same operations.")
	return s.against(lying("liars", "member", 0.3, &byzantine.Shuffler{}))
}

// timewarpers covers SIM-3, I6.
func timewarpers() Scenario {
	s := brief("timewarpers", "Byzantine members use timestamps a century off and inflate logical clocks. They must gain nothing from it.")
	return s.against(few("member", 4, &byzantine.Timewarper{}))
}

// flooders covers SIM-3, I16.
func flooders() Scenario {
	s := brief("flooders", "A Byzantine member floods a long chain, then operations of maximum size. They must stay within each link's flow-control credit, behind small operations.")
	s.Network.Bandwidth = true
	return s.against(few("member", 1, &byzantine.Flooder{}))
}

// quotas covers SEC-2, I16.
func quotas() Scenario {
	s := brief("quotas", "Byzantine members exceed the write quota by many chains and by puppets. The excess must be rejected or have no effect. Honest members who reach the quota must be told, also after a crash, and can write again in the next epoch.")
	s.Charters = []Charter{{Space: "project", Quota: 8 << 10}}
	s.Groups = append(s.Groups, Group{Name: "eager", Count: 2, Role: "member"}, Group{Name: "holders", Count: 2})
	s.Work = append(s.Work, Work{&workload.Chat{Groups: []string{"eager"}, Operations: 160}}, Work{&workload.Graph{Groups: []string{"holders"}, Operations: 20}})
	s.Faults = []Fault{{&fault.TabCrashSpec{Who: fault.Who{Groups: []string{"eager"}}, When: between(5*time.Second, 6*time.Second), Restart: restart(200*time.Millisecond, 400*time.Millisecond)}}}
	return s.against(few("member", 2, &byzantine.Glutton{})).passes(workload.Passes{Epochs: 1}, "holders")
}

// accomplices covers SEC-1, I19.
func accomplices() Scenario {
	s := brief("accomplices", "Byzantine admins secretly restore removed members, who then backdate. The owners' removal must win.")
	removed := few("member", 4, &byzantine.Backdater{})
	removed.Name = "removed"
	s.Work = append(s.Work, Work{&workload.Roles{By: []string{"owners"}, Of: []string{"removed"}, Changes: 4, Revoke: 1}})
	return s.against(few("admin", 2, &byzantine.Accomplice{}), removed)
}

// usurpers covers SEC-1, I19, I20.
func usurpers() Scenario {
	s := resolved("usurpers", "Removed admins backdate grants to puppets, which make them admins again. The puppets also remove members. None of it may take effect.")
	s.Work = []Work{s.Work[0], {&workload.Roles{By: []string{"owners"}, Of: []string{"liars"}, Changes: 8, Revoke: 1, Admins: true}}}
	return s.against(few("admin", 3, &byzantine.Usurper{}))
}

// mutiny covers SEC-1, I13, I19.
func mutiny() Scenario {
	s := resolved("mutiny", "Byzantine admins revoke each other in nested cycles, and revoke members. All nodes must resolve the cycles alike, whatever the order of arrival.")
	s.Work = s.Work[:1]
	return s.against(few("admin", 7, &byzantine.Mutineer{}))
}

// impostors covers SEC-2, I12.
func impostors() Scenario {
	s := brief("impostors", "Byzantine peers send bad copies ahead of operations, with the same ids. They also create the space a second time. The genuine operations must still be accepted.")
	return s.against(lying("liars", "member", 0.2, &byzantine.Impostor{}))
}

// framers covers SEC-2, I15.
func framers() Scenario {
	s := brief("framers", "Byzantine members fake evidence that honest devices forked their chains. No honest device may be blamed.")
	return s.against(few("member", 4, &byzantine.Framer{}))
}

// twins covers SEC-2, I14.
func twins() Scenario {
	s := brief("twins", "Pairs of nodes share the same keys and write during a partition. The proof of the fork must reach every node, and their writes must have no effect.")
	s.Work = append(s.Work, Work{&workload.Graph{Groups: []string{"liars"}, Operations: 48}})
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Share: 0.5}, When: between(time.Second, 9*time.Second)}}}
	return s.against(few("member", 6, &byzantine.Twin{}))
}

// sleepers covers SEC-2, I12.
func sleepers() Scenario {
	s := brief("sleepers", "30% of the peers behave well in GossipSub, then withhold and forge at once. A good peer score must never replace a signature check.")
	s.Duration, s.Node.Strategy = 20*time.Second, "gossipsub"
	return s.against(lying("liars", "member", 0.3, &byzantine.Sleeper{}))
}

// censors covers VM-6, SIM-3, I2.
func censors() Scenario {
	s := brief("censors", "A third of the peers drop the operations of a few targeted authors. Each node has only three neighbours, yet those operations must be delivered.")
	s.Node.Membership.Active = 3
	s.Work = append(s.Work, Work{&workload.Chat{Groups: []string{"dissidents"}, Operations: 30}})
	return s.against(Group{Name: "dissidents", Count: 6, Role: "member"}, lying("liars", "member", 0.33, &byzantine.Censor{Of: "dissidents"}))
}

// sybilRing has invitations as chance makes them, so that the rate of eclipses can be held to its bound.
// It covers SEC-5, I17.
func sybilRing() Scenario {
	s := brief("sybil-ring", "A fifth of the nodes are Sybils that compete for every peer slot. The number of eclipsed nodes must stay within the bound that anchors give.")
	s.Duration, s.Node.Unvetted = 25*time.Second, true
	return s.against(lying("liars", "", 0.2, &byzantine.Sybil{Of: "people"}))
}

// eclipseOne covers SEC-5, I17.
func eclipseOne() Scenario {
	s := brief("eclipse-one", "Byzantine peers try to eclipse two nodes while Sybils displace their peers. The two must still send and receive operations.")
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

// eclipseBeacon covers SEC-5, REP-5, I17.
func eclipseBeacon() Scenario {
	s := counted("eclipse-beacon", "A fifth of the nodes try to eclipse a beacon that every quorum needs. Clients must still reach it.")
	s.Placements[0].Acks = 3
	return s.against(lying("liars", "", 0.2, &byzantine.Eclipser{Of: "first"}))
}

// forgetfulBeacon covers REP-3, I3.
func forgetfulBeacon() Scenario {
	s := counted("forgetful-beacon", "One of three beacons acknowledges writes without storing them. It then restarts. Every durable write must be on an honest disk.")
	s.Groups[2].Liar = &Liar{&byzantine.Amnesiac{}}
	s.Work[1] = Work{&workload.Graph{Groups: []string{"people"}, Operations: 60}}
	s.Faults = []Fault{switchedOff(9*time.Second, 10*time.Second, "first")}
	s.Waive = append(s.Waive, Waiver{"linearizability", "no quorum reads: tolerating one Byzantine beacon takes four"})
	return s
}

// staleBeacon covers REP-5.
func staleBeacon() Scenario {
	s := counted("stale-beacon", "One of four beacons serves stale state to readers behind a partition. They reach only one other beacon, so their quorum reads must return unknown.")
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

// middlemen covers SEC-4.
func middlemen() Scenario {
	s := betrayed("middlemen", "A signaling service and a fifth of the peers swap connection fingerprints. No node may accept a swapped fingerprint.", &byzantine.Interceptor{})
	s.Faults = []Fault{outage("standby", 5*time.Second, 12*time.Second)}
	return s.against(lying("liars", "member", 0.2, &byzantine.Interceptor{}))
}

// dividedHouse covers SEC-4, SEC-5.
func dividedHouse() Scenario {
	return betrayed("divided-house", "A signaling service hides each half of the nodes from the other half. One honest service must keep the network connected.", &byzantine.Divider{})
}

// badRelays has faults for liars: a relay sees DTLS records alone, and can do no more to them than the network can.
// It covers NET-3, SEC-1, SEC-2.
func badRelays() Scenario {
	s := browsers("bad-relays", "One relay corrupts a third of its packets and another drops most. Relays must see only ciphertext, nodes must reject altered data, and traffic must find other paths.")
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

// cartel covers SEC-3, I23.
func cartel() Scenario {
	s := brief("cartel", "Two workers return the same wrong result, and the quorum is three.")
	liars := few("member", 2, &byzantine.Colluder{})
	liars.Device, s.Waive = "laptop", nil
	s.Work = []Work{{&workload.Compute{Lenders: []string{"lenders", "liars"}, Givers: []string{"people"}, Tasks: 16, Quorum: 3, Workers: 5}}}
	return s.against(Group{Name: "lenders", Count: 5, Role: "member", Device: "laptop"}, liars)
}

// pandemonium is the worst mix: 30 % of the hosts lie, in 22 ways, and one beacon of three.
// It covers SIM-3, SEC-1..5.
func pandemonium() Scenario {
	s := brief("pandemonium", "30% of the nodes are Byzantine, with 22 strategies, as is 1 of 3 beacons. In one plain and one sealed space, no unauthorized operation may take effect, no secret may leak and no honest device may be blamed.")
	s.Nodes, s.Sample, s.Spaces = 100, 20*time.Second, []string{"project", "vault"}
	s.Charters = []Charter{{Space: "project", Delegation: true}, {Space: "vault", Sealed: "shared"}}
	s.Groups = append(s.Groups, beacons("beacons", 2), beacons("forgetful", 1))
	s.Groups[3].Liar = &Liar{&byzantine.Amnesiac{}}
	s.Placements = []Placement{{Space: "project", On: []string{"beacons", "forgetful"}}}
	s.Waive = append(s.Waive, Waiver{"linearizability", "no quorum reads: tolerating one Byzantine beacon takes four"})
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
