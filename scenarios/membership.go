package scenarios

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// Membership sizes the views of HyParView, which kernel 3 keeps for each space.
type Membership struct {
	Active  int           `yaml:"active,omitempty"`  // neighbours; 0 is one more than the fanout, or two more than the receipts; under gossipsub thrice the fanout
	Passive int           `yaml:"passive,omitempty"` // further peers known; 0 is 30
	Cycle   time.Duration `yaml:"cycle,omitempty"`   // between two shuffles; 0 is 10s
}

// membership is the scenario's, completed.
func (n Node) membership() Membership {
	m := n.Membership
	if n.Strategy == "gossipsub" { // it chooses a mesh, and gossips to as many beside it
		m.Active = cmp.Or(m.Active, min(3*n.fanout(), 100))
	}
	return Membership{cmp.Or(m.Active, max(n.fanout()+1, n.Quorum()+2)), cmp.Or(m.Passive, 30), cmp.Or(m.Cycle, 10*time.Second)}
}

func (s *Scenario) membershipBounds() error {
	n := s.Node
	if n.Contacts != "" && !slices.ContainsFunc(s.Groups, func(g Group) bool { return g.Name == n.Contacts && !g.nodeless() }) {
		return fmt.Errorf("node.contacts: there is no group %q whose hosts run a node", n.Contacts)
	}
	if n.Unvetted && (n.Gone+n.Left > 0 || n.Contacts != "" || s.signaled() || len(s.Spaces) > 3) {
		return fmt.Errorf("node.unvetted: the bound on eclipses needs four anchors in each space, drawn from all its holders: have 3 spaces at most, and no gone, left, contacts or signaling")
	}
	m := n.membership()
	return cmp.Or(count("node.membership.active", m.Active, max(3, n.Quorum()+1), 100), count("node.membership.passive", m.Passive, 1, 1000),
		span("node.membership.cycle", m.Cycle, 100*time.Millisecond, maxDelay))
}

// named are, by space, the hosts that invitations name: those of a group, or all where it has none there.
func (c *cast) named(group string) (all [][]sim.HostID) {
	for _, sp := range c.spaces {
		hosts := slices.DeleteFunc(slices.Clone(sp.hosts), func(h sim.HostID) bool { return c.members[h-1].group.Name != group })
		if len(hosts) == 0 {
			hosts = sp.hosts
		}
		all = append(all, hosts)
	}
	return all
}

// invitation draws the contacts of a host from some, which ascend.
func invitation(to sim.HostID, hosts []sim.HostID, r *rand.Rand) (drawn []step.Addr) {
	others := len(hosts)
	if _, among := slices.BinarySearch(hosts, to); among {
		others--
	}
	for len(drawn) < min(contacts, others) {
		if h := hosts[r.IntN(len(hosts))]; h != to && !slices.Contains(drawn, sim.AddrOf(h)) {
			drawn = append(drawn, sim.AddrOf(h))
		}
	}
	return drawn
}

// audience is a space of any size, in which forty write for so long and the others read.
func audience(name, about string, duration time.Duration) Scenario {
	s := base(name, about)
	s.Duration, s.Sample = duration, 15*time.Second
	s.Groups = []Group{owners(), {Name: "people", Count: 38, Role: "member"}, {Name: "readers"}}
	return s
}

// churn covers SIM-2, NET-1, I9.
func churn() Scenario {
	s := audience("churn", "Visitors join and leave for ten minutes while clients write. Session lengths follow a Weibull distribution.", 10*time.Minute)
	s.Sample = 2 * time.Minute
	s.Work = s.Work[:1]
	s.Faults = []Fault{{&fault.ClosedTabSpec{Who: fault.Who{Groups: []string{"people", "readers"}}, When: between(5*time.Second, s.Duration), Tab: "visitor", Restart: restart(time.Second, 3*time.Minute)}}}
	return s
}

// flashCrowd covers NET-1, VM-6, I9, I16.
func flashCrowd() Scenario {
	s := base("flash-crowd", "Within a minute the network grows to twenty times its size. The newcomers know only the few original nodes, which keep writing.")
	s.Nodes, s.Duration, s.Sample = 200, 90*time.Second, 15*time.Second
	s.Groups = []Group{{Name: "owners", Share: 0.05, Role: "owner"}, {Name: "crowd"}}
	s.Work = []Work{{&workload.Chat{Groups: []string{"owners"}, Authors: 40, Operations: 120}}}
	s.Node.Contacts = "owners"
	s.Faults = []Fault{{&fault.LateTabSpec{Who: fault.Who{Groups: []string{"crowd"}}, When: between(20*time.Second, 80*time.Second)}}}
	return s
}

