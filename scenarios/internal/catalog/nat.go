package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func natTopic() Topic {
	return Topic{"NAT, signaling and relays", []Entry{
		newestOnly(natHell()), newestOnly(signalingDown()), newestOnly(relayFamine()), newestOnly(relayRations()),
		newestOnly(badRelays()), newestOnly(expiredLeases()), newestOnly(connectionLimit()),
	}}
}

// behindNATs returns base behind the usual mix of NATs, with two signaling services and two relays.
func behindNATs(name, about string) Scenario {
	s := base(name, about)
	s.Duration, s.Network.NAT = time.Minute, netsim.UsualNATs()
	s.Groups = append(s.Groups,
		Group{Name: "signaling", Count: 1, Signaling: true}, Group{Name: "standby", Count: 1, Signaling: true},
		Group{Name: "relays", Count: 2, Relay: &sim.Relay{}})
	return s
}

// outage takes a group of servers down from begin to end.
func outage(group string, begin, end time.Duration) Fault {
	return Fault{Spec: &fault.PowerLossSpec{Who: fault.Who{Groups: []string{group}}, When: between(begin, end), Restart: restart(end-begin, 0)}}
}

func natHell() Scenario {
	s := behindNATs("nat-hell", "Two thirds of all node pairs need a relay, and NATs drop their mappings. Peers can be found only through signaling.")
	s.Network.NAT = netsim.NATShares{Restricted: 0.15, PortRestricted: 0.3, Symmetric: 0.4, UDPBlocked: 0.15}
	s.Node.Strangers = true
	s.Faults = []Fault{{Spec: &fault.RebindSpec{Who: fault.Who{Share: 0.4}, When: between(10*time.Second, 55*time.Second), Times: 2}}}
	return s
}

func signalingDown() Scenario {
	s := behindNATs("signaling-down", "Both signaling services fail, one after the other, while tabs crash. Existing links must survive, neighbours forward connection offers, and restarted nodes wait for a service.")
	s.Groups = append(s.Groups, Group{Name: "unlucky", Share: 0.25, Role: "member"})
	s.Work = append(s.Work, Work{Spec: &workload.Chat{Groups: []string{"unlucky"}, Operations: 30}})
	s.Faults = []Fault{
		outage("signaling", 8*time.Second, 58*time.Second),
		outage("standby", 20*time.Second, 45*time.Second),
		{Spec: &fault.TabCrashSpec{Who: fault.Who{Groups: []string{"unlucky"}}, When: between(10*time.Second, 58*time.Second), Restart: restart(time.Second, 3*time.Second)}},
	}
	return s
}

func relayFamine() Scenario {
	s := behindNATs("relay-famine", "All relays fail but a tightly limited one, and then that one fails too. It allows 12 circuits of 10 s and 4 KiB. Nodes without a direct path must wait and then catch up.")
	s.Groups = append(s.Groups, Group{Name: "stingy", Count: 1, Relay: &sim.Relay{Circuits: 12, Time: 10 * time.Second, Bytes: 4 << 10}})
	s.Faults = []Fault{outage("relays", 10*time.Second, time.Minute), outage("stingy", 45*time.Second, time.Minute)}
	return s
}

// relayRations covers NET-3.
func relayRations() Scenario {
	s := behindNATs("relay-rations", "Relays are down at first, and then close every circuit after 8 KiB. Nodes without a direct path must catch up in small frames.")
	s.Duration, s.Groups[len(s.Groups)-1].Relay.Bytes = 20*time.Second, 8<<10
	s.Network.NAT = netsim.NATShares{FullCone: 0.85, UDPBlocked: 0.15}
	s.Work = []Work{{Spec: &workload.Graph{Groups: []string{"people"}, Operations: 120}}}
	s.Faults = []Fault{outage("relays", 4*time.Second, s.Duration)}
	return s
}

// badRelays models Byzantine relays as network faults: a relay sees only DTLS records, and can do no more to them than the
// network can.
// It covers NET-3, SEC-1, SEC-2.
func badRelays() Scenario {
	s := behindNATs("bad-relays", "One relay corrupts a third of its packets and another drops most. Relays must see only ciphertext, nodes must reject altered data, and traffic must find other paths.")
	s.Duration, s.Charters = 16*time.Second, []Charter{{Space: "project", Sealed: "shared"}}
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 6, Operations: 50, Canaries: true}},
		{Spec: &workload.Graph{Groups: []string{"people"}, Authors: 6, Operations: 50, Canaries: true}},
	}
	all := between(time.Second, s.Duration)
	s.Faults = []Fault{
		{Spec: &fault.CorruptSpec{Who: fault.Who{Groups: []string{"tampering"}}, When: all, Corrupt: 0.33}},
		{Spec: &fault.LossySpec{Who: fault.Who{Groups: []string{"dropping"}}, When: all, Loss: 0.8}},
	}
	return withGroups(s, Group{Name: "tampering", Count: 1, Relay: &sim.Relay{}}, Group{Name: "dropping", Count: 1, Relay: &sim.Relay{}})
}

// expiredLeases holds packets instead of dropping them, so the connections stay open and only the lease can end them.
func expiredLeases() Scenario {
	s := shortBase("expired-leases", "Three nodes cannot reach their signaling service for over two minutes. The service must keep them until their leases expire, and they must register again.")
	s.Nodes, s.Duration, s.Sample = 16, 140*time.Second, 20*time.Second
	stalled := fault.Who{Groups: []string{"stalled"}}
	s.Faults = []Fault{{Spec: &fault.HoldSpec{Who: stalled, To: []string{"signaling"}, When: between(5*time.Second, 135*time.Second)}}}
	return withGroups(s, Group{Name: "stalled", Count: 3, Role: "member"}, Group{Name: "signaling", Count: 1, Signaling: true})
}

// connectionLimit samples often, because the passive views are compared between two samples.
func connectionLimit() Scenario {
	s := shortBase("connection-limit", "Tabs keep restarting, and closed connections fill their peers' browsers. A dial that fails at that limit must not count against the peer.")
	s.Nodes, s.Duration, s.Sample = 12, 40*time.Second, time.Second
	s.Network.Connections, s.Network.CollectAfter = 14, 20*time.Second
	restless := fault.Who{Groups: []string{"restless"}}
	s.Faults = []Fault{
		{Spec: &fault.TabCrashSpec{Who: restless, When: between(5*time.Second, 15*time.Second), Restart: restart(time.Second, 0)}},
		{Spec: &fault.TabCrashSpec{Who: restless, When: between(18*time.Second, 30*time.Second), Restart: restart(time.Second, 0)}},
	}
	return withGroups(s, Group{Name: "restless", Count: 6, Role: "member"}, Group{Name: "signaling", Count: 1, Signaling: true})
}
