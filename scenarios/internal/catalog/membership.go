package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

func membershipTopic() Topic {
	return Topic{"Membership and broadcast", []Entry{
		newestOnly(churn()), newestOnly(flashCrowd()), portable(oldInvitations()), portable(movedOn()),
		portable(manySpaces()), portable(manyCircles()), portable(pairs()), portable(slowGossip()),
		newestOnly(SteadyGossip()), newestOnly(slowUplinks()), newestOnly(hyparviewPaper()),
		newestOnly(plumtreePaper()), newestOnly(reloadAlone()), newestOnly(tunnel()),
		newestOnly(hyparviewFailure()), newestOnly(maelstromGrid()), newestOnly(maelstromLine()), newestOnly(maelstromFull()),
		newestOnly(wakuShadow()),
	}}
}

// withReaders returns a space of any size in which forty hosts write and the others only read.
func withReaders(name, about string, duration time.Duration) Scenario {
	s := base(name, about)
	s.Duration, s.Sample = duration, 15*time.Second
	s.Groups = []Group{owners(), {Name: "people", Count: 38, Role: "member"}, {Name: "readers"}}
	return s
}

// churn covers SIM-2, NET-1, I9.
func churn() Scenario {
	s := withReaders("churn", "Visitors join and leave for ten minutes while clients write. Session lengths follow a Weibull distribution.", 10*time.Minute)
	s.Sample = 2 * time.Minute
	s.Work = s.Work[:1]
	s.Faults = []Fault{{Spec: &fault.ClosedTabSpec{Who: fault.Who{Groups: []string{"people", "readers"}}, When: between(5*time.Second, s.Duration), Tab: "visitor", Restart: restart(time.Second, 3*time.Minute)}}}
	return s
}

// flashCrowd covers NET-1, VM-6, I9, I16.
func flashCrowd() Scenario {
	s := base("flash-crowd", "Within a minute the network grows to twenty times its size. The newcomers know only the few original nodes, which keep writing.")
	s.Nodes, s.Duration, s.Sample = 200, 90*time.Second, 15*time.Second
	s.Groups = []Group{{Name: "owners", Share: 0.05, Role: "owner"}, {Name: "crowd"}}
	s.Work = []Work{{Spec: &workload.Chat{Groups: []string{"owners"}, Authors: 40, Operations: 120}}}
	s.Node.Contacts = "owners"
	s.Faults = []Fault{{Spec: &fault.LateTabSpec{Who: fault.Who{Groups: []string{"crowd"}}, When: between(20*time.Second, 80*time.Second)}}}
	return s
}

// oldInvitations has invitations that name many dead contacts.
// It covers VM-6, VM-9.
func oldInvitations() Scenario {
	s := base("old-invitations", "The first contacts in every invitation are permanently gone. Nodes must find peers through the remaining contacts, or through a second invitation.")
	s.Node.Gone = 10
	return s
}

// movedOn has invitations that begin with hosts that have left the space but share another one with the invitee. A link to
// them does not count as a link for this space.
// It covers VM-6, SEC-1.
func movedOn() Scenario {
	s := base("moved-on", "The first contacts in each invitation have left the space but are online. There are fifteen two-node spaces within a space of sixty nodes.")
	s.Node.Left = 4
	small := homeSpaces(15)
	s.Spaces = append([]string{"company"}, small...)
	s.Groups = []Group{
		{Name: "leads", Count: 15, Spaces: small, Beside: []string{"company"}, Role: "owner"},
		{Name: "mates", Count: 15, Spaces: small, Beside: []string{"company"}, Role: "member"},
		{Name: "people", Spaces: []string{"company"}, Role: "member"},
	}
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"people"}, Authors: 10, Operations: 40}},
		{Spec: &workload.Graph{Groups: []string{"leads", "mates"}, Operations: 90}},
	}
	return s
}

// manySpaces gives each node more spaces than it has slots for neighbours of its own choice.
// It covers NODE-1, VM-6.
func manySpaces() Scenario {
	s := base("many-spaces", "Every node replicates eight spaces and must find peers for each.")
	s.Nodes, s.Spaces = 24, []string{"project", "guild", "town", "club", "choir", "class", "shop", "crew"}
	for i := range s.Groups {
		s.Groups[i].All = true
	}
	return s
}

// manyCircles puts some nodes in so many spaces that the members of the first six, who replicate no other, could fill all
// their connection slots.
// It covers VM-6, NODE-1.
func manyCircles() Scenario {
	s := base("many-circles", "Eight spaces have separate members, except for a few nodes in all of them.")
	s.Spaces = homeSpaces(8)
	s.Groups = []Group{{Name: "owners", Count: 8, Role: "owner"}, {Name: "people", Role: "member"}, {Name: "everywhere", Count: 4, Role: "member", All: true}}
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people", "everywhere"}, Operations: 120, Watch: true}},
		{Spec: &workload.Graph{Groups: []string{"people", "everywhere"}, Operations: 80}},
	}
	return s
}