// sleepyTabs covers NODE-5, I9.
func sleepyTabs() Scenario {
	s := audience("sleepy-tabs", "Most tabs are in the background with throttled timers, and many freeze. Neighbours replace frozen nodes, which must rejoin when they wake.", 7*time.Minute)
	s.Sample, s.Durable = time.Minute, 0.6
	all := between(5*time.Second, s.Duration)
	s.Faults = []Fault{
		{&fault.HiddenTabSpec{Who: fault.Who{Share: 0.7}, When: all, Absence: fault.Absence{Least: 4 * time.Minute, Most: 400 * time.Second}}},
		{&fault.FrozenTabSpec{Who: fault.Who{Share: 0.4}, When: all, Absence: fault.Absence{Times: 3, Least: time.Second, Most: time.Minute}}},
	}
	return s
}

// bridgePartition covers SIM-2, SEC-5.
func bridgePartition() Scenario {
	s := audience("bridge-partition", "Two sides can reach each other only through a few bridge nodes. The partition lasts until all direct connections between the sides time out.", time.Minute)
	s.Faults = []Fault{{&fault.PartialSpec{Who: fault.Who{Share: 0.47}, When: between(8*time.Second, 55*time.Second), Other: 0.88}}}
	return s
}

// flapping covers SIM-2, SEC-5, I9.
func flapping() Scenario {
	s := audience("flapping", "Partitions and outages come and go, and nodes lose power. Some cuts are too short for a connection to time out, and some are just long enough.", 100*time.Second)
	s.Durable = 0.6
	all := between(5*time.Second, s.Duration)
	s.Faults = []Fault{
		{&fault.PartitionSpec{Who: fault.Who{Share: 0.4}, When: all, Spells: fault.Spells{Count: 4, Length: 12 * time.Second}}},
		{&fault.OfflineSpec{Who: fault.Who{Share: 0.1}, When: all, Spells: fault.Spells{Count: 20, Length: 2 * time.Second}}},
		{&fault.PowerLossSpec{Who: fault.Who{Share: 0.1}, When: all, Restart: restart(40*time.Second, 50*time.Second)}},
	}
	return s
}

// oceanCable covers SEC-5, I2, I9.
func oceanCable() Scenario {
	s := audience("ocean-cable", "The Americas are cut off from the rest of the world for five minutes. Each side fills its peer views with its own nodes, and the overlays must merge again.", 6*time.Minute)
	s.Sample = 30 * time.Second
	s.Faults = []Fault{{&fault.PartitionSpec{Who: fault.Who{Sites: []string{"NA", "SA"}}, When: between(30*time.Second, 330*time.Second)}}}
	return s
}

// siege covers SEC-2, I16.
func siege() Scenario {
	s := base("siege", "Byzantine peers flood nodes with dials, random walks and orphan operations. Every node's memory and work must stay within its limits.")
	s.Groups = append(s.Groups, lying("squatters", "member", 0.35, &byzantine.Squatter{}), Group{Name: "hoarders", Count: 1, Role: "member", Liar: &Liar{&byzantine.Hoarder{}}})
	return s
}

// surrounded covers SEC-5, I17.
func surrounded() Scenario {
	s := base("surrounded", "Nodes have three neighbours, and a third of the peers forward nothing. A node with no honest neighbour must stay connected through its anchors.")
	s.Groups = append(s.Groups, lying("liars", "member", 0.35, &byzantine.Withholder{}))
	s.Node.Membership.Active = 3
	return s
}

// hyparviewPaper is the paper's stable overlay; what becomes of it when most hosts fail is MassFailure.
// It covers NET-1, SIM-8, I9, I10.
func hyparviewPaper() Scenario {
	s := audience("hyparview-paper", "Reproduces the stable-overlay experiment of the HyParView paper. Nodes join one by one, fifty cycles pass, and broadcasts flood the active views.", 570*time.Second)
	s.Nodes, s.Sample = 10_000, 550*time.Second
	s.Network = Network{Kind: "fixed", Latency: 4 * time.Millisecond}
	s.Node.Strategy, s.Node.Broadcast.Unbatched, s.Node.Gossip = "flood", true, 5*time.Second
	s.Work = []Work{{&workload.Broadcasts{Groups: []string{"people"}, Operations: 20, Begin: 550 * time.Second, Every: time.Second}}}
	s.Faults = []Fault{{&fault.LateTabSpec{Who: fault.Who{Groups: []string{"readers"}}, When: between(0, 50*time.Second)}}}
	const table, later = "HyParView, DSN 2007, table 1", "Plumtree, SRDS 2007, table 1"
	s.Published = []Published{
		{"clustering coefficient", 0.00092, table}, {"mean shortest path", 6.38542, table}, {"last delivery hop", 9, table},
		{"payload messages", 39984, later}, {"reliability", 100, "both"},
	}
	return s
}