// pairs nests the smallest possible spaces in a larger one. A node with enough neighbours in the larger space must still
// dial for the small one; all hosts of the company are given each other as contacts. Writes in a two-node space never get
// enough receipts, and writes to the company queue behind them, while tabs that owe receipts crash.
// It covers VM-6, VM-9, REP-3.
func pairs() Scenario {
	s := base("pairs", "Eight two-node spaces lie within a space of sixteen, and tabs crash. Two nodes are too few for an operation to become durable; that must not hold up the larger space.")
	s.Duration = 40 * time.Second
	small := homeSpaces(8)
	s.Spaces = append([]string{"company", "fair"}, small...)
	s.Groups = []Group{
		{Name: "leads", Count: 8, Spaces: small, Beside: []string{"company", "fair"}, Role: "owner"},
		{Name: "mates", Count: 8, Spaces: small, Beside: []string{"company"}, Role: "member"},
		{Name: "visitors", Spaces: []string{"fair"}, Role: "member"},
	}
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"leads", "mates", "visitors"}, Operations: 120, Watch: true}},
		{Spec: &workload.Graph{Groups: []string{"leads", "mates"}, Operations: 120}},
	}
	s.Faults = []Fault{
		{Spec: &fault.TabCrashSpec{Who: fault.Who{Share: 0.4}, When: between(6*time.Second, 36*time.Second), Times: 3, Restart: restart(500*time.Millisecond, 4*time.Second)}},
	}
	return s
}

// slowGossip leaves nearly all delivery to anti-entropy: a new operation is pushed to one neighbour only, and most hosts
// learn of it in a later round. The workload is long enough that most deadlines follow from the spread time alone rather
// than from the settle time after the first boot, so a node that compares heads too rarely is late.
// It covers VM-6, VM-9.
func slowGossip() Scenario {
	s := base("slow-gossip", "New operations go to one neighbour only and spread by anti-entropy. Nodes compare heads every 5 s, and delivery must take no more rounds than epidemic spreading predicts.")
	s.Network = Network{Kind: "fixed", Latency: 40 * time.Millisecond, Jitter: 0.2}
	s.Node = Node{Fanout: 1, Gossip: 5 * time.Second}
	s.Duration, s.Sample = 200*time.Second, 20*time.Second
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 20, Operations: 200}},
		{Spec: &workload.Graph{Groups: []string{"people"}, Operations: 150}},
	}
	return s
}

// SteadyGossip is the scenario on which broadcast strategies are compared. Its broadcasts begin once the overlay has
// formed.
// It covers VM-6, SIM-8, I10.
func SteadyGossip() Scenario {
	s := base("steady-gossip", "Random nodes broadcast ten operations a second; used by bench gossip. Latencies are those of personal devices, and about a dozen broadcasts are in flight at any time.")
	s.Duration, s.Sample = 50*time.Second, 25*time.Second
	s.Network = Network{Kind: "lognormal", Jitter: 0.2, Loss: 0.005}
	s.Work = []Work{{Spec: &workload.Broadcasts{Groups: []string{"people"}, Operations: 300, Begin: 20 * time.Second, Every: 100 * time.Millisecond}}}
	return s
}

// slowUplinks generates more traffic than a third of the hosts can forward even once.
// It covers VM-6, SIM-2, I16.
func slowUplinks() Scenario {
	s := base("slow-uplinks", "A third of the nodes can send 128 kbit/s while others post 400 kbit/s. Links must apply backpressure without breaking, and rights changes and chat must overtake files.")
	s.Nodes, s.Sample, s.Network.Bandwidth = 30, 30*time.Second, true
	s.Groups = append(s.Groups, Group{Name: "mobile", Share: 0.33, Role: "member"}, Group{Name: "guests", Count: 6, Role: "guest"})
	s.Work = []Work{
		{Spec: &workload.Broadcasts{Groups: []string{"people"}, Operations: 100, Begin: 6 * time.Second, Every: 160 * time.Millisecond, Bytes: 8000}},
		{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 30, Operations: 120}},
		{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"guests"}, Changes: 30, Revoke: 0.3}},
	}
	s.Faults = []Fault{{Spec: &fault.SlowSpec{Who: fault.Who{Groups: []string{"mobile"}}, When: between(5*time.Second, 28*time.Second), Bandwidth: 128e3}}}
	return s
}

// tunnel leaves a phone with a backlog in both directions.
// It covers VM-6, REP-3, SIM-2.
func tunnel() Scenario {
	const rate = 128e3
	s := base("tunnel", "A phone with 128 kbit/s is offline for 12 s, while it and the others write. Both backlogs must cross its link without needless copies.")
	s.Nodes, s.Network.Congestion = 8, true
	s.Groups = append(s.Groups, Group{Name: "phone", Count: 1, Role: "member", Up: rate, Down: rate})
	s.Work = nil
	for _, group := range []string{"people", "phone"} {
		s.Work = append(s.Work, Work{Spec: &workload.Broadcasts{
			Groups: []string{group}, Operations: 50, Begin: 17 * time.Second, Every: 200 * time.Millisecond, Bytes: 2000,
		}})
	}
	s.Faults = []Fault{{Spec: &fault.OfflineSpec{Who: fault.Who{Groups: []string{"phone"}}, When: between(16*time.Second, 28*time.Second)}}}
	return s
}

// hyparviewPaper reproduces the paper's stable overlay. For its failure experiment see MassFailure.
// It covers NET-1, SIM-8, I9, I10.
func hyparviewPaper() Scenario {
	s := withReaders("hyparview-paper", "Reproduces the stable-overlay experiment of the HyParView paper. Nodes join one by one, fifty cycles pass, and broadcasts flood the active views.", 570*time.Second)
	s.Nodes, s.Sample = 10_000, 550*time.Second
	s.Network = Network{Kind: "fixed", Latency: 4 * time.Millisecond}
	s.Node.Strategy, s.Node.Broadcast.Unbatched, s.Node.Gossip = "flood", true, 5*time.Second
	s.Work = []Work{{Spec: &workload.Broadcasts{Groups: []string{"people"}, Operations: 20, Begin: 550 * time.Second, Every: time.Second}}}
	s.Faults = []Fault{{Spec: &fault.LateTabSpec{Who: fault.Who{Groups: []string{"readers"}}, When: between(0, 50*time.Second)}}}
	const table, later = "HyParView, DSN 2007, table 1", "Plumtree, SRDS 2007, table 1"
	s.Published = []Published{
		{Metric: "clustering coefficient", Value: 0.00092, Source: table},
		{Metric: "mean shortest path", Value: 6.38542, Source: table},
		{Metric: "last delivery hop", Value: 9, Source: table},
		{Metric: "payload messages", Value: 39984, Source: later},
		{Metric: "reliability", Value: 100, Source: "both"},
	}
	return s
}

// plumtreePaper sends one broadcast per cycle over identical links, as the paper's simulator does. The paper's other rows
// are strategy=flood (39,984 payloads), and senders=0 with threshold=7 (38,976 control messages, last hop about 17) or
// threshold=0 (last hop 50 to 75).
// It covers VM-6, SIM-8, I10.
func plumtreePaper() Scenario {
	s := base("plumtree-paper", "Reproduces the stable-overlay experiment of the Plumtree paper. After fifty cycles one sender broadcasts one message at a time, without batching.")
	s.Nodes, s.Duration, s.Sample = 10_000, 520*time.Second, 500*time.Second
	s.Node.Gossip = 5 * time.Second
	s.Groups = []Group{owners(), {Name: "people", Share: 0.1, Role: "member"}, {Name: "readers"}}
	s.Network = Network{Kind: "fixed", Latency: 4 * time.Millisecond}
	s.Node.Broadcast = Broadcast{Timeout: 500 * time.Millisecond, Unbatched: true, Threshold: 3, Unsurveyed: true}
	s.Work = []Work{{Spec: &workload.Broadcasts{Groups: []string{"people"}, Senders: 1, Operations: 20, Begin: 500 * time.Second, Every: time.Second}}}
	const source = "Plumtree, SRDS 2007, one sender"
	s.Published = []Published{
		{Metric: "payload messages", Value: 9999, Source: source + ", table 1"},
		{Metric: "control messages", Value: 29987, Source: source + ", table 1"},
		{Metric: "reliability", Value: 100, Source: source},
		{Metric: "relative message redundancy", Value: 0, Source: source},
		{Metric: "last delivery hop", Value: 9, Source: source + ": 8 to 10"},
	}
	return s
}

// reloadAlone leaves restarted tabs with only their former neighbours to rejoin through. The contacts stay offline for
// longer than the delivery checker lets a host lag behind. The tabs stay away until their neighbours' connections have
// timed out, since a neighbour then dials them again.
// It covers NET-1, VM-6, VM-7.
func reloadAlone() Scenario {
	s := base("reload-alone", "Tabs restart while all the contacts of their invitations are offline. They must rejoin through former neighbours.")
	s.Nodes, s.Duration, s.Sample = 20, 270*time.Second, 90*time.Second
	s.Network, s.Node.Contacts = Network{Kind: "fixed", Latency: 40 * time.Millisecond, Jitter: 0.2}, "contacts"
	s.Groups = []Group{owners(), {Name: "contacts", Count: 3, Role: "member"}, {Name: "reloaders", Count: 2, Role: "member"}, {Name: "people", Role: "member"}}
	s.Work = []Work{{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Authors: 10, Operations: 60}}}
	s.Faults = []Fault{
		{Spec: &fault.OfflineSpec{Who: fault.Who{Groups: []string{"contacts"}}, When: between(20*time.Second, s.Duration)}},
		{Spec: &fault.TabCrashSpec{Who: fault.Who{Groups: []string{"reloaders"}}, When: between(40*time.Second, 85*time.Second), Restart: restart(35*time.Second, 40*time.Second)}},
	}
	return s
}
